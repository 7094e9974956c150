/** The cluster that answers run in: the learner's orchestrator, and services that keep their side of the bargain. */
import { type AnyProperty, answer, byHand, type Context, defineNode, defineProtocol, labelBy, labels, type Model, makeModel, type Protocol, property, type ScriptedRun, sagaProperties } from 'splitbrain/checks'

export interface ClusterOptions {
  readonly services?: number
  /** `o`, and all services in the order of their steps, instead of `services`. */
  readonly names?: readonly string[]
  /** Services that refuse their step. */
  readonly refuse?: readonly string[]
  readonly pivot?: number
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
  readonly wire?: 'bag' | 'set'
}

/** What must hold in every world, whatever happens. */
export const SAFETY = ['ReverseOrder', 'EffectOnce', 'Truth', 'NoWayBack'] as const

type Step = 'nothing' | 'done' | 'undone'

/** One step and its compensation, once each, on its disk. Undone before it was done, it is not done any more. */
const service = defineNode<object, { type: 'do' | 'undo'; saga: string }>({
  start(ctx) {
    for (const saga of ctx.disk.keys()) tell(ctx, saga)
    return {}
  },
  on: {
    do(_state, { from, body: { saga } }, ctx) {
      const before = stepOf(ctx, saga)
      const refuses = before === 'undone' || (before === 'nothing' && ctx.config['refuses'] === true)
      if (before === 'nothing' && !refuses) keep(ctx, saga, 'done')
      ctx.send(from, { type: refuses ? 'refused' : 'done', saga })
    },
    undo(_state, { from, body: { saga } }, ctx) {
      const before = stepOf(ctx, saga)
      if (before !== 'undone') keep(ctx, saga, 'undone')
      if (before === 'done') ctx.output({ type: 'undone', saga })
      ctx.send(from, { type: 'undone', saga })
    },
  },
})

function stepOf(ctx: Context, saga: string): Step {
  return ctx.disk.read<Step>(saga) ?? 'nothing'
}

function keep(ctx: Context, saga: string, step: Step): void {
  ctx.disk.write(saga, step)
  ctx.disk.sync()
  tell(ctx, saga)
}

function tell(ctx: Context, saga: string): void {
  ctx.output({ type: 'step', saga, times: stepOf(ctx, saga) === 'done' ? 1 : 0 })
}

type Effects = { readonly [saga: string]: { readonly [node: string]: boolean } }

/** A saga's announcements and responses are accurate when they are made, and remain so. */
const truth: AnyProperty = property<{
  readonly effects: Effects
  readonly ended: { readonly [saga: string]: readonly string[] }
}>({
  name: 'Truth',
  says: 'a saga reported as completed is in effect at every service, and one reported as compensated at none',
  first: { effects: {}, ended: {} },
  see(fold, seen) {
    if (seen.kind === 'output' && seen.body.type === 'step') {
      const saga = String(seen.body['saga'])
      const own = {
        ...(Object.hasOwn(fold.effects, saga) && fold.effects[saga]),
        [seen.node]: seen.body['times'] === 1,
      }
      return { ...fold, effects: { ...fold.effects, [saga]: own } }
    }
    const isEnd =
      (seen.kind === 'output' && seen.body.type === 'saga') ||
      (seen.kind === 'return' && seen.body.type === 'begin_ok')
    if (!isEnd) return fold
    const [saga, outcome] = [String(seen.body['saga']), String(seen.body['outcome'])]
    const before = (Object.hasOwn(fold.ended, saga) && fold.ended[saga]) || []
    return before.includes(outcome)
      ? fold
      : { ...fold, ended: { ...fold.ended, [saga]: [...before, outcome].sort() } }
  },
  judge: {
    kind: 'always',
    broken({ effects, ended }, cluster) {
      const services = cluster.names.filter((name) => cluster.roleOf[name] === 'service')
      for (const [saga, outcomes] of Object.entries(ended)) {
        if (outcomes.length > 1) return `${saga} was reported as ${outcomes.join(' and ')}`
        const wanted = outcomes[0] === 'completed'
        const odd = services.find(
          (name) => ((Object.hasOwn(effects, saga) && effects[saga]![name]) || false) !== wanted,
        )
        if (odd !== undefined)
          return `${saga} was reported as ${outcomes[0]}, but its step at ${odd} is ${wanted ? 'not ' : ''}in effect`
      }
      return null
    },
  },
})

/** From the pivot on nothing is undone: neither it, nor what was done before it. */
const noWayBack: AnyProperty = property<{
  readonly pivoted: readonly string[]
  readonly undone: string | null
}>({
  name: 'NoWayBack',
  says: 'once the pivot is in effect, no step of its saga is compensated',
  first: { pivoted: [], undone: null },
  see(fold, seen, cluster) {
    if (seen.kind !== 'output' || fold.undone !== null) return fold
    const saga = String(seen.body['saga'])
    if (seen.body.type === 'undone' && fold.pivoted.includes(saga))
      return { ...fold, undone: `${saga} at ${seen.node}` }
    const isPivot =
      seen.body.type === 'step' && seen.body['times'] === 1 && seen.node === cluster.names[PIVOT + 1]
    return isPivot && !fold.pivoted.includes(saga)
      ? { ...fold, pivoted: [...fold.pivoted, saga].sort() }
      : fold
  },
  judge: {
    kind: 'always',
    broken: ({ undone }) =>
      undone === null ? null : `${undone} was undone after the pivot had taken effect`,
  },
})

/** Where there is a pivot, it is the second step. */
export const PIVOT = 1

/** The answer's orchestrator, and our services. */
export function protocol(): Protocol {
  const nodes = answer('orchestrator')
  return defineProtocol({
    name: 'saga',
    says: 'a saga whose steps all take effect or are all compensated',
    cluster: ['o', 's1', 's2', 's3'],
    roles: () => ({ orchestrator: nodes.orchestrator, service }),
    params: {
      refuse: { default: [], says: 'services that refuse their step' },
      pivot: { default: 99, says: 'which step is the pivot, from 0; 99 for none' },
    },
    assign: (names, { refuse, pivot = 99 }) =>
      Object.fromEntries(
        names.map((name, i) => [
          name,
          i === 0
            ? { role: 'orchestrator', peers: names.slice(1), config: { pivot } }
            : {
                role: 'service',
                peers: ['o'],
                config: { refuses: (refuse as readonly string[]).includes(name) },
              },
        ]),
      ),
    requests: { begin: { to: 'orchestrator', fields: { saga: 't' }, says: 'begins a saga' } },
label: labelBy({ step: ({ times }) => (times === 1 ? 'step done' : '') }, labels.saga),
    view: (state, role) => (role === 'service' ? {} : (state as never)),
    properties: [...sagaProperties(), truth, noWayBack],
  })
}

/** For scenarios: every step can be undone, or the second is the pivot. */
export function protocols(): readonly Protocol[] {
  const whole = protocol()
  const { refuse, pivot } = whole.params!
  return [
    { ...whole, params: { refuse: refuse! }, properties: whole.properties.filter((p) => p !== noWayBack) },
    { ...whole, name: 'saga-with-pivot', params: { refuse: refuse!, pivot: { ...pivot!, default: PIVOT } } },
  ]
}

/** `o` and its services `s1`, `s2`, ... Keeps track of the named properties; by default of those for safety. */
export function cluster({
  services = 3,
  names = ['o', ...Array.from({ length: services }, (_, i) => `s${i + 1}`)],
  refuse = [],
  pivot = 99,
  properties = SAFETY,
  delayMs = [1, 1],
  wire = 'bag',
}: ClusterOptions = {}): Model {
  const whole = protocol()
  const wanted = properties.filter((name) => name !== 'NoWayBack' || pivot === PIVOT)
  const chosen = wanted.map((name) => whole.properties.find((p) => p.name === name)!)
  const params = { refuse, pivot }
  return makeModel(whole, { names, params, properties: chosen, options: { delayMs, wire } })
}

/** The client has asked for the saga `t`, and the orchestrator has just heard of it. */
export function begun(options: ClusterOptions = {}): ScriptedRun {
  return begin(byHand(cluster(options)), 't')
}

export function begin(run: ScriptedRun, saga: string, client = `client-${saga}`): ScriptedRun {
  return run.request('o', { type: 'begin', saga }, client).deliver({ to: 'o', type: 'begin', saga })
}

/** A saga as sentences name it. */
const nameOf = (saga: string) => (/^\w+$/.test(saga) ? saga : `the saga "${saga}"`)

/** Which services have the step of a saga in effect now, by their disks. */
export function inEffect(run: ScriptedRun, saga = 't'): readonly string[] {
  return run.model.cluster.names.filter(
    (name) => run.world.nodes[name]!.disk.current.keys[saga] === 'done' && name !== 'o',
  )
}

/** Explains a bad outcome. Returns null if the saga took effect everywhere or nowhere, as announced. */
function problemOf(run: ScriptedRun, saga: string, outcome?: string): readonly [string, string?] | null {
  const services = run.model.cluster.names.filter((name) => name !== 'o')
  const now = inEffect(run, saga)
  if (now.length !== 0 && now.length !== services.length)
    return [
      `${nameOf(saga)} is in effect at ${now.join(' and ')} but not at the others, and it makes no further progress`,
      'a customer would pay for half a trip',
    ]
  const said = run.outputs.find(
    (o) => o.node === 'o' && o.body.type === 'saga' && o.body['saga'] === saga,
  )?.body
  if (said === undefined) return [`the outcome of ${nameOf(saga)} was never output; ${run.outputWords('o')}`]
  if (outcome === undefined || said['outcome'] === outcome) return null
  return [`${nameOf(saga)} ended as ${String(said['outcome'])} instead of ${outcome}`]
}

export function expectEnded(run: ScriptedRun, saga: string, outcome?: 'completed' | 'compensated'): void {
  const problem = problemOf(run, saga, outcome)
  if (problem !== null) run.fail(...problem)
}

/** The saga ends within 20 seconds. If it does not, the story has only the first two of them. */
export function expectEnds(run: ScriptedRun, saga: string, outcome?: 'completed' | 'compensated'): void {
  if (problemOf(run.branch().wait(20_000), saga, outcome) !== null) expectEnded(run.wait(2000), saga, outcome)
}
