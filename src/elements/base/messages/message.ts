/** What an author is told about input that cannot be used and surroundings that failed: English, and the keys of translations. */
import { fill } from '../text/index.ts';
import type { Phrase, PhraseValues } from '../text/index.ts';

export type MessageTemplate =
  | '{attribute}="{value}" is not {allowed}; {used} is used'
  | '{attribute}="{value}": {why}; {used} is used'
  | '{attribute}="{value}": {why}; it runs alone'
  | 'data-ds-for="{value}": no figure of the page has this id; the step moves nothing'
  | '{attribute}="{value}": {why}; the run of the attributes is shown'
  | 'command="{value}": {why}'
  | 'view="3d" is not possible here: {why}; the flat picture is shown'
  | 'The saved run in the address cannot be read: {why}; the usual one is shown'
  | 'This run was saved by version {saved}; version {version} replays it, and it may differ'
  | 'The graph layout could not be loaded: {why}'
  | 'The controls could not be loaded: {why}'
  | 'The words for lang="{value}" could not be loaded: {why}'
  | 'The model stopped: {why} ({where}, scenario {scenario})'
  | 'none'
  // What may be written.
  | 'a whole number{range}'
  | 'a number{range}'
  | 'a share{range} or a percentage'
  | 'a duration such as 150ms or 2s{range}'
  | 'a duration such as 150ms or 2s{range}, or never'
  | 'two durations, low then high{range}'
  | 'a list of {words}'
  | 'known here: there is nothing to choose from'
  | 'a list of numbers{range}'
  | 'a list of durations such as 150ms or 2s{range}'
  | 'a list of at most {most} items'
  | 'lists of nodes with | between the sides'
  | 'one of {words}'
  | 'at most {most} characters'
  | 'present or absent'
  | 'a switch is on while its name is there, whatever its value; leave the name out to turn it off'
  | 'no node takes the name {names}'
  | 'the quotes are curly, so that the value ends at the first space; write straight ones'
  | 'this could be two numbers; write it without separators between thousands'
  | 'a number without a unit counts in ms, and in a list a comma separates'
  | ' from {low} to {high}'
  | ' of at least {low}'
  | ' of at most {high}'
  | ''
  // Commands and children.
  | 'longer than 4096 characters'
  | 'a quote is not closed'
  | 'more than 32 commands'
  | 'no action'
  | 'two hyphens come first, as in --crash'
  | 'the action is not a word'
  | 'the name of an argument is not a word'
  | 'more than one target; put a semicolon between actions, as in crash n1; crash n2'
  | 'seek needs a time such as 2s'
  | 'step needs a whole number'
  | 'more than 256 timed children; the rest are left out'
  | '{child} is a child and a reading step at once; it is left out'
  | '{child} stands outside of a diagram and does nothing. An empty line inside of a diagram may have closed it: leave none there'
  | 'There is no {tag}'
  | 'An empty line closed the diagram before {child}, which was put back: leave none there'
  | '{child} does nothing here. It belongs into <ds-system>'
  | 'The closing tag </{tag}> is missing, so that the rest of the page stands inside of the diagram. Write <{tag}></{tag}>; HTML knows no <{tag} />'
  | '{child} time="{value}" is not a duration such as 2s; it is left out'
  | '{child} do="{value}": {why}; it is left out'
  | '{child} time="{value}" is before the run begins; 0 is used'
  | '{why}; there is {names}'
  | '{attribute} counts in ms, so that the run is over before anybody sees it'
  | '{attribute}="{value}": no diagram of this page has this id; there is {ids}'
  | '{attribute}="{value}": no diagram of this page has an id; give it one'
  | '<{tag}> gives no commands, only <button> does'
  | 'id="{value}" stands twice on this page, first on <{tag}>, which gets what is meant for this diagram'
  | '{child} inside of a diagram is not shown; put it behind </{tag}>'
  | 'The first thing inside of <ds-steps> must be its diagram'
  | 'A step of the text must name its diagram: <{tag} data-ds-for="{id}">'
  | '{attribute}: the closing quote is missing, so that the value runs on into the next one'
  | 'no live setting "{name}"'
  | 'pace needs a number of ms, such as 20'
  | '{child} is cut after 280 characters'
  | '{child} has no text and shows nothing'
  | '{child} until="{value}" is not a time after its own, such as 2s; it stays until the next one'
  | '<{tag}> has no attribute {attribute}'
  | '{child}: {action} knows no {names}'
  | '{child} does nothing: the run ends before, at {end} ms'
  | '{child} does nothing: {why}'
  | '{why}. {other} is probably meant'
  | '{name} must be {allowed}'
  | '{attribute}="{value}": the picture shows no {name}'
  // Expectations of steps and notes.
  | '{attribute}="{value}" at {time} ms: {why}'
  | '{name} is {actual}; change the time or the expectation'
  | '{name} is not a readout; use one of {names}'
  | 'write comparisons separated by semicolons, such as a=0; b>=1'
  | 'compare {name} with a value such as {example}'
  | 'only numbers have an order; use = or !='
  | 'the story ends at {end} ms; use an earlier time'
  | 'only the first {count} events are checked; use an earlier time'
  // Code fences.
  | 'Code fence, line {line}: {why}'
  | '<{tag}> is not allowed here. Move it outside the fence'
  | '{attribute} is not allowed on <{tag}> here. Remove it'
  | '<{tag}> is missing a closing quote or >'
  | '{value} is not supported here. Type the character itself'
  | 'It is longer than {most} characters. Split it into several fences'
  | 'It is empty. Write markup, a flowchart, or a flow such as users > api > db'
  // Other diagrams and files.
  | 'no figure has this id; the id of another figure of the page is allowed'
  | 'the figures would follow each other; one of them must run by itself'
  | 'not an address'
  | 'only http and https are read'
  | 'the server answers {status}'
  | 'larger than 8 MB'
  | 'not UTF-8: save it in that encoding'
  | 'nested deeper than 16'
  | 'not JSON, as export("ds-json") writes a run'
  | 'not a run that export("ds-json") wrote'
  | 'a snapshot without config or actions'
  | 'a snapshot without time or hash'
  | 'an action of the snapshot is not an object'
  | 'a snapshot of a time that no run reaches'
  | 'a snapshot of the unknown scenario {value}'
  | 'This run is not quite the one that was saved: something in it could not be used'
  | 'The simulation rules were corrected after this run was saved, so the result may differ'
  | 'This run was saved with newer simulation rules, so the result may differ'
  | 'it is cut off or damaged'
  | 'an action of the snapshot has no name or time'
  | 'a snapshot has at most 64 KB'
  | 'a snapshot that is not JSON'
  | 'a snapshot of {other}, not of {tag}';

export const message = (template: MessageTemplate, values?: PhraseValues): Phrase => ({
  template,
  ...(values && { values }),
});

/** A phrase in English. */
export function inEnglish({ template, values }: Phrase): string {
  return values
    ? fill(template, values, (value) => (typeof value === 'object' ? inEnglish(value) : String(value)))
    : template;
}

/** One after the other. */
export const joinMessages = (phrases: readonly Phrase[]): Phrase => ({
  template: phrases.map((_, n) => `{${n}}`).join('. '),
  values: Object.fromEntries(phrases.map((phrase, n) => [String(n), phrase])),
});

/** An error whose message is a phrase. */
export class MessageError extends TypeError {
  readonly phrase: Phrase;
  constructor(template: MessageTemplate, values?: PhraseValues) {
    const phrase = message(template, values);
    super(inEnglish(phrase));
    this.phrase = phrase;
  }
}

/** What an error says; words of the browser stay as they are. */
export function errorMessage(error: unknown): Phrase {
  return error instanceof MessageError
    ? error.phrase
    : { template: error instanceof Error ? error.message : String(error) };
}
