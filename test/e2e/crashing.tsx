/**
 * A program whose screen throws on a key press: the debugger, on a trace with a step that can't be inspected.
 */

import { newSession } from '../../cli/course/kernels/newSession.ts'
import { sessionWalk, type Walk } from '../../cli/course/walk.ts'
import { runProgram } from '../../cli/program.ts'
import { showTrace } from '../../cli/screens/ui.tsx'

const session = newSession()
for (const line of ['cluster two-phase-commit tm rm1 rm2', 'request client tm begin tx=t1', 'deliver begin'])
  session.execute(line)
const whole = sessionWalk(session)!
const walk: Walk = {
  picture: whole.picture,
  nodes: whole.nodes,
  steps: whole.steps,
  sightAt(at) {
    if (at === 0) throw new Error('nobody can look there')
    return whole.sightAt(at)
  },
  saysAt: (at) => whole.saysAt(at),
  token: (at) => whole.token(at),
  nextAt: (at) => whole.nextAt(at),
  take: (at, choice) => whole.take(at, choice),
  text: () => whole.text(),
}
const told = { where: ['Splitbrain'], walk, stopped: null, changed: null, close: async () => {} }
const code = await runProgram(
  {
    version: '0',
    commands: {
      start: async () => ({
        usage: 'start',
        says: 'crash',
        run: () => showTrace(told, { ascii: false, workspace: undefined }),
      }),
    },
    io: () => ({}) as never,
    debug: false,
    out: (text) => process.stdout.write(text),
    err: (text) => process.stderr.write(text),
  },
  [],
)
process.exit(code)
