/** Draws the messages of a network: those in flight, and those that were just lost. */
import type { Addressed, Envelope, NetworkState } from '../../models/kernel/network-state.ts';
import { progressOf } from '../../models/kernel/progress.ts';
import type { Floor, PacketMark, PictureBuilder } from '../../scene/picture.ts';
import type { Moment } from '../concept.ts';

/** How long a lost message stays visible on the ground, in ms of playback. */
const dropMs = 900;
/** How long a lost message stays visible at a cut, in ms of playback. */
const fallMs = 1200;
/** How far a loss has gone when the message has come to rest, and has not begun to fade. */
const settled = 0.4;
/** The shortest hop that the eye can follow, in ms of playback. */
const visibleMs = 250;
/** The fraction of its path at which a message to a crashed node stops. */
const receiverEdge = 0.86;

/** Whether a hop is too quick to draw as a packet. Elements show such traffic as a flow along its link. */
export const isQuick = (hopUs: number, { usPerViewingMs }: Pick<Moment<unknown>, 'usPerViewingMs'>): boolean =>
  hopUs / usPerViewingMs < visibleMs;

/** The shape tells kinds of messages apart, even at 8 px. */
export type PacketLook = Pick<
  PacketMark,
  'shape' | 'body' | 'tone' | 'text' | 'role' | 'scale' | 'plain' | 'rides' | 'label' | 'labelSide' | 'cargo'
>;

/** How an element draws one message. It rides on its link by default, and is omitted if either endpoint is not in the picture. */
export interface Packet extends PacketLook {
  readonly from: Floor | undefined;
  readonly to: Floor | undefined;
  readonly spoken: string;
}

interface PacketOptions<Message extends Addressed> {
  /** Returns null to leave a message out. */
  readonly packetOf: (envelope: Envelope<Message>, isLost: boolean) => Packet | null;
  /** The fraction of a path at which a wall crosses it. Without a wall, a cut stops messages halfway. */
  readonly wallAt?: (from: Floor, to: Floor) => number | null;
  /** Messages bounce back off a cut, instead of falling into it. */
  readonly bounces?: boolean;
  readonly lostLabel?: string;
  /** Draws only this many of the latest losses and labels only the last, so that they do not hide the wall. */
  readonly maxLost?: number;
  /** A lost message that stays where it ended, instead of fading. */
  readonly lasting?: Envelope<Message> | undefined;
}

export function drawPackets<Message extends Addressed>(
  {
    state: { network },
    nowUs,
    usPerViewingMs,
  }: Pick<Moment<{ readonly network: NetworkState<Message> }>, 'state' | 'nowUs' | 'usPerViewingMs'>,
  picture: PictureBuilder,
  { packetOf, wallAt, bounces, lostLabel, maxLost, lasting }: PacketOptions<Message>,
): void {
  const markOf = (envelope: Envelope<Message>, isLost: boolean): PacketMark | null => {
    const packet = packetOf(envelope, isLost);
    if (packet === null) return null;
    const { from, to, ...look } = packet;
    if (!from || !to) return null;
    const share = progressOf(envelope, nowUs, receiverEdge, () => wallAt?.(from, to) ?? null);
    return { id: envelope.id, rides: true, ...look, path: { kind: 'line', from, to }, share };
  };
  for (const envelope of network.inFlight.values()) {
    const mark = markOf(envelope, false);
    if (mark) picture.packet(mark);
  }
  const losses = network.lost.flatMap((envelope) => {
    const isCut = envelope.reason === 'cut';
    const age = (nowUs - (envelope.lostUs ?? nowUs)) / ((isCut ? fallMs : dropMs) * usPerViewingMs);
    const lost = envelope === lasting ? Math.min(age, settled) : age;
    const mark = lost >= 0 && lost < 1 && markOf(envelope, true);
    return mark ? [{ ...mark, lost, ...(isCut && bounces ? { bounces } : { falls: isCut }) }] : [];
  });
  for (const mark of losses.slice(-(maxLost ?? Infinity))) {
    const isLabelled = lostLabel && (maxLost === undefined || mark === losses.at(-1));
    picture.packet(isLabelled ? { ...mark, label: lostLabel } : mark);
  }
}
