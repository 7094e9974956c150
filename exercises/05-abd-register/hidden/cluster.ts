/** The cluster that answers run in: servers of the learner, and clients whose answers are announced. */
import { answer, byHand, type Context, defineProtocol, type Json, labelBy, labels, linearizableRegister, type Message, type Model, makeModel, type Protocol, type ScriptedRun } from 'splitbrain/checks'
import { rules } from './rules.ts'

export interface ClusterOptions {
  readonly servers?: number
  readonly clients?: Model['clients']
  readonly delayMs?: readonly [number, number]
}

type Node = ReturnType<typeof answer>[string]
type Handler = (state: unknown, message: Message, ctx: Context) => unknown

/** A server that announces when it answers a client, so that runs in which nothing was answered do not count. */
function announced(node: Node): Node {
  const lent = (ctx: Context) =>
    new Proxy(ctx, {
      get(target, name) {
        if (name !== 'reply') return Reflect.get(target, name, target)
        return (...[request, body]: Parameters<Context['reply']>) => {
          target.output({ type: 'answered', with: body.type })
          target.reply(request, body)
        }
      },
    })
  const on = Object.entries(node.on).map(([type, handler]) => [
    type,
    (state: unknown, message: Message, ctx: Context) => (handler as Handler)(state, message, lent(ctx)),
  ])
  return { ...node, on: Object.fromEntries(on) }
}

/** A value as sentences name it. */
function nameOf(value: Json | undefined): string {
  if (value === '') return 'an empty string'
  return value === null || value === undefined ? 'nothing' : String(value)
}

/** Servers that are all the answer's. */
export function protocol(): Protocol {
  const server = announced(answer('server').server)
  return defineProtocol({
    name: 'abd-register',
    says: 'a linearizable register on majority quorums',
    cluster: ['s1', 's2', 's3'],
    roles: () => ({ server }),
    requests: {
      put: { to: 'server', fields: { value: 'A' }, says: 'writes the value' },
      get: { to: 'server', fields: {}, says: 'reads the value' },
    },
label: labelBy({ answered: '' }, labels.abd),
    properties: [linearizableRegister],
  })
}

/** `s1`, `s2`, ..., three if nothing else is said. */
export function cluster({ servers = 3, clients = {}, delayMs = [1, 1] }: ClusterOptions = {}): Model {
  const names = Array.from({ length: servers }, (_, i) => `s${i + 1}`)
  return makeModel(protocol(), { names, clients, options: { delayMs } })
}

export const put = (to: string, value: string) => ({ to, body: { type: 'put', value } })
export const get = (to: string) => ({ to, body: { type: 'get' } })

/** A server has just been asked by a client, and its first messages are in flight. */
export function asked(
  run: ScriptedRun,
  to: string,
  body: { type: string; value?: string },
  client = 'ann',
): ScriptedRun {
  return run.request(to, body, client).deliver({ to, from: client, type: body.type })
}

export const begun = (to: string, body: { type: string; value?: string }, options: ClusterOptions = {}) =>
  asked(byHand(cluster(options)), to, body)

/** The value that a server reports when another one queries it. */
export function copyOf(run: ScriptedRun, node: string): { readonly tag: Json; readonly value: Json } {
  const from = node === 's1' ? 's2' : 's1'
  const before = run.sent.length
  run.receive(node, from, { type: 'query', id: `check ${before}` })
  const said = run.sent.slice(before).find((m) => m.from === node && m.body.type === 'queried')
  if (said === undefined) return run.fail(`${node} did not reply to a query`, rules.queried)
  return { tag: said.body['tag'] ?? null, value: said.body['value'] ?? null }
}

/** Tells a server, as another one would, to keep a copy. */
export function keep(run: ScriptedRun, to: string, value: string, count: number, server: string): ScriptedRun {
  const from = to === 's1' ? 's2' : 's1'
  return run.receive(to, from, {
    type: 'record',
    id: `given ${count} ${server}`,
    tag: { count, server },
    value,
  })
}

/** The client was answered with this. */
export function expectAnswer(
  run: ScriptedRun,
  client: string,
  body: { readonly type: string; readonly value?: Json },
  ifSilent = rules.finish,
): void {
  const told = run.sent.filter((m) => m.to === client).map((m) => m.body)
  const fits = told.some(
    (b) => b.type === body.type && (body.value === undefined || b['value'] === body.value),
  )
  if (fits) return
  const words = (b: { readonly type: string; readonly value?: Json }) =>
    b.value === undefined ? b.type : `${b.type} with ${nameOf(b.value)}`
  const wanted = words(body)
  const got = told.length === 0 ? 'nothing' : told.map(words).join(', ')
  run.fail(
    `${client} received ${got} instead of ${wanted}`,
    told.length === 0 ? ifSilent : undefined,
    { to: client },
    run.lastDelivery({ from: client }),
  )
}

/** Fails if the client has a reply. `confirmed` servers, including its own, can have confirmed the request. */
export function expectSilence(run: ScriptedRun, client: string, confirmed: number, why: string): void {
  const told = run.sent.find((m) => m.to === client)
  if (told !== undefined)
    run.fail(
      `${client} received ${told.body.type} with confirmations from at most ${confirmed} of ${run.model.cluster.names.length} servers`,
      why,
      { to: client },
    )
}
