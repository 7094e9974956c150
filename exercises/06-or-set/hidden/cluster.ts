/** The cluster that answers run in: replicas whose lists are read after every event, and what each has heard of. */
import { answer, byHand, type Context, defineProtocol, formatValue, labelBy, type Message, type Model, makeModel, type Protocol, replicatedSet, type ScriptedRun, type TaskRule, unrecorded } from 'splitbrain/checks'
import { rules } from './specification.ts'

type Node = ReturnType<typeof answer>[string]
type Handler = (state: unknown, ...rest: unknown[]) => unknown

interface Update {
  readonly id: string
  readonly f: string
  readonly what: string
  readonly seen: readonly string[]
}

/** What must hold in every world, whatever happens. */
export const SAFETY = ['StrongConvergence', 'NoLostUpdate', 'NoResurrection'] as const

/** The updates that a replica has heard of lie on its disk beside what the answer writes, and are kept with it. */
const HEARD = 'what was heard of here'

const heardBy = (ctx: Context) => ctx.disk.read<readonly Update[]>(HEARD) ?? []

function hear(ctx: Context, more: readonly Update[]): void {
  const byId = new Map([...heardBy(ctx), ...more].map((one) => [one.id, one]))
  const heard = [...byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1))
  if (heard.length > heardBy(ctx).length) ctx.disk.write(HEARD, heard)
}

/** The same object with some of its parts replaced; what it does, it does as itself. */
function over<T extends object>(whole: T, parts: Partial<T>): T {
  return new Proxy(whole, {
    get(target, name) {
      if (Object.hasOwn(parts, name)) return parts[name as keyof T]
      const part: unknown = Reflect.get(target, name, target)
      return typeof part === 'function' ? part.bind(target) : part
    },
  })
}

/** The context as the answer sees it. States carry the updates that this replica has seen. */
function lent(ctx: Context): Context {
  const marked = (body: Parameters<Context['broadcast']>[0]) =>
    body.type === 'state' ? { ...body, [HEARD]: heardBy(ctx) as never } : body
  return over(ctx, {
    disk: over(ctx.disk, { keys: () => ctx.disk.keys().filter((key) => key !== HEARD) }),
    send: (to, body) => ctx.send(to, marked(body)),
    broadcast: (body) => ctx.broadcast(marked(body)),
  })
}

/** Asks the answer for its list, as a client would, and announces what it says. */
function show(node: Node, state: unknown, ctx: Context): void {
  let value: readonly string[] = []
  const said = over(ctx, {
    reply: (_to, body) => {
      if (Array.isArray(body['elements'])) value = [...(body['elements'] as readonly string[])].sort()
    },
  })
  unrecorded(() =>
    (node.on['get'] as Handler | undefined)?.(
      state,
      { from: 'nobody', op: { client: 'nobody', n: 0 }, body: { type: 'get' } },
      said,
    ),
  )
  ctx.output({ type: 'holds', value, heard: heardBy(ctx) as never })
}

function watched(node: Node): Node {
  const on = Object.fromEntries(
    Object.entries(node.on).map(([type, handler]) => [
      type,
      (state: unknown, message: Message, ctx: Context) => {
        const { [HEARD]: told = [], ...body } = message.body
        if (type === 'state') hear(ctx, told as unknown as readonly Update[])
        if (type === 'add' || type === 'remove') {
          const id = message.op === null ? message.from : `${message.op.client} ${message.op.n}`
          const seen = heardBy(ctx).map((one) => one.id)
          hear(ctx, [{ id, f: type, what: String(message.body['element']), seen }])
        }
        const result = (handler as Handler)(state, { ...message, body }, lent(ctx))
        if (type !== 'get') show(node, state, ctx)
        return result
      },
    ]),
  )
  const timers = Object.fromEntries(
    Object.entries(node.timers ?? {}).map(([name, handler]) => [
      name,
      (state: unknown, ctx: Context, arg: unknown) => (handler as Handler)(state, lent(ctx), arg),
    ]),
  )
  return {
    start(ctx: Context) {
      const state = node.start(lent(ctx))
      show(node, state, ctx)
      return state
    },
    on,
    timers,
  }
}

export interface ClusterOptions {
  readonly names?: readonly string[]
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

/** An element as sentences name it. */
const nameOf = (element: unknown) => (element === '' ? '(empty)' : String(element))

const listText = (elements: readonly unknown[], between: string) =>
  elements.map(nameOf).sort().join(between) || 'nothing'

/** Without quotes, a list that has lost an element's outer spaces would look like the right one. */
const quotedName = (element: unknown): string =>
  typeof element === 'string' && element !== element.trim() ? JSON.stringify(element) : nameOf(element)

/** Replicas that are all the answer's. */
export function protocol(): Protocol {
  const node = answer('replica').replica
  const list = (value: unknown) => listText(value as readonly string[], ' ')
  return defineProtocol({
    name: 'or-set',
    says: 'a replicated set that accepts updates everywhere and converges',
    cluster: ['a', 'b'],
    roles: () => ({ replica: watched(node) }),
    requests: {
      add: { to: 'replica', fields: { element: 'milk' }, says: 'adds the element' },
      remove: { to: 'replica', fields: { element: 'milk' }, says: 'removes the element' },
      get: { to: 'replica', fields: {}, says: 'reads the list' },
    },
label: labelBy({
add: ({ element }) => ['add', formatValue(element)],
remove: ({ element }) => ['remove', formatValue(element)],
state: ['state'],
get_ok: ({ elements }) => ['returns', formatValue(elements)],
holds: ({ value }) => `holds ${list(value)}`,
}),
    view: (state) => state as never,
    properties: replicatedSet(),
  })
}

/** Replicas `a` and `b`, or those named. Keeps track of the named properties; by default of those for safety. */
export function cluster({
  names = ['a', 'b'],
  properties = SAFETY,
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  const chosen = properties.map((name) => whole.properties.find((p) => p.name === name)!)
  return makeModel(whole, { names, properties: chosen, options: { delayMs } })
}

/** A client asks a replica, and it hears of it. */
export function ask(run: ScriptedRun, to: string, type: string, element = 'milk'): ScriptedRun {
  const client = { a: 'ann', b: 'bob' }[to] ?? 'carl'
  return run.request(to, type === 'get' ? { type } : { type, element }, client).deliver({ to, type })
}

export const start = (options: ClusterOptions = {}) => byHand(cluster(options))

/** Fails the check unless a client that asks `at` now is told exactly these elements. `why` may depend on its list. */
export function expectList(
  run: ScriptedRun,
  at: string,
  elements: readonly string[],
  why: string | TaskRule | ((listed: readonly string[]) => TaskRule),
): void {
  ask(run, at, 'get')
  const answered = run.sent.filter(({ from, body }) => from === at && body.type === 'get_ok').at(-1)
  const told = answered?.body['elements']
  if (!Array.isArray(told))
    run.fail(`${at} did not reply to get with get_ok and a list of elements`, rules.reply)
  if (listText(told, ', ') === listText(elements, ', ')) return
  const [said, right] = [told, elements].map((list) => list.map(quotedName).sort().join(', '))
  const reason = typeof why === 'function' ? why(told as readonly string[]) : why
  run.fail(`${at} lists ${said || 'nothing'}, but should list ${right || 'nothing'}`, reason)
}
