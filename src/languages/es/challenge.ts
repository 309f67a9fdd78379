/** Spanish strings for the challenge. */
import type * as english from '../en/challenge.ts';
import type { Translation } from '../language.ts';
import { attachedWords } from './attached.ts';
import { parameterWords } from './parameter.ts';

export const strings: Translation<typeof english> = {
  ...attachedWords,
  ...parameterWords,
  'challenge.goal': 'Objetivo: {value}',
  'challenge.under': 'menos de {value}',
  'challenge.at-most': 'como máximo {value}',
  'challenge.over': 'más de {value}',
  'challenge.at-least': 'al menos {value}',
  'challenge.not': 'distinto de {value}',
  'challenge.none': 'ninguno',
  'challenge.met': 'Cumplido',
  'challenge.unmet': 'No cumplido',
  'challenge.your-turn': 'Usa los controles para cumplir el objetivo.',
  'challenge.running': 'En marcha…',
  'challenge.next-move': 'El objetivo aún no se cumple.',
  'challenge.missed': 'El objetivo no se cumple.',
  'challenge.out-of-moves': 'Este intento no ha cumplido el objetivo.',
  'challenge.dead-end': 'Este intento ya no puede tener éxito.',
  'challenge.solved': '¡Resuelto!',
  'challenge.shown': 'Esta es una solución.',
  'challenge.moves': 'Botones pulsados: {moves}.',
  'challenge.standing': '{label}: {actual}. Objetivo: {wanted}.',
  'challenge.retry': 'Reintentar',
  'challenge.hint': 'Pista',
  'challenge.show': 'Ver una solución',
  'challenge.yes': 'sí',
  'challenge.no': 'no',

  'challenge.error.invalid': '{attribute}="{value}": {why}',
  'challenge.error.missing-goal':
    '<ds-challenge> necesita un objetivo, como goal="nombre>=1: Etiqueta". Lecturas: {names}',
  'challenge.error.missing-time':
    'La historia no termina nunca. Indica con time cuándo se evalúa <ds-challenge>, o añade until a su diagrama',
  'challenge.error.too-early': 'time debe ser posterior al inicio del diagrama, a los {time} ms',
  'challenge.error.time-and-turn': 'Un reto se evalúa en un momento dado o después de cada turno. Quita time o turn',
  'challenge.error.no-controls': '<ds-challenge> necesita dentro un <ds-slider> o un <button commandfor command="--…">',
  'challenge.error.not-offered': 'ningún control de aquí hace esto. Elige entre: {choices}',
  'challenge.error.too-many-moves': 'requiere {count} jugadas, pero actions permite {most}',
  'challenge.error.solution-loses':
    'La solución pierde: «{label}» es {actual}, pero el objetivo es {wanted}. Cambia la solución o el objetivo',
  'challenge.error.idle-wins':
    'El objetivo se cumple a los {time} ms aunque el lector no haga nada. Cambia el objetivo o la historia',
  'challenge.answer.missing-when': 'Una respuesta necesita data-ds-when, con las condiciones en las que es cierta',
  'challenge.answer.missing-turn':
    'En un paso con respuestas, un botón necesita data-ds-turn, como "2s", para que su resultado sea fijo',
  'challenge.answer.no-controls':
    'Un paso con respuestas necesita un <ds-slider> o un <button commandfor command="--…"> para su diagrama',
  'challenge.answer.missing-until':
    'Este paso nunca se detiene, así que sus respuestas no pueden aparecer. Añade data-ds-until',
  'challenge.error.too-long':
    'La ejecución es demasiado larga para comprobarla: tiene más de {count} eventos. Usa un time anterior o un turn más corto',
};
