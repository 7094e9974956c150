/** Renders the faults and the verdict of `project chaos`. */
import { phrase, say, t } from '../../../src/core/base/text/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { safeLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { type HistoryOperation, operationText } from '../../../src/core/history/history.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { ChaosReport, InjectedFault } from '../../../src/systems/runtime/index.ts'

const VERBS = { kill: 'kill -9', pause: phrase('pause'), partition: phrase('cut off') }
const ROLES = { leader: ', which answers requests', follower: '', all: '' }
const MAX_WITNESS = 12
const INDENT = { first: [], rest: plain('  ') }

export function faultLine({ action, target, servers, restartedLast }: InjectedFault): Line {
  const detail =
    restartedLast === null
      ? say(ROLES[target])
      : t(', and restart the leader {name} last', { name: restartedLast })
  return [...toned('fault', say(`  ${t(VERBS[action]).padEnd(9)}`)), ...plain(servers.join(', ') + detail)]
}

export function chaosLines(report: ChaosReport, width: number): Line[] {
  const { verdict, faults, operations, unknown, moves, longestGapMs, longestFaultMs } = report
  const moved = moves === undefined ? '' : ` and ${count(moves, 'shard move')}`
  const facts =
    `${count(operations, 'operation')} under ${count(faults.length, 'fault')}${moved}, including ${count(unknown, 'write')} of ` +
    `unknown outcome. The longest wait for any write was ${seconds(longestGapMs)}.`
  const note = (text: string): Line[] => wrapSpans(toned('dim', say(text)), width)
  const head = [[], ...wrapSpans(plain(say(facts)), width)]
  switch (verdict.kind) {
    case 'held':
      return [
        ...head,
        toned('good', say('✓ The history is linearizable, and every server answered at the end.')),
        ...note('Not shown: power cuts, and rare orders of events. `project check` searches for those.'),
        ...note(
          t('The longest fault lasted {time}, so longer timeouts are untested.', {
            time: seconds(longestFaultMs),
          }),
        ),
      ]
    case 'gaveUp':
      return [...head, ...wrapSpans(toned('warn', say(`No verdict: ${verdict.why}.`)), width)]
    case 'broken':
      return [
        ...head,
        ...wrapSpans(toned('bad', say(`✗ Failed: ${safeLine(verdict.why)}`)), width, INDENT),
        ...witnessLines(verdict.witness),
        ...note(`A real run can't be replayed. For a trace that can, run: ${programName()} project check`),
      ]
  }
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`
}

/** Shows the end of the witness, where the violation is. */
function witnessLines(witness: readonly HistoryOperation[]): Line[] {
  if (witness.length === 0) return []
  const omitted = witness.length - MAX_WITNESS
  return [
    toned('dim', `     ${t('sent replied  (event numbers)')}`),
    ...(omitted > 0 ? [toned('dim', say(`  ${count(omitted, 'earlier operation')} omitted`))] : []),
    ...witness
      .slice(-MAX_WITNESS)
      .map((operation) => [
        ...toned(
          'dim',
          `  ${String(operation.invoke).padStart(7)} ${String(operation.return ?? '').padStart(7)}  `,
        ),
        ...plain(say(safeLine(sentence(operation)))),
      ]),
  ]
}

function sentence(operation: HistoryOperation): string {
  const { process, f, key, outcome, result } = operation
  if (f !== 'delete') return operationText(operation)
  return `${process} deletes ${key} ${outcome === 'ok' ? `and gets ${result}` : '(outcome unknown)'}`
}
