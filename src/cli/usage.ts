/** The help text of each command, which also declares its options. It imports nothing, so that help is quick. */

export const defaultPort = 4747;

export const importUsage = `  --import FILE   run this module, or this page's inline modules, to define protocols; can be repeated`;

export const usages = {
  list: `ds-elements list [options] [words]

Lists the figures and stories of the gallery, with their tags. Given words, such as rate limiter,
prints the figures, scenarios and settings that match, best first, and exits with 1 if there are none.

  --format F      text or json (default: text)`,

  new: `ds-elements new script|outage|lesson|sequence|protocol|<figure> [file]

Writes a complete example to start from. An existing file is never overwritten.

  script          a story in which you say what happens and what each box holds (script.mmd)
  outage          a postmortem with your own system, a chart and a slider (outage.md)
  lesson          a lesson whose diagram follows the text (lesson.md)
  sequence        a post that steps through a Mermaid sequence diagram (sequence.md)
  protocol        a page that defines its own algorithm (protocol.html)
  <figure>        the source of a figure in the gallery, such as split-brain, as HTML or Markdown.
                  Write element/figure if two elements have that name, or only the element, such
                  as raft-cluster, for its built-in story. A script, such as write-skew, is Mermaid text`,

  preview: `ds-elements preview [options] [post.md]

Shows a Markdown, HTML or Mermaid file with live diagrams, and updates it on every save. Also takes
a folder, by default the current one. Your files are not changed.

  --port N         the port on localhost (default: the first free one from ${defaultPort})
  --allow-scripts  run the scripts of every post without asking; they can read the files in the folder
  --allow-host H   also answer to this host name, such as that of a tunnel; can be repeated`,

  check: `ds-elements check page.html post.md folder …

Runs every story and reports mistakes with file and line, including rejected actions and failed
expectations. Exits with 1 if there are any. Notes, such as a part that never gets a request, do not
change the exit code.`,

  build: `ds-elements build [options] post.md --out post.html
ds-elements build [options] posts/ --out site/

Checks Markdown, HTML or Mermaid files, and turns them into pages that look like the preview.
Leaves the output as it is if there is a mistake, and replaces only files that it wrote itself.

  --out PATH      a .html file, which holds its images and code, or a folder for a static host
  --url URL       where the file or folder will be published; link previews need it for their image
  --remote-images keep|drop
                  keep loading images from other sites, even in one file, or put their alt text there`,

  explain: `ds-elements explain [options] system.mmd

Says what the crash of each part does, for each system in an HTML, Markdown or Mermaid file. Where
a flowchart leaves that open, asks a question and prints the line that answers it. Exits with 1 if
a system was not fully read.

  --all           also print the simulated reading, its guesses and its assumed numbers
  --id ID         one diagram, by id or position (default: every <ds-system>)
  --format F      table or json (default: table)`,

  run: `ds-elements run [options] page.html

Runs the stories of a page and prints their milestones and readouts. For a tag that plays its
built-in story, also prints each caption as the <ds-note> that rewords it.

  --id ID         one diagram, by id or position (default: all that match --show and --vary)
  --show NAMES    readouts, such as success,p99 (default: those a chart would show)
  --every T       time between samples, such as 2s (default: about ten samples)
  --until T       when to stop (default: the end of the story)
  --vary S=A,B    one run for each value, such as users.rate=120,280 or seed=1,2,3; repeatable
  --format F      table, csv or json (default: table)`,

  attempts: `ds-elements attempts [options] page.html

Plays the attempts that each challenge allows, and the positions of the controls in each step that has
answers. Prints each one with the readouts that its conditions test, and the text that the reader gets.

  --id ID         one diagram, by id or position (default: every diagram with a challenge or answers)
  --show NAMES    more readouts, separated by commas`,

  find: `ds-elements find [options] page.html

Searches for actions that violate a guarantee, and prints them as markup.
For your own protocol, it also lists the handlers that lead to the violation, on standard error.
Exits with 1 if it finds a violation, 0 if it finds none, and 2 if it cannot search or decide.

  --id ID           the diagram, by id or position
  --guarantee NAME  such as no-lost-write (default: those in expect, or else those that the settings promise)
  --runs N          how many runs to try (default: 10000)
  --faults KINDS    such as crash,cut,drop, or none (default: those the system should survive)
  --down N          how many nodes may be crashed or frozen at once
  --seed SEED       another seed tries other runs (default: 1)
  --threads N       how many cores to use (default: all); the result is the same
  --steps N       how many handlers to list (default: 60)
  --format F        html or json (default: html)`,

  poster: `ds-elements poster [options] page.html post.md …

Draws every diagram of a page and inserts the still as fallback content, for feeds and readers
without JavaScript. Replaces earlier stills, but keeps an alt text that you wrote. Also unhides and
labels the answers of reading steps, and fills in each <ds-value> in them that is empty or a number.
Changes nothing else.

  --width N       width in px, 120 to 4096 (default: 640); up to 460 uses the phone layout
  --theme T       light or dark, unless the diagram sets a theme (default: light)
  --time T        the moment to show, such as 3s (default: each diagram's own)
  --files FOLDER  write the stills to a folder next to the page instead of inlining them
  --base URL      where the site serves that folder, such as /stills/ (default: next to the page)
  --out FILE      write the page to a new file, or to one that poster wrote from this page
  --check         write nothing; fail if a still is missing or out of date`,

  image: `ds-elements image [options] page.html --out story.gif

Saves one diagram with its captions, the text of its reading steps, headline readouts and time, as an
image or animation. The page is not changed.

  --out FILE      the file to write: .png, .svg or .gif
  --id ID         the diagram, chart or sequence diagram, by id or position
  --width N       width in px, 120 to 4096 (default: 640); up to 460 uses the phone layout
  --theme T       light or dark, unless the diagram sets a theme (default: light)
  --time T        the moment of a PNG or SVG (default: the diagram's time, or its key moment);
                  without it, a Mermaid sequence diagram also gets all its messages
  --from T        the start of a GIF (default: the opening of a built-in story, or 0)
  --until T       the end of a GIF (default: the end of the story)
  --chart         adds the diagram's chart below the picture
  --no-readouts   leaves out the readouts and the time`,
};

export type CommandName = keyof typeof usages;

export const purposes: Record<CommandName, string> = {
  list: 'Find a figure in the gallery',
  new: 'Write an example, or the source of a figure, to start from',
  preview: 'Show a post with live diagrams while you write it',
  check: 'Find mistakes before you publish',
  build: 'Turn posts into one HTML file, or a folder for a static host',
  explain: 'Say what the crash of each part of a system does',
  run: 'Print the milestones, readouts and captions of a run',
  attempts: 'List the attempts at each challenge, and the answers of each step',
  find: 'Search for a run that violates a guarantee',
  poster: 'Insert stills into a page, for readers without JavaScript',
  image: 'Save a diagram as a PNG, SVG or GIF',
};

export const overview = `ds-elements <command> [options] [files]

${Object.entries(purposes)
  .map(([name, purpose]) => `  ${name.padEnd(10)}${purpose}`)
  .join('\n')}

Run ds-elements help <command> for its options, or ds-elements --version for the version.`;

export const helpFor = (name: CommandName): string => `${usages[name]}\n\nEvery command also takes:\n\n${importUsage}`;
