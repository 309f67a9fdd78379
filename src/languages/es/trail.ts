/** Spanish strings for the trail. */
import type * as english from '../en/trail.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'trail.heading': 'Qué llevó a esto',
  'trail.between': 'De {from} a {to}:',
  'trail.lost': '{message}: se pierde',
  'trail.unsent': '{message}: nunca se envía',
  'trail.crashes': '{name} se cae',
  'trail.times-out': 'Vence el plazo de {name}',
  'trail.takes-over': '{name} es promovido',
  'trail.write': 'Escribe {item}',
  'trail.saved': 'Confirmada',
  'trail.copy': 'Replicación',
  'trail.read': 'Lee {key}',
  'trail.answer': 'Respuesta',
  'trail.no-value': '{key} sin valor',
  'trail.heartbeat': 'Latido',
  'trail.vote-for-me': 'Solicitud de voto',
  'trail.yes': 'Voto a favor',
  'trail.prepare': 'Preparar',
  'trail.commit': 'Confirmar',
  'trail.abort': 'Abortar',
  'trail.decision': 'Decisión',
  'trail.stale': 'Obsoleto: {answer}',
  'trail.new-leader': 'Nuevo líder',
  'trail.write-lost': 'Se perdió la escritura {item}',
  'trail.stuck': 'En duda, con el bloqueo',
  'trail.violated': 'Se incumple: {invariant}',
};
