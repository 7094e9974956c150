/** Names the faults and the unusual choices that a run needs. */
import { counted, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import type { ChoiceLabel } from '../choices.ts'
import { FAULT_KINDS, type FaultKind } from './checkOptions.ts'

const COUNTS: { readonly [kind in FaultKind]: (count: number) => LocalizableText } = {
  crashes: (count) => counted(count, 'crash', 'crashes'),
  timeouts: (count) => counted(count, 'timeout'),
  pauses: (count) => counted(count, 'pause'),
  duplicates: (count) => counted(count, 'duplicate'),
}

const UNUSUAL: {
  readonly [label in
    | ChoiceLabel
    | 'sameMillisecond'
    | 'samePacket'
    | 'lateTimer'
    | 'exit'
    | 'random'
    | 'boundary']: LocalizableText
} = {
  rowOrder: sentence`rows in another order, which only ORDER BY prevents`,
  evaluationOrder: sentence`conditions that are evaluated in another order`,
  deadlockVictim: sentence`another victim of a deadlock`,
  predicateLock: sentence`a serialization failure without a real conflict`,
  extraWait: sentence`an extra wait for a lock`,
  clockPace: sentence`transactions that begin in the same millisecond`,
  sameMillisecond: sentence`readings of the clock in the same millisecond`,
  samePacket: sentence`replies of Redis that arrive together, so that their callers take turns at each await`,
  lateTimer: sentence`a timer that runs late, so that another one fires first`,
  boundary: sentence`requests that start around a boundary of the clock, such as the end of a minute`,
  exit: sentence`a broken connection on a client without an 'error' listener, at which Node exits`,
  random: sentence`a particular value of Math.random()`,
  uuidOrder: sentence`UUIDs that sort in another order than they were made`,
  serverVersion: sentence`another version of the server`,
  memberOrder: sentence`the members of a set in another order`,
  messageOrder: sentence`messages that are delivered out of order`,
}

/** Returns phrases such as "2 crashes", and omits the kinds whose count is 0. */
export function countFaults(counts: { readonly [kind in FaultKind]?: number }): LocalizableText[] {
  return FAULT_KINDS.flatMap((kind) => (counts[kind] ? COUNTS[kind](counts[kind]) : []))
}

export function describeUnusual(label: keyof typeof UNUSUAL): LocalizableText {
  return UNUSUAL[label]
}
