/** Advisory locks, which protect whatever the application says they do. A connection may take one several times. */
import { byText } from '../../base/canonical.ts'
import type { Value } from '../sql/values/types.ts'
import type { Execution } from './execution.ts'
import { SESSION_DEPTH } from './state.ts'

/** Runs a function such as `pg_try_advisory_xact_lock`. Those that return nothing give `pg` an empty string. */
export function callAdvisory(execution: Execution, name: string, key: string): Value {
  const { state, owner } = execution
  const locks = state.advisoryLocks
  if (name.endsWith('unlock')) {
    const index = locks.findIndex(
      (lock) => lock.key === key && lock.owner === owner && lock.depth === SESSION_DEPTH,
    )
    if (index >= 0) state.advisoryLocks = locks.toSpliced(index, 1)
    return index >= 0
  }
  const isTry = name.includes('_try_')
  const holder = locks.find((lock) => lock.key === key && lock.owner !== owner)
  if (holder !== undefined) return isTry ? false : execution.waitFor(holder, 'advisory', key)
  const depth = name.includes('_xact_') ? execution.depth : SESSION_DEPTH
  state.advisoryLocks = [...locks, { owner, depth, key }].sort(
    (a, b) => byText(a.key, b.key) || a.depth - b.depth,
  )
  return isTry ? true : ''
}
