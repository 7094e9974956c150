/** Loads a small design. That locks the process down, so a test file that imports this must be isolated. */
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { loadInSandbox } from '../../../src/host/protocolLoader/addCourseProtocols.ts'
import { compileOwnFile } from '../../../src/host/protocolLoader/compileOwnFile.ts'

/** Returns the result of a command on a design whose node handles two requests. */
export async function runDesign({
  top = '',
  inRoles = '',
  start = '',
  handler = '',
  tick = "ctx.arm('tick', 10)",
  holds = 'true',
  fields = '',
  before = [],
  command = 'explore Fine',
}) {
  const text = `${top}
    export default defineProtocol({
      name: 'own', ${fields}
      roles: () => {
        ${inRoles}
        const db = defineNode({
          start(ctx) { ${start}; return { calls: 0, result: null, bids: new Set([1, 2, 3]), votes: { b: 1, a: 1 } } },
          on: { go(state, { body }, ctx) { state.calls++; ${handler} }, ignore() {} },
          timers: { tick(state, ctx) { ${tick} } },
        })
        return { db, idle: defineNode({ timers: {} }) }
      },
      requests: { go: { to: 'db', fields: { n: 1 } } },
      invariants: { Fine: ({ db }) => db.calls >= 0 && (${holds}) },
    })`
  const { protocols } = loadInSandbox(await compileOwnFile({ path: 'own.md', text }))
  const session = new Session({ ...SESSION_INPUT, protocols: [protocols[0].protocol] })
  for (const line of ['cluster own', 'request ann db go', 'request bob db go', ...before])
    session.execute(line)
  return session.execute(command)
}
