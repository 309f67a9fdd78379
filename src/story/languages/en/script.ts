/** English strings for `<ds-script>`. */
import type { Fault } from '../../../models/script/script.ts';

export const strings = {
  'script.title': 'Sequence diagram',
  'script.subtitle': '{participants} {participants|participant|participants}',
  'script.opening': 'A script, not a simulation',
  'script.opening.rest': 'It plays the messages as written.',
  'script.step': 'Step',
  'script.step.of': '{step} of {steps}',
  'script.position': 'Step {step}',
  'script.kind': 'Script',
  'script.kind.value': 'not a simulation',
  'script.message': '{from} to {to}',
  'script.message.two-way': 'Between {from} and {to}',
  'script.message.self': '{from} to itself',
  'script.note': 'Note on {from}',
  'script.note.pair': 'Note on {from} and {to}',
  'script.said': '{who}: {text}',
  'script.choice': 'Which way does it go?',
  'script.choice.options': 'Options: {options}.',
  'script.chosen': 'Branch: {text}',
  'script.skip': 'Skip this',
  'script.skipped': 'Skipped: {text}',
  'script.otherwise': 'Otherwise',
  'script.unlabelled': 'Play this',
  'script.block.loop': 'Repeats',
  'script.block.alt': 'Case',
  'script.block.opt': 'Optional',
  'script.block.par': 'In parallel',
  'script.block.critical': 'Critical',
  'script.block.break': 'Stops early',
  'script.participant': 'Participant',
  'script.actor': 'Actor',
  'script.active': 'active',
  'script.destroyed': 'destroyed',
  'script.column.who': 'Participants',
  'script.column.text': 'Text',
  'script.column.block': 'Block',
  'script.field.box': 'Group',
  'script.field.sent': 'Sent so far',
  'script.field.received': 'Received so far',
  'script.summary': 'A script of {messages} {messages|message|messages} between {names}.',
};

/** Mistakes in the text of a sequence diagram. */
export const problemWords = {
  'script.error.at-line': 'Line {line} of the sequence diagram: {why}',
  'script.error.empty': 'there is no text. Put it in a <pre>, starting with sequenceDiagram',
  'script.error.no-header':
    'it starts with "{value}". Start it with sequenceDiagram, or use <ds-system> for a flowchart',
  'script.error.no-messages': 'there is no message to play. Add one on its own line, such as Alice->>Bob: Hello',
  'script.error.too-long': 'the text has more than {most} characters. Split it into several diagrams',
  'script.error.too-many-participants': 'there are more than {most} participants. Split it into several diagrams',
  'script.error.too-many-rows':
    'there are more than {most} messages, notes and block lines, or as many activations. Split it into several diagrams',
  'script.error.too-deep': 'blocks are nested more than {most} deep. Move some out',
  'script.error.long-text': 'this text has more than {most} characters. Shorten it',
  'script.error.unknown-statement': '"{value}" is not a statement, so it is skipped. Start a comment with %%',
  'script.error.bad-message': '"{value}" is skipped. Write a message as Alice->>Bob: Hello',
  'script.error.bad-note': '"{value}" is skipped. Write Note over Alice: text, or use left of or right of',
  'script.error.bad-participant': '"{value}" is skipped. Write participant A, or participant A as Alice',
  'script.error.bad-type': '"{value}" is not a type of participant. Use one of {types}',
  'script.error.bad-number': '"{value}" is skipped. Write autonumber, autonumber 10 5 or autonumber off',
  'script.error.bad-colour': '"{value}" is not drawn. Give rect only a colour, such as rgb(200, 220, 255)',
  'script.error.stray-branch': '{keyword} is skipped, because it is not directly inside {block}. Check the end lines',
  'script.error.stray-end': 'this end closes no block. Remove it',
  'script.error.unclosed': '{keyword} is not closed. Add a line with end',
  'script.error.not-active': '{name} is deactivated, but is not active. Activate it first, or remove the deactivation',
  'script.error.unknown-participant': '{name} is activated, but is not a participant. Check its spelling',
  'script.error.no-message-follows': '{keyword} has no effect. Follow it with a message to or from {name}',
  'script.error.keyword-sender':
    'this is read as a message from "{name}". If it is the label of {keyword}, write #58; for its colon',
  'script.error.keyword-label':
    'this is read as the label of {keyword}. If it is a message from "{name}", add the line participant {name}',
  'script.error.semicolon-splits':
    '"{value}" follows a semicolon, so it is read as a statement. To keep it in the text, write #59; for the semicolon',
  'script.error.semicolon-kept':
    '"{value}" stays in the text, but Mermaid reads it as a statement. Write #59; for the semicolon, or start a new line',
  'script.error.similar-name':
    '"{name}" becomes another participant. Write {meant} if you meant that one, or else declare it with participant',
  'script.error.menu': '{keyword} is not drawn, because participants have no menus. Remove the line',
  'script.error.configuration': '"{value}" configures Mermaid, and has no effect here. Remove it',
} satisfies Record<`script.error.${Fault | 'at-line'}`, string>;
