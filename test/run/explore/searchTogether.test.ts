/** searchTogether: several threads find what one finds. Here they take turns on one thread, in an order that a seed decides. */
import { describe, expect, test } from 'vitest'
import { type RandomStream, randomStream } from '../../../src/base/random.ts'
import { defineNode } from '../../../src/node/node.ts'
import { paxos } from '../../../src/protocols/paxos/paxos.ts'
import { raftElection } from '../../../src/protocols/raft/raftElection.ts'
import { type ExploreOptions, explore, onlyProperties } from '../../../src/run/explore/explore.ts'
import { LevelExpander, type RowRange, type SearchMemory } from '../../../src/run/explore/levelExpander.ts'
import type { Helpers } from '../../../src/run/explore/searchTogether.ts'
import { Space } from '../../../src/run/explore/space.ts'
import { begin } from '../../../src/world/apply.ts'
import { budgetsOf } from '../../../src/world/budgets.ts'
import type { Model } from '../../../src/world/model.ts'
import { property } from '../../../src/world/property.ts'
import { defineProtocol, makeModel } from '../../../src/world/protocol.ts'
import { randomProtocol } from '../models.ts'
import { started } from './sameSearch.ts'

/** Each node announces itself once, whenever its timer fires. */
const announcers = defineProtocol({
  name: 'announcers',
  says: 'each node announces itself',
  cluster: ['a', 'b', 'c', 'd'],
  roles: () => ({
    announcer: defineNode<{ readonly name: string }, never>({
      start(ctx) {
        ctx.arm('speak', 10)
        return { name: ctx.self }
      },
      on: {},
      timers: { speak: (_, ctx) => ctx.output({ type: 'here' }) },
    }),
  }),
  requests: {},
  properties: [],
})

class Turns implements Helpers {
  readonly joinAfter = 0
  levels = 0
  private expanders: readonly LevelExpander[] = []
  private readonly taken = new Map<LevelExpander, RowRange>()

  constructor(
    private readonly model: Model,
    private readonly options: ExploreOptions,
    private readonly dice: RandomStream,
  ) {}

  areReady(): boolean {
    return true
  }

  join(memory: SearchMemory): void {
    const model = onlyProperties(this.model, this.options.properties!)
    const root = this.options.from ?? begin(model).world
    const space = () => new Space(model, budgetsOf(model, this.options.budgets), root)
    this.expanders = [1, 2, 3].map(() => new LevelExpander(model, space(), memory))
  }

  beginLevel(): void {
    this.levels++
    for (const expander of this.expanders) expander.catchUp()
    this.takeTurns(this.dice.integer(0, 40))
  }

  /** What was taken and not expanded yet comes after all that the caller has expanded meanwhile. */
  endLevel(): boolean {
    this.takeTurns(Number.POSITIVE_INFINITY)
    for (const { rows } of this.expanders) rows.dropSpare()
    return true
  }

  private takeTurns(turns: number): void {
    for (let turn = 0; turn < turns; turn++) {
      const expander = this.dice.choose(this.expanders)
      const taken = this.taken.size < this.expanders.length ? expander.take() : null
      if (taken !== null && !this.taken.has(expander)) this.taken.set(expander, taken)
      else if (taken !== null) expander.expandAll(taken)
      else if (this.taken.size === 0) return
      else if (this.dice.chance(0.5)) this.expandLater()
    }
  }

  private expandLater(): void {
    const [expander, rows] = this.dice.choose([...this.taken])
    this.taken.delete(expander)
    expander.expandAll(rows)
  }

  end(): void {}
}

/** Searches alone and with helpers; returns the levels that were searched together. */
function both(model: Model, given: ExploreOptions, dice: RandomStream): number {
  const options = { properties: model.properties.map(({ name }) => name), ...given }
  const helpers = new Turns(model, options, dice)
  const { handlerCalls: _, ...alone } = explore(model, options)
  const { handlerCalls: __, ...together } = explore(model, { ...options, helpers })
  expect(together).toEqual(alone)
  return helpers.levels
}

test('random protocols with random budgets and limits', { tags: 'full', timeout: 600_000 }, () => {
  let [levels, broken] = [0, 0]
  for (let seed = 1; seed <= 3000; seed++) {
    const dice = randomStream(seed, 'together')
    const model = randomProtocol(dice)
    const budgets = {
      crashes: dice.integer(0, 1),
      drops: dice.integer(0, 1),
      duplicates: dice.integer(0, 1),
      timeouts: dice.integer(0, 2),
      partitions: dice.integer(0, 1),
    }
    levels += both(model, { budgets, maxWorlds: dice.integer(1, 2000), maxDepth: dice.integer(3, 30) }, dice)
    broken += explore(model, { budgets, maxWorlds: 500 }).verdicts.filter((v) => v.kind === 'broken').length
  }
  expect(levels).toBeGreaterThan(100)
  expect(broken).toBeGreaterThan(3)
})

describe('protocols of the course', () => {
  const dice = randomStream(1, 'together')

  test('two-phase commit: what looks ahead is judged on the same worlds', () => {
    const { model, from } = started({ names: ['tm', 'rm1', 'rm2'], params: { votes: 'any' } })
    expect(both(model, { from, budgets: { crashes: 1, timeouts: 1 } }, dice)).toBeGreaterThan(10)
  })

  test('Paxos with a limit that ends it within a level', () => {
    both(makeModel(paxos), { budgets: { timeouts: 2 }, maxWorlds: 3000 }, dice)
  })

  test('an election in which time passes', () => {
    both(makeModel(raftElection), { budgets: { ticks: 20, timeouts: 2 }, maxWorlds: 3000 }, dice)
  })
})

test('the reason does not depend on which thread saw something first', () => {
  const seen = property<{ readonly [node: string]: number }>({
    name: 'FewAnnounce',
    first: {},
    see: (fold, what) => (what.kind === 'output' ? { ...fold, [what.node]: 1 } : fold),
    judge: {
      kind: 'always',
      broken: (fold) => (Object.keys(fold).length < 3 ? null : Object.keys(fold).join(' before ')),
    },
  })
  for (let seed = 1; seed <= 20; seed++) {
    const model = makeModel(announcers, { properties: [seen] })
    both(model, { budgets: { timeouts: 4 } }, randomStream(seed, 'order'))
  }
})
