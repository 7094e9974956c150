/**
 * Works out whether a history with two writes satisfies a consistency model. A write and the reads of its value must
 * be adjacent, so an operation on one value that precedes an operation on the other fixes the order of the writes.
 */
import { type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import type { HistoryOperation } from '../../../core/history/history.ts'
import { historyOf } from '../../../core/scenario/commands/judgeHistory.ts'
import { no, type WorkedProblem, yes } from './workedProblem.ts'

export const whichModel: WorkedProblem = {
  solve(session, model) {
    const history = historyOf(session)
    const isRealTime = model === 'Linearizable'
    const precedes = (a: HistoryOperation, b: HistoryOperation): boolean =>
      a.return! < b.invoke && (isRealTime || a.process === b.process)
    const whyFirst = (value: string, next: string): LocalizableText | undefined => {
      const follower = (a: HistoryOperation): HistoryOperation | undefined =>
        history.findLast((b) => registerValue(b) === next && precedes(a, b))
      const leader = history.find((a) => registerValue(a) === value && follower(a))
      if (leader === undefined) return undefined
      const earlier = operationName(leader, history, 'first')
      const later = operationName(follower(leader)!, history, 'last')
      return isRealTime
        ? sentence`${earlier} ends before ${later} starts, so ${next} must overwrite ${value}`
        : sentence`${earlier} comes before ${later} in that client's order, so ${next} must overwrite ${value}`
    }
    const [forA, forB] = [whyFirst('a', 'b'), whyFirst('b', 'a')]
    if (forA && forB)
      return no(
        isRealTime
          ? sentence`It isn't linearizable: ${forA}. But ${forB}.`
          : sentence`It isn't sequentially consistent: ${forA}. But ${forB}.`,
      )
    const values = forB ? ['b', 'a'] : ['a', 'b']
    const [first, second] = values.map((value) =>
      history.some((one) => one.f === 'read' && one.result === value)
        ? sentence`the write of ${value} and every read of it`
        : sentence`the write of ${value}`,
    )
    return yes(
      isRealTime
        ? sentence`It is linearizable: put ${first!} before ${second!}. That moves no operation ahead of one that ended before it started.`
        : sentence`It is sequentially consistent: put ${first!} before ${second!}. That keeps each client's own order.`,
    )
  },
}

function registerValue({ f, value, result }: HistoryOperation): string {
  return String(f === 'write' ? value : result)
}

/** If its client reads that value more than once, the operation is the `which` of those reads. */
function operationName(
  operation: HistoryOperation,
  history: readonly HistoryOperation[],
  which: 'first' | 'last',
): LocalizableText {
  const { process, f } = operation
  const value = registerValue(operation)
  if (f === 'write') return sentence`${process}'s write of ${value}`
  const reads = history.filter((one) => one.process === process && one.f === 'read' && one.result === value)
  if (reads.length === 1) return sentence`${process}'s read of ${value}`
  return which === 'first'
    ? sentence`${process}'s first read of ${value}`
    : sentence`${process}'s last read of ${value}`
}
