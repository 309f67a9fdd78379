/** English strings for the challenge. */

export { attachedMessages, attachedWords } from './attached.ts';
export { parameterMessages, parameterWords } from './parameter.ts';

export const strings = {
  'challenge.goal': 'Goal: {value}',
  'challenge.under': 'under {value}',
  'challenge.at-most': 'at most {value}',
  'challenge.over': 'over {value}',
  'challenge.at-least': 'at least {value}',
  'challenge.not': 'not {value}',
  'challenge.none': 'none',
  'challenge.met': 'Met',
  'challenge.unmet': 'Not met',
  'challenge.your-turn': 'Use the controls to meet the goal.',
  'challenge.running': 'Running…',
  'challenge.next-move': 'The goal is not met yet.',
  'challenge.missed': 'The goal is not met.',
  'challenge.out-of-moves': 'This attempt did not meet the goal.',
  'challenge.dead-end': 'This attempt can no longer succeed.',
  'challenge.solved': 'Solved!',
  'challenge.shown': 'This is one solution.',
  'challenge.moves': 'Buttons pressed: {moves}.',
  'challenge.standing': '{label}: {actual}. Goal: {wanted}.',
  'challenge.retry': 'Try again',
  'challenge.hint': 'Hint',
  'challenge.show': 'Show a solution',
  'challenge.yes': 'yes',
  'challenge.no': 'no',
};

export const challengeMessages = {
  'challenge.error.invalid': '{attribute}="{value}": {why}',
  'challenge.error.missing-goal': '<ds-challenge> needs a goal, such as goal="name>=1: Label". Readouts: {names}',
  'challenge.error.missing-time':
    'The story never ends. Give <ds-challenge> a time to judge at, or give its diagram an until',
  'challenge.error.too-early': 'time must be after the diagram opens, at {time} ms',
  'challenge.error.time-and-turn': 'A challenge is judged either at a time or after each turn. Remove time or turn',
  'challenge.error.no-controls': '<ds-challenge> needs a <ds-slider> or a <button commandfor command="--…"> inside it',
  'challenge.error.not-offered': 'no control here does this. Choose from: {choices}',
  'challenge.error.too-many-moves': 'it takes {count} moves, but actions allows {most}',
  'challenge.error.solution-loses':
    'The solution loses: "{label}" is {actual}, but the goal is {wanted}. Change the solution or the goal',
  'challenge.error.idle-wins':
    'The goal is met at {time} ms even if the reader does nothing. Change the goal or the story',
  'challenge.answer.missing-when': 'An answer needs data-ds-when, with the conditions under which it is true',
  'challenge.answer.missing-turn':
    'In a step with answers, a button needs data-ds-turn, such as "2s", so that its result is fixed',
  'challenge.answer.no-controls':
    'A step with answers needs a <ds-slider> or a <button commandfor command="--…"> for its diagram',
  'challenge.answer.missing-until': 'This step never stops, so its answers cannot appear. Give it a data-ds-until',
  'challenge.error.too-long':
    'The run is too long to check: it has over {count} events. Use an earlier time or a shorter turn',
};
