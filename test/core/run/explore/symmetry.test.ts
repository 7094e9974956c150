/** Tests that symmetry reduction gives the verdicts of the plain search, and says when it can't apply. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { randomStream } from '../../../../src/core/base/random.ts'
import { defineNode } from '../../../../src/core/node/node.ts'
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { explore } from '../../../../src/core/run/explore/explore.ts'
import { replay } from '../../../../src/core/run/replay.ts'
import { commands } from '../../../../src/core/scenario/commands/index.ts'
import { goldenText } from '../../../../src/core/scenario/play.ts'
import { Session } from '../../../../src/core/scenario/session.ts'
import { begin } from '../../../../src/core/world/apply.ts'
import { property } from '../../../../src/core/world/property.ts'
import { defineProtocol, makeModel } from '../../../../src/core/world/protocol.ts'

const NAMES = ['n1', 'n2', 'n3']
const QUIRKS = ['none', 'none', 'none', 'own name', 'first peer', 'least name', 'property']

/** Three peers that follow one random table and remember who wrote to them. A quirk lets a name matter. */
function randomPeers(seed: number, quirk: string) {
  const rng = randomStream(seed, 'peers')
  const table = Array.from({ length: 9 }, () => Array.from({ length: 5 }, () => rng.integer(0, 5)))
  const isSorted = rng.chance(0.5)
  const act = (state, event: number, from: string | null, ctx) => {
    const [next, send, write, output, remember] = table[state.s * 3 + event]!
    if (from !== null && remember > 2 && !state.heard.includes(from))
      state.heard = isSorted ? [...state.heard, from].sort() : [...state.heard, from]
    const [oldest] = quirk === 'least name' ? state.heard.toSorted() : isSorted ? [] : state.heard
    const to = quirk === 'first peer' ? ctx.peers[0] : (oldest ?? from)
    if (state.sent < 1 && send > 1) {
      state.sent++
      ctx.send(to ?? ctx.pick(ctx.peers), { type: send > 3 ? 'ping' : 'pong' })
    }
    if (write > 3) ctx.disk.write('last', from)
    if (write > 4) ctx.disk.sync()
    if (output > 3 || (quirk === 'own name' && ctx.self === 'n3' && event > 0)) ctx.output({ type: 'lead' })
    state.s = next % 3
  }
  const node = defineNode({
    start(ctx) {
      if (ctx.boot === 'first') ctx.arm('wake', 1)
      return { s: ctx.disk.read('last') ? 1 : 0, sent: 0, heard: [] }
    },
    on: {
      ping: (state, { from }, ctx) => act(state, 1, from, ctx),
      pong: (state, { from }, ctx) => act(state, 2, from, ctx),
    },
    timers: { wake: (state, ctx) => act(state, 0, null, ctx) },
  })
  const leaders = (name: string, judge) =>
    property({
      name,
      first: {},
      see: (fold, seen) => (seen.kind === 'output' ? { ...fold, [seen.node]: true } : fold),
      judge,
    })
  const atMost = (n: number) => (fold) =>
    Object.keys(fold).length > n || (quirk === 'property' && fold.n3) ? 'too many leaders' : null
  const properties = [
    leaders('One', { kind: 'always', broken: atMost(1) }),
    leaders('TwoAtRest', { kind: 'atRest', broken: atMost(2) }),
    leaders('All', { kind: 'sometimes', shown: (fold) => Object.keys(fold).length === 3 }),
  ]
  const protocol = defineProtocol({ name: 'peers', cluster: NAMES, roles: () => ({ node }), properties })
  const network = rng.choose(['bag', 'set', 'fifo'])
  const fault = rng.choose(['crashes', 'drops', 'partitions', 'pauses', 'processCrashes', 'none'])
  const budgets = { timeouts: 3, ...(fault !== 'none' && { [fault]: 1 }) }
  return { model: makeModel(protocol, { options: { wire: network } }), budgets }
}

test('verdicts and the lengths of counterexamples match the plain search', { tags: 'full' }, () => {
  const seen = { reduced: 0, rejected: 0, broken: 0, held: 0 }
  const law = fc.property(fc.nat(), fc.constantFrom(...QUIRKS), (seed, quirk) => {
    const { model, budgets } = randomPeers(seed, quirk)
    const plain = explore(model, { budgets, maxWorlds: 20_000 })
    fc.pre(plain.verdicts.every(({ kind }) => kind !== 'gaveUp'))
    const reduced = explore(model, { budgets, symmetry: true })
    const outline = ({ verdicts }) =>
      verdicts.map(({ property, kind, trace }) => [property, kind, trace?.length])
    expect(outline(reduced)).toEqual(outline(plain))
    for (const [i, verdict] of reduced.verdicts.entries()) {
      seen[verdict.kind]++
      if (verdict.kind !== 'broken' || verdict.property === 'All') continue
      const { worlds, stopped } = replay(model, begin(model).world, verdict.trace)
      expect(stopped).toBeNull()
      expect(model.properties[i].judge.broken(worlds.at(-1).folds[i])).not.toBeNull()
    }
    if (quirk === 'none') expect(reduced.symmetry).toEqual({ groups: [NAMES], asymmetries: [] })
    if (reduced.symmetry.groups.length === 0) seen.rejected++
    else if (reduced.distinct * 2 < plain.distinct) seen.reduced++
  })
  fc.assert(law, { numRuns: 120 })
  for (const [what, times] of Object.entries(seen)) expect(times, what).toBeGreaterThan(15)
})

describe.each([5, 6])('a group of %i, which is verified with three swaps', (size) => {
  const names = Array.from({ length: size }, (_, i) => `n${i + 1}`)

  /** Each node wakes once. Those in `odd` then end in a different state. */
  function search(odd: string[]) {
    const node = defineNode({
      start(ctx) {
        ctx.arm('wake', 1)
        return { s: 0 }
      },
      on: {},
      timers: {
        wake(state, ctx) {
          state.s = odd.includes(ctx.self) ? 2 : 1
        },
      },
    })
    const judge = { kind: 'always', broken: () => null }
    const properties = [property({ name: 'True', first: 0, see: (fold) => fold, judge })]
    const protocol = defineProtocol({ name: 'sleepers', cluster: names, roles: () => ({ node }), properties })
    return explore(makeModel(protocol, {}), { budgets: { timeouts: Infinity }, symmetry: true })
  }

  test('is reduced to one state for each number of nodes that are awake', () => {
    expect(search([])).toMatchObject({ distinct: size + 1, symmetry: { groups: [names] } })
  })

  test.each(names.slice(1))(
    'is rejected if the nodes from %s on differ, and names the two at the border',
    (name) => {
      const at = names.indexOf(name)
      const { distinct, symmetry } = search(names.slice(at))
      expect([distinct, symmetry.groups]).toEqual([2 ** size, []])
      expect(symmetry.asymmetries[0].match(/n\d/g)).toEqual(expect.arrayContaining([names[at - 1], name]))
    },
  )
})

describe('in a scenario', () => {
  function after(...lines: string[]) {
    const session = new Session({ protocols, alternatives, commands })
    const { view, note, verdicts } = lines.map((line) => session.execute(line)).at(-1)!
    return { text: goldenText([view!]).replace(/\s+/g, ' '), note, verdicts }
  }
  const begun = ['cluster two-phase-commit tm rm1 rm2', 'request client tm begin tx=t1']

  test('two-phase commit with five managers has 314 states instead of 8,832', () => {
    const { text, note } = after(
      'cluster two-phase-lamport tm rm1 rm2 rm3 rm4 rm5',
      'explore AC1 timeouts=any symmetry=yes',
    )
    expect(text).toMatch(/held in all 314 states .* symmetry among rm1 rm2 rm3 rm4 rm5/)
    expect(note).toBeNull()
  })

  test('a crash halfway through a broadcast distinguishes the receivers, so every state is searched', () => {
    const { text, note } = after(...begun, 'explore AC1 crashes=1 timeouts=0 symmetry=yes')
    expect(text).toContain('held in all 198 states')
    expect(text).toContain(
      'no symmetry reduction because a crash of tm while it handles begin distinguishes rm1 from rm2',
    )
    expect(note).toContain('not interchangeable')
  })

  test('a node that a client script names is left out', () => {
    const script = ['cluster abd s1 s2 s3', 'client ann s1 put value=A then s1 get']
    expect(after(...script, 'explore Linearizable timeouts=0 symmetry=yes').text).toContain(
      'symmetry among s2 s3',
    )
  })

  test.each([
    ['NonBlocking', 'NonBlocking, which is a liveness property'],
    ['AC1 ticks=2', 'ticks or clock steps'],
  ])('explore %s is refused', (words, obstacle) => {
    expect(() => after(...begun, `explore ${words} symmetry=yes`)).toThrow(
      `can't be combined with ${obstacle}`,
    )
  })
})
