import type { ViewModel } from '../../view-model.ts';

/** Whether the reader can draw a cut on the picture. */
export const canDrawCut = ({ actions }: ViewModel): boolean =>
  actions.some(({ action, needs }) => action === 'cut' && (needs === 'groups' || needs === 'link'));
