/** Types seeded random lines at a prompt: verbs, faults, numbers from menus, settings and `undo`. */
import { catchError } from '../../../../src/core/base/errors.ts'
import { randomStream } from '../../../../src/core/base/random.ts'
import { ScenarioProblem } from '../../../../src/core/scenario/problem.ts'
import { answerLine } from '../../../../src/core/scenario/prompt/answerLine.ts'
import { listVerbOffers } from '../../../../src/core/scenario/prompt/offers.ts'
import type { Result, Session } from '../../../../src/core/scenario/session.ts'

/** Returns the lines that have succeeded, with their results. The first starts the cluster. */
export function typeRandomLines(session: Session, protocol: string, seed: number, count: number) {
  const { choose, integer } = randomStream(seed, protocol)
  const typed: { line: string; result: Result }[] = []
  const type = (line: string) => {
    const result = catchError(ScenarioProblem, () => answerLine(session, line))
    if (!(result instanceof ScenarioProblem)) typed.push({ line, result })
  }
  type(`cluster ${protocol}`)
  for (let tries = 0; typed.length <= count && tries < count * 4; tries++) {
    const { names } = session.current.model.cluster
    const [a, b] = [choose(names), choose(names)]
    const verbs = listVerbOffers(session).map(({ line }) => line)
    const message = choose(session.current.moments.flatMap(({ sent }) => sent).concat([undefined!]))?.body
      .type
    const kinds = [
      verbs,
      verbs.map((verb) => `send ${verb}`),
      ['step', 'step 3', 'wait 20 ms', 'run 150ms', `timeout ${a}`],
      ['deliver', 'drop', 'dup', 'fire'].map((name) => `${name} ${integer(0, 2)}`),
      [`kill ${a}`, 'crash leader', `reboot ${a}`, 'restart', `pause ${a} for 30ms`, `wipe ${a}`],
      [`isolate ${a}`, `cut ${a} ${b}`, `slow ${a}->${b} 7ms`, `slow ${a} 3ms for 20ms`, `heal ${a}`, 'heal'],
      [`crash ${a} after ${message}`, `drop next ${message}`, `delay next ${message} 5ms`, `skew ${a} +9ms`],
      ['undo', 'undo', 'undo 2', 'back', 'break 1', 'fix', `seed=${integer(2, 9)}`],
      ['why', a, 'status', 'check quick', 'messages'],
    ]
    type(choose(choose(kinds.filter((lines) => lines.length > 0))))
  }
  return typed
}
