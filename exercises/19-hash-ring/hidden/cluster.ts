/** The ring that answers are, what must hold of it, and a plain ring to compare it with. */
import { type AnyProperty, answer, type Body, byHand, defineProtocol, formatValue, type Json, labelBy, makeModel, type Protocol, property, type ScriptedRun, type TaskRule } from 'splitbrain/checks'

/** By node, its points. */
export type Points = { readonly [node: string]: readonly number[] }

export function protocol(): Protocol {
  const nodes = answer('ring')
  return defineProtocol({
    name: 'hash-ring',
    says: 'a hash ring that clients query',
    cluster: ['ring'],
    roles: () => nodes,
    assign: (names) =>
      Object.fromEntries(names.map((name) => [name, { role: 'ring', peers: [], config: {} }])),
    requests: {
      add: { to: 'ring', fields: { node: 'a', points: [100] }, says: 'adds a node' },
      remove: { to: 'ring', fields: { node: 'a' }, says: 'removes a node' },
      locate: { to: 'ring', fields: { place: 50, copies: 1 }, says: 'looks up the nodes for a place' },
    },
label: labelBy({
add: ({ node, points }) => ['add', `${node}`, `at positions ${formatValue(points)}`],
remove: ({ node }) => ['remove', `${node}`],
locate: ({ place, copies }) => ['locate', `position ${place}, ${copies} copies`],
locate_ok: ({ nodes }) => ['returns', formatValue(nodes)],
}),
    properties: [kept],
  })
}

/** A request without an answer. `sure` says of a locate which nodes must be found, and which must not. */
interface Open {
  readonly type: string
  readonly node: string
  readonly isThere: boolean
  readonly copies: number
  /** Whether no other change of the same node was open meanwhile. */
  readonly alone: boolean
  readonly sure: { readonly [node: string]: boolean }
}

type Fold = {
  readonly open: { readonly [op: string]: { readonly [field in keyof Open]: Open[field] } }
  /** By what clients were told; a node that is being changed is in doubt, and not here. */
  readonly sure: { readonly [node: string]: boolean }
  readonly wrong: string | null
}

const kept: AnyProperty = property<Fold>({
  name: 'Kept',
  says: 'Kept: an acknowledged change stays in effect, even after a crash',
  first: { open: {}, sure: {}, wrong: null },
  see(fold, seen) {
    if (seen.kind === 'invoke') return asked(fold, opOf(seen.op), seen.body)
    if (seen.kind !== 'return') return fold
    const { [opOf(seen.op)]: own, ...open } = fold.open
    if (own === undefined) return fold
    if (own.type !== 'locate')
      return { ...fold, open, sure: own.alone ? { ...fold.sure, [own.node]: own.isThere } : fold.sure }
    return { ...fold, open, wrong: fold.wrong ?? mistakeIn(own, seen.body['nodes']) }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

function asked(fold: Fold, op: string, body: Body): Fold {
  const node = String(body['node'] ?? '')
  const isThere = body.type === 'add' && (body['points'] as readonly number[]).length > 0
  const own = { type: body.type, node, isThere, copies: Number(body['copies'] ?? 0), alone: true }
  if (body.type === 'locate') return { ...fold, open: { ...fold.open, [op]: { ...own, sure: fold.sure } } }
  const without = (sure: Open['sure']) =>
    Object.fromEntries(Object.entries(sure).filter(([name]) => name !== node))
  const open = Object.entries(fold.open).map(([id, other]) => [
    id,
    { ...other, sure: without(other.sure), alone: other.alone && other.node !== node },
  ])
  const alone = Object.values(fold.open).every((other) => other.node !== node)
  return {
    ...fold,
    sure: without(fold.sure),
    open: { ...Object.fromEntries(open), [op]: { ...own, alone, sure: {} } },
  }
}

function mistakeIn({ sure, copies }: Open, nodes: unknown): string | null {
  if (!Array.isArray(nodes)) return 'locate_ok has no list of nodes'
  for (const [name, isThere] of Object.entries(sure)) {
    const isFound = nodes.includes(name)
    if (isFound && !isThere) return `the removal of ${name} was acknowledged, but a lookup returned it`
    if (!isFound && isThere && nodes.length < copies)
      return `the addition of ${name} was acknowledged, but a lookup did not return it`
  }
  return null
}

function opOf(op: { readonly client: string; readonly n: number }): string {
  return `${op.client} ${op.n}`
}

/** A ring that has been told of these nodes, in this order. */
export function begun(points: Points = {}): ScriptedRun {
  const run = byHand(makeModel(protocol(), { properties: [] }))
  for (const [node, own] of Object.entries(points)) add(run, node, own)
  return run
}

/** The ring's response to ann, or undefined if there is none. */
function ask(
  run: ScriptedRun,
  body: { readonly type: string; readonly [field: string]: Json },
): Body | undefined {
  run.request('ring', body, 'ann').deliver({ to: 'ring', type: body.type })
  const answer = run.moments.at(-1)!.sent.find(({ to }) => to === 'ann')?.body
  return answer?.type === `${body.type}_ok` ? answer : undefined
}

export function add(run: ScriptedRun, node: string, points: readonly number[]): ScriptedRun {
  if (ask(run, { type: 'add', node, points: [...points] }) === undefined)
    run.fail(`the ring did not reply add_ok to the request to add ${node}`)
  return run.deliver({ type: 'add_ok' })
}

export function remove(run: ScriptedRun, node: string): ScriptedRun {
  if (ask(run, { type: 'remove', node }) === undefined)
    run.fail(`the ring did not reply remove_ok to the request to remove ${node}`)
  return run.deliver({ type: 'remove_ok' })
}

/**
 * Expects these nodes for a place; as many copies are asked for unless it is said how many. The run goes on as if nobody
 * had asked.
 */
export function expectNodes(
  run: ScriptedRun,
  place: number,
  nodes: readonly string[],
  copies: number = Math.max(1, nodes.length),
  rule?: TaskRule,
): void {
  const later = run.branch()
  const answer = ask(later, { type: 'locate', place, copies })
  const asked = `place ${place} and ${copies} ${copies === 1 ? 'copy' : 'copies'}`
  if (answer === undefined) return later.fail(`the ring did not reply locate_ok to the lookup of ${asked}`)
  const told = answer['nodes']
  if (!Array.isArray(told))
    return later.fail(`for ${asked} the ring sent a locate_ok without a list of nodes`)
  const words = (list: readonly unknown[]) => list.join(', ') || 'nobody'
  if (words(told) === words(nodes) && told.length === nodes.length) return
  later.deliver({ type: 'locate_ok' })
  later.fail(`for ${asked} the ring returned ${words(told)} instead of ${words(nodes)}`, rule)
}

/** Expects what a plain ring says. If the answer is wrong, the story has only the nodes that it takes. */
export function expectPlainRing(run: ScriptedRun, points: Points, place: number, copies: number): void {
  const isRight = (one: ScriptedRun, own: Points) => {
    const answer = ask(one.branch(), { type: 'locate', place, copies })
    return String(answer?.['nodes']) === String(plainRing(own, place, copies))
  }
  if (isRight(run, points)) return
  let few = points
  for (const node of Object.keys(points)) {
    const { [node]: _, ...others } = few
    if (!isRight(begun(others), others)) few = others
  }
  const short = begun(few)
  const [story, own] = isRight(short, few) ? [run, points] : [short, few]
  expectNodes(story, place, plainRing(own, place, copies), copies)
}

/** Who takes a place: every point by its distance clockwise. */
function plainRing(points: Points, place: number, copies: number): readonly string[] {
  const far = (at: number) => (at - place + 2 ** 32) % 2 ** 32
  const all = Object.entries(points).flatMap(([node, own]) => own.map((at) => ({ node, far: far(at) })))
  all.sort((a, b) => a.far - b.far || (a.node < b.node ? -1 : 1))
  return [...new Set(all.map(({ node }) => node))].slice(0, copies)
}

/** A client that adds a node, asks, takes it away, and asks again. */
export function oneAfterTheOther(): ScriptedRun {
  const bodies = [
    { type: 'add', node: 'a', points: [100] },
    { type: 'locate', place: 50, copies: 2 },
    { type: 'remove', node: 'a' },
    { type: 'locate', place: 50, copies: 2 },
  ]
  return byHand(makeModel(protocol(), { clients: { ann: bodies.map((body) => ({ to: 'ring', body })) } }))
}
