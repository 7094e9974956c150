/** Parses a history recorded by another tool and checks it against a model. */
import { type History, HistoryProblem, operationName } from '../history.ts'
import { linearizable } from '../linearizable.ts'
import {
  casRegister,
  counter,
  growSet,
  keyValue,
  mutex,
  perKey,
  queue,
  register,
  type SequentialModel,
  textKeyValue,
} from '../models.ts'
import { historyOfEvents } from '../read.ts'
import { type IsolationVerdict, isolated } from '../transactions/isolated.ts'
import type { LevelName } from '../transactions/levels.ts'
import type { TransactionModel } from '../transactions/transaction.ts'
import type { HistoryVerdict } from '../verdict.ts'
import { withoutDrains } from './drain.ts'
import { type ForeignEvent, type Format, readForeign } from './foreign.ts'
import { hasKeys, holdsStrings, withKeys } from './keys.ts'
import { problemAt } from './problem.ts'
import { withSteps } from './transactions.ts'

interface Model {
  readonly says: string
  make(): SequentialModel
  /** Set if values are `[key, value]` pairs. */
  readonly keyed?: true
}

/** The models available for non-transactional histories. */
export const FOREIGN_MODELS: { readonly [name: string]: Model } = {
  register: { says: 'read and write', make: register },
  'cas-register': { says: 'read, write, and cas of [from to]', make: casRegister },
  kv: {
    says: 'the same on many keys: values are [key value]; also get, put and append',
    make: keyValue,
    keyed: true,
  },
  queue: { says: 'enqueue and dequeue, and drain at the end', make: queue },
  set: { says: 'add, and read of all members', make: growSet },
  counter: { says: 'add, and read of the sum', make: counter },
  mutex: { says: 'acquire and release of one lock', make: mutex },
}

export interface ForeignJudgement {
  readonly history: History
  readonly verdict: HistoryVerdict
  /** Whether the file looks like concatenated per-client logs, with no times to show how they interleave. */
  readonly mayBeJoined: boolean
}

export interface TransactionJudgement {
  readonly history: History
  readonly verdict: IsolationVerdict
}

/**
 * Parses a history and checks that it is linearizable. `model` is a key of `FOREIGN_MODELS`. Throws
 * `ForeignProblem` if the text is not a valid history for that model.
 */
export function judgeForeign(
  text: string,
  model: string,
  options: { readonly format?: Format; readonly maxMegabytes?: number } = {},
): ForeignJudgement {
  const { make, keyed: isMap = false } = FOREIGN_MODELS[model]!
  const read = withoutDrains(readForeign(text, options.format))
  const keyed = isMap || (!model.endsWith('register') && hasKeys(read))
  const events = withKeys(read, model, keyed)
  const { maxMegabytes = 256 } = options
  const limits = { maxMegabytes, maxConfigurations: Number.POSITIVE_INFINITY }
  const judgement = checkEvents(events, keyed, (history) =>
    linearizable(
      history,
      isMap && holdsStrings(read) ? textKeyValue() : keyed && !isMap ? perKey(make()) : make(),
      limits,
    ),
  )
  return { ...judgement, mayBeJoined: mayBeJoined(read) }
}

/**
 * Returns whether the records are grouped by client, have no times, and some client has several operations.
 */
function mayBeJoined(events: readonly ForeignEvent[]): boolean {
  const clients = new Set(events.map((event) => event.process)).size
  const parts = events.filter((event, i) => event.process !== events[i - 1]?.process).length
  return (
    clients > 1 && parts === clients && events.length > 2 * clients && !events.some(({ hasTime }) => hasTime)
  )
}

/** Parses a transaction history and checks an isolation level. Throws `ForeignProblem` for invalid input. */
export function judgeTransactions(
  text: string,
  model: TransactionModel,
  options: { readonly format?: Format; readonly maxMegabytes?: number; readonly level?: LevelName } = {},
): TransactionJudgement {
  const { format, ...limits } = options
  const events = withSteps(readForeign(text, format), model)
  return checkEvents(events, false, (history) => isolated(history, { model, ...limits }))
}

function checkEvents<Verdict>(
  events: readonly ForeignEvent[],
  keyed: boolean,
  check: (history: History) => Verdict,
): { readonly history: History; readonly verdict: Verdict } {
  let history: History = []
  try {
    history = historyOfEvents(events, keyed, (location) => events[location]!.location)
    return { history, verdict: check(history) }
  } catch (error) {
    if (!(error instanceof HistoryProblem)) throw error
    const operation = history.find((one) => operationName(one) === error.where)
    throw problemAt(operation === undefined ? error.where : events[operation.invoke]!.location, error.problem)
  }
}
