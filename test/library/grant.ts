/** A server that must grant at most once, as a base for tests of the library's safeguards. */
import {
  type Context,
  defineNode,
  defineProtocol,
  type Message,
  type Model,
  type ModelInput,
  makeModel,
  property,
} from '../../src/index.ts'

export const once = property<number>({
  name: 'Once',
  first: 0,
  see: (n, seen) => (seen.kind === 'output' ? n + 1 : n),
  judge: { kind: 'always', broken: (n) => (n > 1 ? 'granted twice' : null) },
})

export const ask = { to: 'server', body: { type: 'take' } }

type Take = (state: { free: boolean }, request: Message<{ type: 'take' }>, ctx: Context) => void

/** Correct unless the server crashes. */
export const grant: Take = (state, request, ctx) => {
  if (state.free) ctx.output({ type: 'granted' })
  state.free = false
  ctx.reply(request, { type: 'done' })
}

export function serverWith(take: Take) {
  return defineNode<{ free: boolean }, { type: 'take' }>({
    start: () => ({ free: true }),
    on: { take },
    timers: { expire() {} },
  })
}

export const protocol = defineProtocol({
  name: 'grant',
  cluster: ['server'],
  roles: () => ({ server: serverWith(grant) }),
  properties: [once],
})

export function modelWith(
  take: Take = grant,
  input: ModelInput = { clients: { ann: [ask], bob: [ask] } },
): Model {
  return makeModel({ ...protocol, roles: () => ({ server: serverWith(take) }) }, input)
}

/** Returns a model whose handler first runs `extra`. */
export function modelThat(extra: (ctx: Context) => unknown): Model {
  return modelWith((state, request, ctx) => {
    extra(ctx)
    grant(state, request, ctx)
  })
}
