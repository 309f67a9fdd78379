/** English strings for `<ds-script>`. */
import type { ProblemCode } from '../../models/script/script.ts';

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
  'script.was': 'was {value}',
  'script.count': '{count} of {limit}',
  'script.none': 'none',
  'script.word.status': 'status',
  'script.word.role': 'role',
  'script.word.network': 'network',
  'script.word.instances': 'instances',
  'script.word.delayed': 'delayed',
  'script.word.up': 'up',
  'script.word.crashed': 'crashed',
  'script.word.down': 'down',
  'script.word.slow': 'slow',
  'script.word.frozen': 'frozen',
  'script.word.starting': 'starting',
  'script.word.overloaded': 'overloaded',
  'script.word.leader': 'leader',
  'script.word.primary': 'primary',
  'script.word.replica': 'replica',
  'script.word.stale': 'stale',
  'script.word.lost': 'lost',
  'script.word.wrong': 'wrong',
  'script.word.cut': 'cut',
  'script.word.committed': 'committed',
  'script.word.ok': 'ok',
  'script.word.pending': 'pending',
  'script.changed': '{value}, {was}',
  'script.resumed': 'arrives after its delay',
  'script.held': 'State now: {values}',
  'script.waiting': 'Still in flight: {who}, “{text}”',
  'script.sentence': '{text}.',
  'script.at-start': 'At the start',
  'script.column.state': 'State',
  'script.switched': 'The switch picks the branch.',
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
  'script.error.after-fence': 'the code fence ends here. Remove this line and the text after it',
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
  'script.error.pace-in-text': 'auto-pace has no effect in a <pre>. Put it on the tag, as in <ds-script auto-pace>',
  'script.error.too-many-values': 'a participant holds more than {most} names. Remove some, or put them in a list',
  'script.error.too-many-scales':
    'the script has more than {most} different scales. Reuse a scale, or split the script into several figures',
  'script.error.too-many-pins':
    'more than {most} different numbers could stand on the scales. Remove some, or split the script into several figures',
  'script.error.unspaced-value':
    '"{value}" is shown as a caption. Write {meant}, with spaces, or end it with a full stop if it is a sentence',
  'script.error.not-a-name':
    '"{value}" is shown as a caption. A name has up to {most} words and starts with a letter or digit. Shorten it, or end the line with a full stop if it is a sentence',
  'script.error.long-name':
    '"{value}" is shown as a caption, because its name has more than {most} characters. Shorten the name',
  'script.error.long-value':
    '"{value}" is shown as a caption, because "{text}" has more than {most} characters. Shorten it, or end the line with a full stop if it is a sentence',
  'script.error.several-values':
    '"{value}" is shown as a caption. Give each value a line of its own, as in x = 1<br/>y = 2',
  'script.error.unclosed-list':
    '"{value}" is shown as a caption, because its list is not closed. Add ] on the same line',
  'script.error.shared-value':
    '"{value}" is shown as a caption, because its note is over several participants. Write a note over each one that holds it',
  'script.error.bad-network': '"{value}" is shown as a caption. Write Note over A,B: network = cut, or network = ok',
  'script.error.similar-value': '"{name}" becomes another value. Write {meant} if you meant that one',
  'script.error.never-arrives':
    '"{value}" is delayed, and never arrives. Write the same message again where it arrives, without (delayed), or mark it (lost)',
  'script.error.end-note':
    'a note with end note is skipped. Write it on one line, and join its lines with <br/>, as in Note over A: one<br/>two',
  'script.error.wide-network':
    '"{value}" is shown as a caption, because its note names more than two participants. Write one note for each pair',
  'script.error.operator':
    '"{value}" is shown as a caption, because a script computes nothing. Write the new value itself, as in {meant}',
  'script.error.near-fate':
    '"{value}" is an ordinary message. If it should be {keyword}, end it with a space and exactly ({keyword})',
  'script.error.value-as-sentence':
    '"{value}" ends like a sentence, so it is a caption and does not change {name}. To set the value, remove the last sign, or put the value in quotes',
  'script.error.value-in-value':
    '"{value}" is read as one value. Give each value a line of its own, as in x = 1<br/>y = 2, or put it in quotes if it is one',
  'script.error.unclear-list':
    '{value} can be split in more than one way. Put a comma and a space between items, and quotes around an item that contains a comma or a bracket',
  'script.error.still-cut':
    'this note applies only to the link {value}, so {meant} stays cut. Follow it with Note over {meant}: network = ok, or with network = cut if that is intended',
  'script.error.not-destroyed':
    'destroy has no effect on a branch without a message to or from {name}. Add such a message, or move destroy into the branch that it belongs to',
  'script.error.menu': '{keyword} is not drawn, because participants have no menus. Remove the line',
  'script.error.configuration': '"{value}" configures Mermaid, and has no effect here. Remove it',
} satisfies Record<`script.error.${ProblemCode | 'at-line' | 'pace-in-text'}`, string>;
