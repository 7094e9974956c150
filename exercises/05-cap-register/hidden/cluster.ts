/** The cluster that answers run in: two servers of the learner, and what they promised their clients. */
import { type AnyProperty, answer, type Body, byHand, type Context, defineProtocol, type HistoryOperation, type Json, labelBy, linearizable, type Message, type Model, makeModel, type Protocol, property, register, type ScriptedRun, valuePart } from 'splitbrain/checks'
import { rules } from './specification.ts'

type Node = ReturnType<typeof answer>[string]
type Handler = (state: unknown, message: Message, ctx: Context) => unknown

/** A client's request and its response. Positions count the events seen so far. */
type Asked = {
  readonly client: string
  readonly n: number
  readonly at: number
  readonly put: string | null
  readonly told: {
    readonly at: number
    readonly type: string
    readonly code: Json
    readonly value: Json
    readonly fresh: Json
  } | null
}

type Seen = { readonly at: number; readonly asked: readonly Asked[] }

/** One event of a client, kept in the order in which all of them were seen. */
function follow(seenSoFar: Seen, seen: Parameters<AnyProperty['see']>[1]): Seen {
  if (seen.kind === 'invoke' && (seen.body.type === 'put' || seen.body.type === 'get')) {
    const put = seen.body.type === 'put' ? String(seen.body['value']) : null
    const asked = { client: seen.op.client, n: seen.op.n, at: seenSoFar.at, put, told: null }
    return { at: seenSoFar.at + 1, asked: [...seenSoFar.asked, asked] }
  }
  if (seen.kind !== 'return') return seenSoFar
  const { body, op } = seen
  const told = {
    at: seenSoFar.at,
    type: body.type,
    code: body['code'] ?? null,
    value: body['value'] ?? null,
    fresh: body['fresh'] ?? null,
  }
  const asked = seenSoFar.asked.map((a) =>
    a.client === op.client && a.n === op.n && a.told === null ? { ...a, told } : a,
  )
  return { at: seenSoFar.at + 1, asked }
}

/** The puts, and the reads that promised to be fresh. */
function promised({ asked }: Seen): readonly HistoryOperation[] {
  return asked.flatMap(({ client, n, at, put, told }): HistoryOperation[] => {
    const common = { process: client, n, invoke: at, key: null, value: put }
    const isOk = told?.type === 'put_ok' || told?.type === 'get_ok'
    if (put === null)
      return told?.type === 'get_ok' && told.fresh === true
        ? [{ ...common, f: 'read', return: told.at, outcome: 'ok', result: told.value }]
        : []
    const write = { ...common, f: 'write', result: null }
    if (isOk) return [{ ...write, return: told.at, outcome: 'ok' }]
    if (told?.type === 'error' && told.code === 11) return [{ ...write, return: told.at, outcome: 'fail' }]
    return [{ ...write, return: null, outcome: 'info' }]
  })
}

/** Every promise is honored. */
const honest: AnyProperty = property<Seen>({
  name: 'Honest',
  says: 'Honest replies: puts and fresh reads are linearizable, and a put that got error 11 is never read',
  first: { at: 0, asked: [] },
  see: follow,
  judge: {
    kind: 'always',
    broken(seen) {
      const verdict = linearizable(promised(seen), register())
      if (verdict.kind === 'broken') return verdict.why
      for (const { client, put, told } of seen.asked) {
        if (put !== null || told?.type !== 'get_ok' || told.value === null) continue
        const writer = seen.asked.find((other) => other.put === told.value)
        if (writer === undefined) return `${client} reads ${nameOf(told.value)}, which nobody has put`
        if (writer.told?.type === 'error' && writer.told.code === 11)
          return `${client} reads ${nameOf(told.value)}, although ${writer.client} got error 11 for that put`
      }
      return null
    },
  },
})

/** A server that announces when it answers, so that runs in which nothing was answered do not count. */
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
  const timers = Object.entries(node.timers ?? {}).map(([name, handler]) => [
    name,
    (state: unknown, ctx: Context, arg: unknown) =>
      (handler as (...args: unknown[]) => unknown)(state, lent(ctx), arg),
  ])
  return {
    start: (ctx: Context) => node.start(lent(ctx)),
    on: Object.fromEntries(on),
    timers: Object.fromEntries(timers),
  }
}

/** A value as sentences name it. */
function nameOf(value: Json | undefined): string {
  if (value === '') return 'an empty string'
  return value === null || value === undefined ? 'nothing' : String(value)
}

export interface ClusterOptions {
  readonly clients?: Model['clients']
  readonly delayMs?: readonly [number, number]
}

/** `n1` and `n2`, both the answer's. */
export function protocol(): Protocol {
  const server = announced(answer('server').server)
  return defineProtocol({
    name: 'cap-register',
    says: 'a register replicated on two servers',
    cluster: ['n1', 'n2'],
    roles: () => ({ server }),
    requests: {
      put: { to: 'server', fields: { value: 'A' }, says: 'writes the value' },
      get: { to: 'server', fields: {}, says: 'reads the value' },
    },
label: labelBy({
answered: '',
get_ok: ({ value, fresh }) => ['returns', valuePart(value), fresh === true && 'fresh'],
error: ({ code }) => ['error:', `code ${code}`],
}),
    properties: [honest],
  })
}

export function cluster({ clients = {}, delayMs = [1, 1] }: ClusterOptions = {}): Model {
  return makeModel(protocol(), { clients, options: { delayMs } })
}

export const put = (to: string, value: string) => ({ to, body: { type: 'put', value } })
export const get = (to: string) => ({ to, body: { type: 'get' } })

/** A client asks, and waits for a second of virtual time. */
export function ask(
  run: ScriptedRun,
  client: string,
  { to, body }: ReturnType<typeof put> | ReturnType<typeof get>,
): ScriptedRun {
  return run.request(to, body, client).wait(1000)
}

export const fresh = (options: ClusterOptions = {}) => byHand(cluster(options))

/** Heals the partition. The messages that were sent during it are lost. */
export function healed(run: ScriptedRun): ScriptedRun {
  return run.drop({ from: 'n1', to: 'n2' }).drop({ from: 'n2', to: 'n1' }).heal()
}

/** The answer that the client has got; fails if it has none, or one that the task does not have. */
export function told(
  run: ScriptedRun,
  client: string,
): { readonly type: string; readonly value: Json; readonly fresh: Json; readonly code: Json } {
  const body = (run.world.clients[client]?.at(-1)?.answer ?? null) as Body | null
  if (body === null)
    return run.fail(
      `${client} has no reply a second after its request`,
      rules.reply,
      undefined,
      run.lastDelivery({ from: client }),
    )
  const fits =
    body.type === 'put_ok' ||
    (body.type === 'get_ok' && typeof body['fresh'] === 'boolean') ||
    (body.type === 'error' && (body['code'] === 0 || body['code'] === 11))
  if (!fits) run.fail(`${client} received ${JSON.stringify(body)}`, rules.format)
  return {
    type: body.type,
    value: body['value'] ?? null,
    fresh: body['fresh'] ?? null,
    code: body['code'] ?? null,
  }
}

/** The client got what it asked for. */
export function expectTold(run: ScriptedRun, client: string, type: string, value?: Json): void {
  const got = told(run, client)
  if (got.type !== type)
    run.fail(
      `${client} received ${got.type}${got.code === null ? '' : ` ${String(got.code)}`}, although there was no partition`,
      got.type === 'error' ? rules.available : rules.format,
      { to: client },
      run.lastDelivery({ from: client }),
    )
  if (value !== undefined && got.value !== value)
    run.fail(
      `${client} read ${nameOf(got.value)} instead of ${nameOf(value)}`,
      value === null ? rules.stale : rules.spread,
    )
}
