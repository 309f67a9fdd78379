import { assert } from '../../test/assert.ts';
import { impactPoint, packetPoint, packetRoll } from './packet-path.ts';
import type { PacketMark } from './picture.ts';

const hop = (length: number, share: number, rest: Partial<PacketMark> = {}): PacketMark => ({
  id: 'm1',
  shape: 'cube',
  role: 'client',
  spoken: '',
  path: { kind: 'line', from: { x: 0, z: 0 }, to: { x: length, z: 0 } },
  share,
  ...rest,
});

describe('the path of a packet', () => {
  it('is an arc that is higher for a longer hop', () => {
    const [start, short, long, end] = [hop(3, 0), hop(3, 0.5), hop(6, 0.5), hop(3, 1)].map((at) => packetPoint(at).y);
    assert.ok(long! > short! && short! > start! && start! > end! && end! > 0);
  });

  it('leans along the arc, in either direction', () => {
    assert.ok(packetRoll(hop(4, 0.1)) < 0 && packetRoll(hop(4, 0.9)) > 0);
    assert.closeTo(packetRoll(hop(-4, 0.1)), -packetRoll(hop(4, 0.1)), 1e-12);
  });

  it('falls into a crack on the line of the wall, from where it was stopped', () => {
    const at = (lost: number): PacketMark => hop(6, 0.25, { lost, falls: true });
    assert.deepEqual(packetPoint(at(0)), packetPoint(hop(6, 0.25)));
    assert.closeTo(packetPoint(at(0.8)).x, 1.5, 1e-12);
    assert.ok(packetPoint(at(0.8)).y < 0 && packetRoll(at(0.8)) > 1);
  });

  it('bounces back from a fault line, and lands on the side of its sender', () => {
    const at = (lost: number) => packetPoint(hop(6, 0.5, { lost, bounces: true }));
    assert.deepEqual(at(0), packetPoint(hop(6, 0.5)));
    assert.ok(at(0.3).x < at(0).x && at(0.3).y > at(0).y);
    assert.ok(at(0.7).x < 2.5 && at(0.7).x > 1 && at(0.7).y > 0);
  });

  it('drops to the ground if it is lost anywhere else', () => {
    const at = (lost: number): PacketMark => hop(6, 0.86, { lost });
    assert.deepEqual(packetPoint(at(0.5)), packetPoint(at(1)));
    assert.equal(packetPoint(at(1)).x, impactPoint(at(1)).x);
    assert.ok(packetPoint(at(1)).y > 0 && packetPoint(at(1)).y < impactPoint(at(1)).y);
  });
});
