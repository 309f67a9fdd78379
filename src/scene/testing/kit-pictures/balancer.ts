import type { Picture } from '../../picture.ts';
import { probeMarks, probeRing } from '../../kits/probe-ring.ts';
import { queueSlots } from '../../kits/queue-slots.ts';
import { newPicture, link, node, packet } from './common.ts';

/** Clients, a balancer, four backends: up, failing, down, draining. */
export function balancerPicture(): Picture {
  const picture = newPicture();
  const balancer = { x: -1.8, z: -0.3 };
  const rows = [-2.55, -0.85, 0.85, 2.55];
  const backends = rows.map((z) => ({ x: 0.75, z }));
  node(picture, 'LB', 'balancer', balancer, { caption: 'Balancer' });
  for (const [i, z] of [-2.4, -0.95, 0.5, 1.95].entries()) {
    const at = { x: -4.5, z };
    node(picture, `C${i + 1}`, 'client', at);
    link(picture, `C${i + 1}-LB`, at, balancer, 'client', 'live', 1.05);
    packet(picture, `r${i}`, i === 1 ? 'ball' : 'cube', i === 1 ? 'backend' : 'client', at, balancer, 0.5);
  }
  const roles = ['backend', 'backend', 'down', 'draining'] as const;
  const failures = [0, 2, 3, 0],
    queued = [0, 4, 0, 0],
    busy = [4, 2, 0, 1],
    capacity = [6, 2, 4, 4];
  const words = ['Up', 'Failing', 'Down', 'Draining'];
  const results = [
    [true, true, true],
    [true, false, false],
    [false, false, false],
    [true, true, true],
  ];
  for (const [i, at] of backends.entries()) {
    const id = `B${i + 1}`;
    probeRing(picture, { id, ...at, failures: failures[i]! });
    node(picture, id, roles[i]!, at, {
      caption: `${probeMarks(results[i]!)} ${words[i]!}`,
      badge: `${failures[i]!}/3`,
      ...(i === 3 ? { timer: { share: 0.3, urgent: false } } : {}),
    });
    link(picture, `LB-${id}`, balancer, at, i > 1 ? 'link' : 'backend', i > 1 ? 'blocked' : 'live', 1.05);
    const x = at.x + 0.95;
    queueSlots(picture, { id, x, z: at.z, queued: queued[i]!, busy: busy[i]!, capacity: capacity[i]!, dim: i === 2 });
  }
  packet(picture, 'probe', 'plus', 'probe', balancer, backends[2]!, 0.5, { label: 'probe' });
  packet(picture, 'answer', 'ball', 'backend', backends[0]!, balancer, 0.4);
  packet(picture, 'request', 'cube', 'client', balancer, backends[1]!, 0.45, { label: 'request' });
  return picture.picture();
}
