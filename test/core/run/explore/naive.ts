/**
 * A slow but obviously correct explorer that stores states as objects, keyed by their full text. It is the
 * test oracle and the benchmark baseline for the packed explorer.
 */
import { canonicalText } from '../../../../src/core/base/canonical.ts'
import { rootsOf } from '../../../../src/core/run/explore/roots.ts'
import { fairTrap, type Graph } from '../../../../src/core/run/explore/weakFairness.ts'
import { apply, begin } from '../../../../src/core/world/apply.ts'
import { type Budgets, budgetsOf, FAULT_FREE } from '../../../../src/core/world/budgets.ts'
import type { Choice } from '../../../../src/core/world/choice.ts'
import { choices, messagesInFlight } from '../../../../src/core/world/choices.ts'
import type { Model } from '../../../../src/core/world/model.ts'
import type { AnyProperty, Obligation } from '../../../../src/core/world/property.ts'
import { NOTHING_SPENT, type World } from '../../../../src/core/world/world.ts'
import { faultFreeChoices, isCut, worldText } from './unpackedStates.ts'

export interface NaiveExploration {
  readonly distinct: number
  readonly generated: number
  readonly depth: number
  /** False if the search stopped at its limit, in which case the counts are too low. */
  readonly complete: boolean
  /** The first shortest counterexample for each violated invariant. */
  readonly broken: ReadonlyMap<string, { readonly why: string; readonly trace: readonly Choice[] }>
}

export function exploreNaively(
  model: Model,
  partial: Partial<Budgets> = {},
  from?: World,
  maxStates = Number.POSITIVE_INFINITY,
  onState?: (state: World, trace: readonly Choice[]) => void,
): NaiveExploration {
  const budgets = budgetsOf(model, partial)
  const textOf = (state: World) => worldText(state, model.options.wire === 'fifo', budgets.ticks > 0)
  const { roots } = rootsOf(model, from ?? begin(model).world, budgets)
  const traces = new Map<string, readonly Choice[]>()
  const broken = new Map<string, { why: string; trace: readonly Choice[] }>()
  const first = roots.map(({ world, trace }) => {
    const root = normalize({ ...world, spent: NOTHING_SPENT }, budgets)
    traces.set(textOf(root), trace)
    judge(model, root, trace, broken)
    onState?.(root, trace)
    return root
  })
  let generated = roots.length
  let depth = 1
  for (let level = first; level.length > 0;) {
    const next: World[] = []
    for (const state of level) {
      if (traces.size > maxStates) return { distinct: traces.size, generated, depth, complete: false, broken }
      const prefix = traces.get(textOf(state))!
      for (const choice of choices(model, state, budgets)) {
        const after = normalize(stateAfter(model, state, choice), budgets)
        generated++
        const text = textOf(after)
        if (traces.has(text)) continue
        const trace = [...prefix, choice]
        traces.set(text, trace)
        judge(model, after, trace, broken)
        onState?.(after, trace)
        next.push(after)
      }
    }
    if (next.length > 0) depth++
    level = next
  }
  return { distinct: traces.size, generated, depth, complete: true, broken }
}

/**
 * Normalizes a state as the packed explorer does. Unlimited budgets are not counted, so that retries form a
 * cycle, and the messages known to Byzantine nodes are dropped once no lies are left.
 */
function normalize(state: World, budgets: Budgets): World {
  const { timeouts, drops } = state.spent
  const counted = (n: number, limit: number) => (Number.isFinite(limit) ? n : 0)
  const spent = {
    ...state.spent,
    timeouts: counted(timeouts, budgets.timeouts),
    drops: counted(drops, budgets.drops),
  }
  return {
    ...state,
    spent,
    heard: spent.lies < budgets.lies ? state.heard : [],
  }
}

function judge(
  model: Model,
  state: World,
  trace: readonly Choice[],
  broken: Map<string, { why: string; trace: readonly Choice[] }>,
): void {
  model.properties.forEach((property, i) => {
    if (property.judge.kind !== 'always' || broken.has(property.name)) return
    const why = property.judge.broken(state.folds[i]!, model.cluster)
    if (why !== null) broken.set(property.name, { why, trace })
  })
}

/**
 * Checks the `afterRepair` and `eventually` properties. With `losses: 'every'`, it tries every subset of the
 * messages that can be lost. Returns null if there are more than `maxStates` states. `openIn` replaces the
 * obligations that an `afterRepair` property finds in its fold.
 */
export function judgeNaively(
  model: Model,
  partial: Partial<Budgets>,
  losses: 'none' | 'every',
  maxStates = 20_000,
  openIn?: (property: string, state: World) => readonly Obligation[],
): ReadonlyMap<string, 'held' | 'broken' | 'gaveUp'> | null {
  const budgets = budgetsOf(model, partial)
  const found = new PlainGraph(model, budgets, maxStates)
  for (const { world } of rootsOf(model, begin(model).world, budgets).roots) found.add(world)
  if (!found.close((state) => choices(model, state, budgets))) return null
  const verdicts = new Map<string, 'held' | 'broken' | 'gaveUp'>()
  for (const [p, { name, judge }] of model.properties.entries()) {
    if (judge.kind !== 'afterRepair' && judge.kind !== 'eventually') continue
    const isRepaired = judge.kind === 'afterRepair'
    const limits = isRepaired ? FAULT_FREE : budgets
    const calm = new PlainGraph(model, limits, maxStates)
    for (const state of found.worlds)
      for (const one of losses === 'every' ? withLosses(model, state, isRepaired) : [state])
        calm.add(isRepaired ? { ...stateAfter(model, one, { kind: 'repair' }), spent: NOTHING_SPENT } : one)
    if (
      !calm.close((state) => faultFreeChoices(model, state, limits).filter((choice) => !('crash' in choice)))
    )
      return null
    if (judge.kind === 'eventually') verdicts.set(name, mustMeet(calm, judge, p))
    else
      verdicts.set(
        name,
        canMeet(calm, (state) => openIn?.(name, state) ?? judge.open(state.folds[p]!, model.cluster)),
      )
  }
  return verdicts
}

/** Returns one state per subset of lost messages. Client requests are lost only if a repair follows. */
function withLosses(model: Model, state: World, isRepaired: boolean): World[] {
  let states = [state]
  for (const message of messagesInFlight(state))
    if (isRepaired || model.cluster.names.includes(message.from))
      states = states.flatMap((one) => [one, stateAfter(model, one, { kind: 'drop', parcel: message })])
  return states
}

function stateAfter(model: Model, state: World, choice: Choice): World {
  const applied = apply(model, state, choice)
  if (applied.kind === 'refused') throw new Error(`naive: ${applied.why}`)
  return applied.world
}

/** Checks that no fair run avoids the goal forever. */
function mustMeet(
  graph: PlainGraph,
  judge: Extract<AnyProperty['judge'], { kind: 'eventually' }>,
  property: number,
): 'held' | 'broken' | 'gaveUp' {
  const { model, budgets, worlds } = graph
  const isShort = (at: number) => !judge.met(worlds[at]!.folds[property]!, model.cluster)
  const isWhole = (at: number) => !isCut(model, worlds[at]!, budgets)
  if (fairTrap(graph, (at) => isShort(at) && isWhole(at)) !== null) return 'broken'
  return fairTrap(graph, isShort) === null ? 'held' : 'gaveUp'
}

/** Checks that every obligation of a running node can still be met from every state. */
function canMeet(
  { worlds, edges }: PlainGraph,
  openIn: (state: World) => readonly Obligation[],
): 'held' | 'broken' {
  const owed = worlds.map(openIn)
  for (const what of new Set(owed.flat().map((debt) => debt.what))) {
    const met = owed.map((debts) => !debts.some((debt) => debt.what === what))
    for (let changed = true; changed;) {
      changed = false
      edges.forEach((next, at) => {
        if (met[at] || !next.some(({ to }) => met[to])) return
        met[at] = true
        changed = true
      })
    }
    const isStuck = ({ node, what: other }: Obligation, at: number) =>
      other === what && !met[at] && worlds[at]!.nodes[node]!.up
    if (owed.some((debts, at) => debts.some((debt) => isStuck(debt, at)))) return 'broken'
  }
  return 'held'
}

/** An explicit transition graph over plain states. */
class PlainGraph implements Graph {
  readonly worlds: World[] = []
  readonly edges: { readonly to: number; readonly action: number }[][] = []
  private readonly numbers = new Map<string, number>()
  private readonly actions = new Map<string, number>()

  constructor(
    readonly model: Model,
    readonly budgets: Budgets,
    private readonly maxWorlds: number,
  ) {}

  get size(): number {
    return this.worlds.length
  }

  add(given: World): number {
    const state = normalize(given, this.budgets)
    const text = worldText(state, this.model.options.wire === 'fifo', false)
    const known = this.numbers.get(text)
    if (known !== undefined) return known
    this.numbers.set(text, this.worlds.length)
    return this.worlds.push(state) - 1
  }

  /** Adds all reachable states. Returns false if there are too many. */
  close(next: (state: World) => readonly Choice[]): boolean {
    for (let at = 0; at < this.worlds.length; at++) {
      if (this.worlds.length > this.maxWorlds) return false
      const state = this.worlds[at]!
      this.edges.push(
        next(state).map((choice) => {
          const { picks: _picks, ...event } = choice as Choice & { picks?: unknown }
          const name = canonicalText(event)
          if (!this.actions.has(name)) this.actions.set(name, this.actions.size)
          return { to: this.add(stateAfter(this.model, state, choice)), action: this.actions.get(name)! }
        }),
      )
    }
    return true
  }

  successors(at: number, visit: (to: number, action: number) => void): void {
    for (const { to, action } of this.edges[at]!) visit(to, action)
  }
}
