/** The cost of a verb at the prompt, beside typing the scenario commands that it stands for. */
import { newSession } from '../../cli/course/kernels/newSession.ts'
import { answerLine } from '../../src/core/scenario/prompt/answerLine.ts'
import type { Session } from '../../src/core/scenario/session.ts'
import { type Figures, quantile, timed } from './measure.ts'

const VERB = 'write x 1'
const LONG_FORM = ['request client n1 write key=x value=1', 'run until reply=write_ok']
const PAIRS = 9
/** One line is too quick for the CPU clock. */
const LINES_PER_SAMPLE = 200

export const promptRows: { readonly [name: string]: () => Figures } = {
  'prompt: a verb beside its long form'() {
    const elected = newSession()
    for (const line of ['cluster raft-kv n1 n2 n3 n4 n5', 'run 500ms']) elected.execute(line)
    const answerVerb = (session: Session) => answerLine(session, VERB)
    const executeLongForm = (session: Session) => LONG_FORM.map((command) => answerLine(session, command))
    const executeSilently = (session: Session) => LONG_FORM.map((command) => session.execute(command))
    const measurePair = () => ({
      silent: msPerLine(elected, executeSilently),
      long: msPerLine(elected, executeLongForm),
      verb: msPerLine(elected, answerVerb),
    })
    // The first pair warms up the compiler.
    const pairs = Array.from({ length: PAIRS + 1 }, measurePair).slice(1)
    const median = (figure: (pair: (typeof pairs)[number]) => number) => quantile(pairs.map(figure), 0.5)
    return {
      'the long form on five Raft servers, CPU ms': median(({ long }) => long),
      [`${VERB}, CPU ms`]: median(({ verb }) => verb),
      'times the long form [<= 2]': median(({ verb, long }) => verb / long),
      'times the long form in a file': median(({ verb, silent }) => verb / silent),
    }
  },
}

/** Each line gets its own copy of the session, so that all of them start from the same state. */
function msPerLine(start: Session, enterLine: (session: Session) => unknown): number {
  const copies = Array.from({ length: LINES_PER_SAMPLE }, () => start.copy())
  return (1000 * timed(() => copies.forEach(enterLine)).seconds) / LINES_PER_SAMPLE
}
