/** Tests the exercise that is generated from a protocol with coins, and with a node that stays down. */
// @module-tag full
import { expect, test } from 'vitest'
import { plannedChecks } from '../../../cli/commands/new/templates/plannedChecks.ts'
import { taskText } from '../../../cli/commands/new/templates/taskFromProtocol.ts'
import { once } from '../../../src/core/base/once.ts'
import { defineNode } from '../../../src/core/node/node.ts'
import { defineProtocol } from '../../../src/core/world/protocol.ts'
import { probeProtocol } from '../../../src/exercises/generate/probeProtocol.ts'

/** Waits for a random time, and so never finishes if every pick returns its first option. */
const node = defineNode({
  start(ctx) {
    ctx.arm('retry', 50)
    return {}
  },
  on: {},
  timers: {
    retry(_state, ctx) {
      if (ctx.pick([true, false])) return ctx.arm('retry', 50)
      ctx.output({ type: 'done' })
      if (ctx.pick([true, false])) ctx.output({ type: 'lucky' })
    },
  },
})
const tolerates = [{ faults: ['crash'], staysDown: { count: 1 } }]
const probed = once(() =>
  probeProtocol(defineProtocol({ name: 'waits', cluster: ['n1', 'n2'], roles: { node }, tolerates })),
)

test('the checks expect the results that every sequence of picks has', () => {
  expect(probed().spontaneous.map(({ type }) => type)).toEqual(['done'])
  expect(probed().crashed).toBe(null)
})

test('only a protocol with picks gets a check over many seeds, and a task that discloses its limit', () => {
  for (const hasPicks of [true, false]) {
    const behavior = { ...probed(), hasPicks }
    expect(plannedChecks(behavior, false).some(({ body }) => body.includes('drawPicks(seed)'))).toBe(hasPicks)
    expect(taskText({ slug: 'w', title: 'W' }, behavior, null).includes('deterministic choice')).toBe(
      hasPicks,
    )
  }
})

test('the task says that a node may stay down only if the protocol does', () => {
  const faults = [{ kind: 'crash', plan: {} }]
  const taskOf = (changes: object) =>
    taskText({ slug: 'w', title: 'W' }, { ...probed(), faults, ...changes }, null)
  expect(taskOf({})).toContain('Any one of the nodes may stay down for good.')
  expect(taskOf({ staysDown: undefined })).not.toContain('stay down')
})
