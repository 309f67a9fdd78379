/** Builds the report for the preview's panel. This runs in the background process. */
import type { DiagramReport, Finding, Report } from '../../preview/messages.ts';
import { assumptionsOf } from '../../elements/system/explain/index.ts';
import { translator } from '../../story/text/strings.ts';
import { checkPage } from '../../document/check/page.ts';
import { importProtocols } from '../imports.ts';
import { reasonOf } from '../../document/errors.ts';
import type { Machine } from '../machine.ts';
import type { Diagram } from '../../document/source/diagram.ts';
import type { FoundFigure } from '../../document/source/figures.ts';
import { readPage } from '../../document/source/page.ts';
import type { Page } from '../../document/source/page.ts';
import { Folder } from '../assets/folder.ts';
import { checkDocument } from './check-document.ts';

export interface Job {
  readonly root: string;
  readonly page: string;
  readonly imports?: readonly string[];
}

const findingsOf = (problems: readonly Finding[]): Finding[] =>
  problems.map(({ line, text }) => ({ line, text })).sort((a, b) => a.line - b.line);

/** The questions about a system, and its guesses and default numbers with one entry for each part or link. */
function reviewOf({ story }: Diagram): Pick<DiagramReport, 'questions' | 'assumptions'> {
  const { questions, guesses, numbers } = assumptionsOf({ ...story, text: translator('en') });
  const all = [...guesses.map(({ subject, value, reason }) => ({ subject, text: `${value}: ${reason}` })), ...numbers];
  const assumptions = [...new Set(all.map(({ subject }) => subject))].map((subject) => ({
    subject,
    text: all.flatMap((each) => (each.subject === subject ? each.text : [])).join('\n'),
  }));
  return { questions, assumptions };
}

function describe(figure: FoundFigure, { diagrams }: Page): DiagramReport {
  const system = figure.slug === 'system' ? diagrams.get(figure) : undefined;
  return {
    line: figure.line,
    tag: figure.element.localName,
    ...(system ? reviewOf(system) : { questions: [], assumptions: [] }),
  };
}

/** Never rejects. */
export async function reportOn({ root, page: path, imports = [] }: Job, machine: Machine): Promise<Report> {
  const folder = new Folder(root, machine, await machine.host());
  // Apply the same access limits to a diagram's `src` as the server does.
  const confined: Machine = {
    ...machine,
    // Paths in a folder use `/` on Windows too.
    beside: (file, path) => machine.beside(file, path).replaceAll('\\', '/'),
    read: (file) => folder.read(file),
    urlRoots: async () => [''],
  };
  try {
    await importProtocols(imports, machine);
    const page = await readPage(path, confined);
    const { problems, notes } = await checkPage(page);
    const inDocument = await checkDocument(page, folder);
    return {
      problems: findingsOf([...problems, ...inDocument.filter(({ isNote }) => !isNote)]),
      notes: findingsOf([...inDocument.filter(({ isNote }) => isNote), ...notes]),
      ...(notes.some(({ isUntried }) => isUntried) && { isPartial: true }),
      diagrams: page.figures.map((figure) => describe(figure, page)),
    };
  } catch (error) {
    return { problems: [{ line: 1, text: reasonOf(error) }], notes: [], diagrams: [] };
  }
}
