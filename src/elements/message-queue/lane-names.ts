import { keyName } from '../../story/text/node-names.ts';

type Name = (id: string) => string;

export const laneName = (name: Name, partition: number): string => keyName(name, `P${partition}`);

/** The values for a string about a partition. Authors' own strings may use its number. */
export const laneValues = (name: Name, partition: number) => ({ partition, lane: laneName(name, partition) });
