/** The sequential specification of the store, as a Redis client sees it. */
import { type ModelCall, perKey, type SequentialModel } from '../../../core/history/models.ts'

/** A compare-and-set that found another value. It changes nothing, but it has observed the key. */
export const FAILED_CAS = 'fails to match'

/** The state is the key's value, or null. The workload writes only integers. */
const KEY: SequentialModel<string | null> = {
  name: 'key',
  operations: ['read', 'write', 'delete', 'add', 'cas', FAILED_CAS],
  reads: ['read', FAILED_CAS],
  init: null,
  apply(state, call) {
    const { after, isPossible } = execute(state, call)
    return isPossible || !call.known ? { ok: true, state: after } : { ok: false }
  },
  text: (state) => JSON.stringify(state),
  says: (state) => (state === null ? "the key doesn't exist" : `the key holds "${state}"`),
}

export const STORE_MODEL: SequentialModel<ReadonlyMap<string, string | null>> = perKey(KEY)

function execute(
  state: string | null,
  { f, value, result }: ModelCall,
): { after: string | null; isPossible: boolean } {
  switch (f) {
    case 'read':
      return { after: state, isPossible: result === state }
    case 'write':
      return { after: String(value), isPossible: true }
    case 'delete':
      return { after: null, isPossible: result === (state === null ? 0 : 1) }
    case 'add':
      return { after: String(Number(state) + 1), isPossible: result === Number(state) + 1 }
    case 'cas': {
      const [from, to] = value as [string, string]
      return { after: state === from ? to : state, isPossible: state === from }
    }
    default:
      return { after: state, isPossible: state !== value }
  }
}
