/** Spanish strings for presenter mode. */
import type { PresenterWords } from '../words.ts';

export const strings: PresenterWords = {
  'presenter.present': 'Presentar',
  'presenter.leave': 'Salir (Esc)',
  'presenter.bar': 'Presentación',
  'presenter.next': 'Nota siguiente',
  'presenter.previous': 'Nota anterior',
  'presenter.at': '{at} de {count}',
  'presenter.begin': 'Av Pág o espacio: nota siguiente. Esc termina.',

  'presenter.error.no-notes': 'no hay ningún diagrama con notas que presentar',
};
