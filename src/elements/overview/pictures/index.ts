import { failures } from './failures.ts';
import { oneMachine } from './one-machine.ts';
import { regions } from './regions.ts';
import { shop } from './shop.ts';
import { whole } from './whole.ts';

export const pictures = { whole, failures, shop, regions, 'one-machine': oneMachine };
