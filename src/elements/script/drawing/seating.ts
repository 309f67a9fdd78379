/**
 * Seats participants along an aisle, with their names on the far side. Messages stay in the aisle, so they cross no
 * body and no name. This file decides who sits on which side, and which arrangements to offer for a width.
 */
import { inColumns, inRows, placesIn, placesPerRow } from './seat-arrangements.ts';
import type { Arrangement, SeatedParticipant, Side } from './seat-arrangements.ts';

type Group = [first: SeatedParticipant, ...others: SeatedParticipant[]];

/** The scales of the bodies to try, from the largest to the smallest. */
const rowScales = [1, 0.72];
const columnScales = [0.72, 0.55];

/** The members of each `box`, and each run of participants outside any, in the order of the text. */
function groupsOf(participants: readonly SeatedParticipant[]): Group[] {
  const groups: Group[] = [];
  for (const participant of participants) {
    const joinable = participant.box ? groups : groups.slice(-1);
    const group = joinable.find(([first]) => first.box === participant.box);
    if (group) group.push(participant);
    else groups.push([participant]);
  }
  return groups;
}

/** The first groups on one side of the aisle, and the others on the other side. */
const dividedAt = (groups: readonly Group[], count: number): Side[] => [
  groups.slice(0, count).flat(),
  groups.slice(count).flat(),
];

/** Each group on both sides of the aisle. Neighbours in the text talk most, so they face each other. */
function facingEachOther(groups: readonly Group[]): Side[] {
  const places = groups.flatMap((group): Side => {
    // An empty place completes an odd group, so that its box is a rectangle and the next group starts a new pair.
    const needsPairs = group[0].box !== undefined || groups.length > 1;
    return needsPairs && group.length % 2 === 1 ? [...group, undefined] : group;
  });
  return [0, 1].map((side) => places.filter((_, index) => index % 2 === side));
}

/** The shortest two sides that leave each box one rectangle: boxes either keep to one side, or span the aisle. */
function sidesOf(groups: readonly Group[]): readonly Side[] {
  const divisions = groups.slice(1).map((_, index) => dividedAt(groups, index + 1));
  const choices = [...divisions, facingEachOther(groups)];
  return choices.reduce((best, sides) => (placesIn(sides) < placesIn(best) ? sides : best));
}

const breaksNoWord = ({ seats }: Arrangement): boolean => [...seats.values()].every(({ name }) => !name.isBroken);

/** One row, or two if they are needed to keep the words of the names whole. Undefined if neither fits the width. */
function chooseRows(everyone: Side, sides: readonly Side[], room: number): readonly Side[] | undefined {
  const places = placesPerRow(room);
  const fitting: (readonly Side[])[] = [];
  if (everyone.length <= Math.max(2, places)) fitting.push([everyone]);
  if (everyone.length > 2 && placesIn(sides) <= places) fitting.push(sides);

  return fitting.find((rows) => breaksNoWord(inRows(rows, room, 1))) ?? fitting.at(-1);
}

/** The arrangements for a width in px: the best one, and then lower ones for a stage of fixed height. */
export function arrangementsOf(participants: readonly SeatedParticipant[], room: number): Arrangement[] {
  const groups = groupsOf(participants);
  const sides = sidesOf(groups);
  const rows = chooseRows(groups.flat(), sides, room);

  const all = [
    ...(rows ? rowScales.map((scale) => inRows(rows, room, scale)) : []),
    ...columnScales.map((scale) => inColumns(sides, room, scale)),
  ];

  // Smaller bodies read better than a name that breaks inside a word.
  const firstWhole = all.findIndex(breaksNoWord);
  return firstWhole < 0 ? all : all.slice(firstWhole);
}
