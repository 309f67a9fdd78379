/** `ds-elements/protocol.js` and `cdn/protocol.js`. */
export { defineProtocol } from './elements/protocol/define-protocol.ts';
export type { ProtocolElement } from './elements/protocol/define-protocol.ts';
export { linearizable } from './models/protocol/history.ts';
export type {
  ProtocolAction,
  ProtocolBody,
  ProtocolCargo,
  ProtocolCell,
  ProtocolCheckRun,
  ProtocolColor,
  ProtocolDefinition,
  ProtocolItem,
  ProtocolLabel,
  ProtocolLink,
  ProtocolMessage,
  ProtocolMessageLabel,
  ProtocolNode,
  ProtocolNodeInfo,
  ProtocolNodeView,
  ProtocolOperation,
  ProtocolOptions,
  ProtocolRole,
  ProtocolRun,
  ProtocolStatusRun,
  ProtocolTolerance,
} from './models/protocol/types.ts';
