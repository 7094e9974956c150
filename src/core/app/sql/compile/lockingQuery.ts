/**
 * Decides whether we can match how a nested FOR UPDATE locks. PostgreSQL runs a subquery only as far as its plan needs,
 * and may run it again for each row. We run it first and completely, so we accept it only where every plan does too.
 */
import { sentence } from '../../../base/text/localizableText.ts'
import { refuse } from '../../refusal.ts'
import type { Expression, Modification, Query, Statement } from '../plan.ts'

/** Returns the statement's one locking query, or null. `named` has the queries of WITH. */
export function findLockingQuery(
  statement: Statement,
  queries: readonly Query[],
  named: readonly Query[],
): Query | null {
  const [locking, another] = queries.filter((query) => query.locking)
  if (locking === undefined) return null
  if (another !== undefined) refuse(sentence`several locking clauses in one statement`)
  const isMatched =
    statement.command === 'SELECT'
      ? statement.query === locking || readsAllOf(statement.query, locking)
      : statement.command !== 'INSERT' && claimsRows(statement, locking, named.includes(locking))
  if (!isMatched || locking.outerColumns.length > 0)
    refuse(
      sentence`this nested FOR UPDATE, whose locks depend on the plan; lock the rows in an earlier statement, or claim them in a WITH query and join on their key alone`,
    )
  return locking
}

function readsAllOf({ sources, where, limit, grouping }: Query, locking: Query): boolean {
  return sources.length === 1 && sources[0]!.relation === locking && !where && !limit && !grouping?.having
}

/** Returns whether the statement's only condition picks the rows that the subquery has locked in the same table. */
function claimsRows(
  { table, query: { sources, where } }: Modification,
  locking: Query,
  isNamed: boolean,
): boolean {
  const target = locking.locking!.targets.find((one) => one.table === table)
  const own = where?.operands.find(({ place }) => place?.slot === sources[0]!.slot)
  if (where === null || target === undefined || own === undefined) return false
  const isSameColumn = (output: number | undefined): boolean => {
    const place = locking.outputs[output ?? -1]?.value.place
    return place?.slot === target.slot && place.column === own.place!.column
  }
  const selectsKey = ({ operator, query }: Expression): boolean => {
    if (query === locking) return isSameColumn(0) && operator === 'SELECT'
    return (
      isNamed &&
      query !== undefined &&
      readsAllOf(query, locking) &&
      isSameColumn(query.outputs[0]?.value.place?.column)
    )
  }
  if (where.operator === 'IN') return sources.length === 1 && selectsKey(where)
  const other = where.operands.find((operand) => operand !== own)
  if (where.operator !== '=' || other === undefined) return false
  if (sources.length === 1) return selectsKey(other)
  const [, batch, ...more] = sources
  return (
    isNamed &&
    more.length === 0 &&
    batch!.relation === locking &&
    other.place?.slot === batch!.slot &&
    isSameColumn(other.place.column)
  )
}
