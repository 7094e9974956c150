/** A design's fix is a parameter, and its figure plays the schedule of the counterexample. */
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../../cli/course/kernels/newSession.ts'
import { narrate } from '../../../../src/core/draw/figure/narrate.ts'
import { defineNode } from '../../../../src/core/node/node.ts'
import { storyOf } from '../../../../src/core/run/trace/token.ts'
import { defineProtocol } from '../../../../src/core/world/protocol.ts'
import { cellsOf } from '../../../../src/lessons/format/lesson.ts'
import { parseNotebook } from '../../../../src/lessons/notebook/parseNotebook.ts'
import { recordVariants } from '../../../../src/lessons/run/figure/recordFigure.ts'

const store = defineNode({
  start: () => ({ age: 0 }),
  on: {
    write(state, { body }, ctx) {
      const age = ctx.now() - body.at
      if (!ctx.config.expires || age < 1000) state.age = age
    },
  },
})
const worker = defineNode({ on: { go: (_, __, ctx) => ctx.send('store', { type: 'write', at: ctx.now() }) } })
const protocol = defineProtocol({
  name: 'stale',
  roles: { worker, store },
  params: { expires: false },
  requests: { go: { to: 'worker' } },
  invariants: { Fresh: ({ store }) => store.age < 1000 },
})

test.each(['false', 'true'])('with expires=%s as written', (written) => {
  const commands = `cluster stale expires=${written}\nrequest ann worker go\nexplore ticks=1 tick=1s`
  const notebook = parseNotebook('n.md', `\`\`\`scenario\n# Controls: expires\n${commands}\n\`\`\`\n`)
  const input = { ...SESSION_INPUT, protocols: [protocol] }
  const { false: broken, true: fixed } = recordVariants(notebook, cellsOf(notebook)[0], input)
  expect(fixed).toMatchObject({ example: 'sameSchedule', fork: 3, verdicts: [{ kind: 'held' }] })
  expect(storyOf(fixed.token).trace).toEqual(storyOf(broken.token).trace)
  expect(narrate(fixed.steps[2].facts)).toBe('Time passes until 1000 ms.')
})

test('the crash of the counterexample also occurs if the fix sends other messages', () => {
  const db = defineNode({
    start: () => ({ copies: 1 }),
    on: {
      add(state, { from }, ctx) {
        state.copies++
        ctx.send(from, { type: 'added' })
      },
      remove(state, { from }, ctx) {
        state.copies--
        ctx.send(from, { type: 'removed' })
      },
    },
  })
  const mover = defineNode({
    on: {
      move: (_, __, ctx) => ctx.send('db', { type: ctx.config.addsFirst ? 'add' : 'remove' }),
      added: (_, __, ctx) => void (ctx.config.addsFirst && ctx.send('db', { type: 'remove' })),
      removed: (_, __, ctx) => void (ctx.config.addsFirst || ctx.send('db', { type: 'add' })),
    },
  })
  const moves = defineProtocol({
    name: 'moves',
    roles: { db, mover },
    params: { addsFirst: false },
    requests: { move: { to: 'mover' } },
    eventually: { Kept: ({ db }) => db.copies > 0 },
  })
  const commands =
    'cluster moves addsFirst=false\nrequest ann mover move\nexplore Kept crashes=1 may-crash=mover'
  const notebook = parseNotebook('n.md', `\`\`\`scenario\n# Controls: addsFirst\n${commands}\n\`\`\`\n`)
  const variants = recordVariants(notebook, cellsOf(notebook)[0], { ...SESSION_INPUT, protocols: [moves] })
  expect(variants.true.steps.map(({ facts }) => narrate(facts)).join()).toContain('crashes')
})

test('the figure of a goal goes on until the damage shows, or until the goal is true', () => {
  const outbox = defineNode({
    start(ctx) {
      ctx.arm('poll', 100)
      return { queued: 0, asked: 0, polls: 0 }
    },
    on: {
      order(state, request, ctx) {
        state.asked = 9
        state.queued = ctx.config.isFixed ? 9 : 8
        ctx.reply(request, { type: 'ok' })
      },
    },
    timers: {
      poll(state, ctx) {
        if (state.polls < state.queued) state.polls++
        ctx.arm('poll', 100)
      },
    },
  })
  const relay = defineProtocol({
    name: 'relay',
    roles: { outbox },
    params: { isFixed: false },
    requests: { order: { to: 'outbox' } },
    eventually: { AllSent: ({ outbox }) => outbox.polls === outbox.asked },
  })
  const commands = 'cluster relay isFixed=false\nrequest ann outbox order\nexplore AllSent timeouts=any'
  const notebook = parseNotebook('n.md', `\`\`\`scenario\n# Controls: isFixed\n${commands}\n\`\`\`\n`)
  const variants = recordVariants(notebook, cellsOf(notebook)[0], { ...SESSION_INPUT, protocols: [relay] })
  const countPolls = ({ token }) => storyOf(token).trace.filter(({ kind }) => kind === 'fire').length
  expect([countPolls(variants.false), countPolls(variants.true)]).toEqual([8, 9])
})
