/** German strings for the trail. */
import type * as english from '../en/trail.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'trail.heading': 'Was dazu geführt hat',
  'trail.between': '{from} an {to}:',
  'trail.lost': '{message}: verloren',
  'trail.unsent': '{message}: nie gesendet',
  'trail.crashes': '{name} stürzt ab',
  'trail.times-out': 'Timeout bei {name}',
  'trail.takes-over': '{name} wird Primary',
  'trail.write': 'Schreibe {item}',
  'trail.saved': 'Bestätigt',
  'trail.copy': 'Replikation',
  'trail.read': 'Lies {key}',
  'trail.answer': 'Antwort',
  'trail.no-value': '{key} fehlt',
  'trail.heartbeat': 'Heartbeat',
  'trail.vote-for-me': 'Stimmanfrage',
  'trail.yes': 'Ja-Stimme',
  'trail.prepare': 'Vorbereiten',
  'trail.commit': 'Commit',
  'trail.abort': 'Abbruch',
  'trail.decision': 'Entscheidung',
  'trail.stale': 'Veraltet: {answer}',
  'trail.new-leader': 'Neuer Leader',
  'trail.write-lost': 'Schreibvorgang {item} ist verloren',
  'trail.stuck': 'In der Schwebe, Sperre bleibt',
  'trail.violated': 'Verletzt: {invariant}',
};
