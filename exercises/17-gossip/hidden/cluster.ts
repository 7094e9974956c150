/** The cluster that answers run in: sites whose rows are read after every event, and announced. */
import { answer, byHand, type Context, defineProtocol, formatValue, gossipProperties, labelBy, type Message, type Model, makeModel, type Protocol, type ScriptedRun, type TaskRule, unrecorded } from 'splitbrain/checks'
import type { Blame } from '../../shared/drivenCluster.ts'
import { missedChange } from './missedChange.ts'
import { rules } from './specification.ts'

type Node = ReturnType<typeof answer>[string]
type Handler = (state: unknown, ...rest: unknown[]) => unknown

/** The keys that the checks use, and whose values are announced. */
const KEYS = ['x', 'y']

/** The value that a read of the key would return now. */
function valueAt(node: Node, key: string, state: unknown, ctx: Context): string | null {
  let value: string | null = null
  const said = new Proxy(ctx, {
    get(target, name) {
      if (name === 'reply')
        return (_to: unknown, body: Message['body']) => {
          if (typeof body['value'] === 'string') value = body['value']
        }
      const part: unknown = Reflect.get(target, name, target)
      return typeof part === 'function' ? part.bind(target) : part
    },
  })
  const asked = { from: 'nobody', op: { client: 'nobody', n: 0 }, body: { type: 'get', key } }
  unrecorded(() => (node.on['get'] as Handler | undefined)?.(state, asked, said))
  return value
}

function rowsOf(node: Node, state: unknown, ctx: Context): readonly string[] {
  return KEYS.flatMap((key) => {
    const value = valueAt(node, key, state, ctx)
    return value === null ? [] : `${key}=${value}`
  })
}

const show = (rows: readonly string[], ctx: Context) => ctx.output({ type: 'holds', value: rows, heard: [] })

function watched(node: Node): Node {
  const on = Object.fromEntries(
    Object.entries(node.on).map(([type, handler]) => [
      type,
      (state: unknown, message: Message, ctx: Context) => {
        if (type === 'get') return (handler as Handler)(state, message, ctx)
        const before = rowsOf(node, state, ctx)
        const result = (handler as Handler)(state, message, ctx)
        const rows = rowsOf(node, state, ctx)
        if (rows.join() !== before.join()) show(rows, ctx)
        return result
      },
    ]),
  )
  return {
    ...node,
    on,
    start(ctx: Context) {
      const state = node.start(ctx)
      show(rowsOf(node, state, ctx), ctx)
      return state
    },
  }
}

/** A row whose value is the empty text ends with `=`, which looks like a mistake. */
const rowText = (row: string) => (row.endsWith('=') ? `${row}""` : row)

/** Sites that are all the answer's. */
export function protocol(): Protocol {
  const node = answer('site').site
  return defineProtocol({
    name: 'gossip',
    says: 'a leaderless key-value store that converges through gossip',
    cluster: ['a', 'b'],
    roles: () => ({ site: watched(node) }),
    requests: {
      put: { to: 'site', fields: { key: 'x', value: 'A' }, says: 'writes the value' },
      delete: { to: 'site', fields: { key: 'x' }, says: 'deletes the key' },
      get: { to: 'site', fields: { key: 'x' }, says: 'reads the value' },
    },
label: labelBy({
get: ({ key }) => ['get', formatValue(key)],
delete: ({ key }) => ['delete', formatValue(key)],
holds: ({ value }) => `holds ${(value as readonly string[]).map(rowText).join(' ') || 'nothing'}`,
}),
    view: (state) => state as never,
    properties: gossipProperties(),
  })
}

export interface ClusterOptions {
  readonly names?: readonly string[]
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

/** Sites `a` and `b`, or those named. Keeps track of the named properties; by default of what comes back. */
export function cluster({
  names = ['a', 'b'],
  properties = ['NoResurrection'],
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  const chosen = properties.map((name) => whole.properties.find((one) => one.name === name)!)
  return makeModel(whole, { names, properties: chosen, options: { delayMs } })
}

export const start = (options: ClusterOptions = {}) => byHand(cluster(options))

/** ann puts a value, or deletes the key where it is null, and the site hears of it. */
export function write(run: ScriptedRun, to: string, value: string | null, key = 'x'): ScriptedRun {
  const body = value === null ? { type: 'delete', key } : { type: 'put', key, value }
  return run.request(to, body, 'ann').deliver({ to, type: body.type })
}

/** The run in which ann asks `at` for the key, and the answer. Undefined if there is no answer with a value. */
function get(run: ScriptedRun, at: string, key: string): { asked: ScriptedRun; value: string | null | undefined } {
  const asked = run.branch().request(at, { type: 'get', key }, 'ann').deliver({ to: at, type: 'get' })
  const { sent } = asked.moments.at(-1)!
  const answer = sent.find(({ from, body }) => from === at && body.type === 'get_ok')
  if (answer !== undefined) asked.deliver({ from: at, type: 'get_ok' })
  return { asked, value: answer?.body['value'] as string | null | undefined }
}

export const toldAt = (run: ScriptedRun, at: string, key = 'x') => get(run, at, key).value ?? null

/** Fails the check unless ann is told this value when she asks `at` now. The run goes on as if nobody had asked. */
export function expectValue(
  run: ScriptedRun,
  at: string,
  value: string | null,
  why: string | TaskRule,
  key = 'x',
  { step, namedStep }: Blame = {},
): void {
  const { asked, value: told } = get(run, at, key)
  if (told === undefined)
    return asked.fail(`${at} did not reply to the get of ${words(key)} with get_ok and a value`, rules.reply)
  if (told === value) return
  const wanted = value === null ? `${words(key)} should not be there` : `it should be ${words(value)}`
  asked.fail(`${at} returned ${words(told)} for ${words(key)}; ${wanted}`, why, step, namedStep)
}

const PART_MS = 100

/**
 * Lets the sites gossip until this is so, for at most `ms`. If it never is, the run ends when each of `sites` has been told
 * something `times` times: a longer story would show nothing else.
 */
export function gossipUntil(
  run: ScriptedRun,
  isSo: (later: ScriptedRun) => boolean,
  { sites = ['a', 'b'], times = 1, ms = 2000 } = {},
): ScriptedRun {
  let short: ScriptedRun | null = null
  for (let passed = 0; passed <= ms; passed += PART_MS) {
    const later = passed === 0 ? run.branch() : run.branch().wait(passed)
    if (isSo(later)) return later
    if (short === null && sites.every((site) => timesTold(later, site, run.moments.length) >= times))
      short = later
  }
  return short ?? run.branch().wait(ms)
}

/** Lets the sites gossip until each of them has been told something so many times. */
export function meet(run: ScriptedRun, times = 1, sites = ['a', 'b']): ScriptedRun {
  return gossipUntil(
    run,
    (later) => sites.every((site) => timesTold(later, site, run.moments.length) >= times),
    { sites, times, ms: 1100 * (times + 1) },
  )
}

/** The run in which `at` has heard of the value. Fails the check if that takes longer than `ms`. */
export function expectNews(
  run: ScriptedRun,
  at: string,
  value: string | null,
  why: string | TaskRule,
  { key = 'x', ms = 2000 } = {},
): ScriptedRun {
  const later = gossipUntil(run, (one) => toldAt(one, at, key) === value, { sites: [at], ms })
  expectValue(later, at, value, why, key, missedChange(later, key, [at]))
  return later
}

function timesTold(run: ScriptedRun, site: string, since: number): number {
  return run.moments
    .slice(since)
    .filter(
      ({ choice }) =>
        choice.kind === 'deliver' && choice.parcel.to === site && choice.parcel.body.type === 'tell',
    ).length
}

/** `x`, and `""` or `"null"` where a reader could take the text for nothing. */
function words(text: string | null): string {
  if (text === null) return 'not there'
  return text === '' || text === 'null' ? `"${text}"` : text
}
