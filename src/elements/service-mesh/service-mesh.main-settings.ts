/** The settings of the mesh that a reader can change. */
import type { MainSetting } from '../../story/main-setting.ts';
import type { Id, MeshMoment } from './service-mesh.types.ts';

/** The second version's share of the calls. The model deploys that version if it is new. */
function canaryShare({ state }: MeshMoment): MainSetting<Id>[] {
  const [stable, canary, third] = state.config.policy.split.map(({ version }) => version);
  // One share cannot describe the weights of three versions.
  if (third) return [];

  const second = canary ?? (stable === 'v2' ? 'v3' : 'v2');
  const splitAt = (percent: number): string =>
    percent > 0 || canary ? `${stable}:${100 - percent},${second}:${percent}` : `${stable}:100`;
  const choices = ([0, 10, 50, 100] as const).map(
    (each) => [splitAt(each), `service-mesh.main.split-${each}`] as const,
  );
  return [{ name: 'split', label: 'service-mesh.main.split', choices }];
}

export const mainSettings = (moment: MeshMoment): readonly MainSetting<Id>[] => [
  { name: 'retries', label: 'service-mesh.main.retries', values: [0, 1, 2, 3, 5] },
  {
    name: 'outlierErrors',
    // A classic breaker ejects no host.
    label: moment.state.config.policy.breaker === 'envoy' ? 'service-mesh.main.ejection' : 'service-mesh.column.errors',
    values: [1, 2, 5, 10, 20],
  },
  ...canaryShare(moment),
  {
    name: 'mtls',
    label: 'service-mesh.padlock',
    choices: (['strict', 'permissive', 'off'] as const).map((mode) => [mode, `service-mesh.main.${mode}`]),
  },
];
