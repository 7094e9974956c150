/** Parses the fault settings of `fuzz` and `simulate`, such as `loss=0.1 crashes=2`. */
import { currentFaultSetting } from '../../../migrations/scenario/formerWords.ts'
import { sentence } from '../../base/text/localizableText.ts'
import type { FaultPlan } from '../../run/simulate/faultPlan.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Session } from '../session.ts'
import { countOf, probabilityOf } from '../words.ts'
import { nodesIn, traitorsOf } from './budgets.ts'

export const FAULT_SETTINGS = [
  'loss',
  'dups',
  'inside',
  'crashes',
  'partitions',
  'pauses',
  'byzantine',
  'lies',
  'drift',
  'may-crash',
] as const

/**
 * The maximum number of faults of each kind. Faults are planned before a run starts, so an unbounded number
 * would exhaust memory.
 */
const MAX_FAULTS = 100_000

type FaultSetting = (typeof FAULT_SETTINGS)[number]

/** The fields that `FaultPlan` and `SwarmLimits` have in common. */
export type Faults = {
  -readonly [K in Exclude<keyof FaultPlan, 'untilMs' | 'downMs' | 'partitionMs' | 'pauseMs'>]?: FaultPlan[K]
}

/** Parses one setting and stores it in `faults`. Throws `ScenarioProblem` if the value is invalid. */
export function readFault(session: Session, name: FaultSetting, value: Word, faults: Faults): void {
  switch (name) {
    case 'loss':
      faults.loss = probabilityOf(value)
      return
    case 'dups':
      faults.duplicate = probabilityOf(value)
      return
    case 'inside':
      faults.crashInside = probabilityOf(value)
      return
    case 'crashes':
    case 'partitions':
    case 'pauses':
      faults[name] = countOf(value)
      if (faults[name] > MAX_FAULTS)
        throw new ScenarioProblem(value.column, sentence`a run can have at most ${MAX_FAULTS} ${name}`, '3')
      return
    case 'byzantine': {
      const bound = traitorsOf(value)
      faults.traitors = typeof bound === 'number' ? bound : nodesIn(session, value)
      faults.lies ??= 1
      return
    }
    case 'lies':
      faults.lies = probabilityOf(value)
      return
    case 'drift':
      faults.driftPpm = Math.round(probabilityOf(value) * 1_000_000)
      return
    case 'may-crash':
      faults.mayCrash = nodesIn(session, value)
  }
}

/** Returns the fault setting with this name, or null. */
export function findFaultSetting(name: string): FaultSetting | null {
  return FAULT_SETTINGS.find((one) => one === currentFaultSetting(name)) ?? null
}
