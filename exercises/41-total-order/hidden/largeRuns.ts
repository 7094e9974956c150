/** Runs with long posts, and with many posts. */
import { byHand, expecting, type Json, makeModel } from 'splitbrain/checks'
import {
  type Dimension,
  failLarge,
  LONG_STRINGS,
  lengthen,
  MANY_ITEMS,
  quote,
  repeat,
} from '../../shared/largeInputs.ts'
import { DEADLINE_MS, MEMBERS, nextEvent, protocol, RULES, write } from './cluster.ts'

// Every post takes about ten steps, so the backlog only just exceeds 100, and the later batches take the total past 256.
const [BACKLOG, BATCHES, BATCH] = [103, 16, 10]

/**
 * Writes each batch at once, and waits for its delivery. The run has no properties, because they compare all
 * posts after every step.
 */
function deliversEach(dimension: Dimension, batches: readonly (readonly string[])[]): void {
  const run = byHand(makeModel(protocol(), { properties: [] }))
  const order: Json[] = []
  const counts = new Map(MEMBERS.map((member) => [member, 0]))
  const undelivered = new Set<Json | undefined>()
  let judged = 0

  const judgeNewSteps = (): void => {
    for (const { node, body } of run.moments.slice(judged).flatMap(({ outputs }) => outputs)) {
      if (body.type !== 'deliver') continue
      const [text, position] = [body['text'] ?? null, counts.get(node)!]
      if (position === order.length && !undelivered.delete(text))
        failLarge(run, dimension, `${node} delivered ${quote(text)} again, or although no client wrote it`, {
          says: RULES.once,
        })
      if (position === order.length) order.push(text)
      if (text !== order[position])
        failLarge(
          run,
          dimension,
          `in position ${position + 1}, ${node} delivered ${quote(text)}, but another member delivered ${quote(order[position])}`,
          { says: RULES.order },
        )
      counts.set(node, position + 1)
    }
    judged = run.moments.length
  }

  let written = 0
  for (const texts of batches) {
    for (const [i, text] of texts.entries()) {
      undelivered.add(text)
      // Most posts have the same author, so that a limit on each author shows too.
      write(run, i === 1 && written === 0 ? 'n2' : 'n1', text)
      judgeNewSteps()
    }
    written += texts.length
    const deadlineUs = run.world.timeUs + DEADLINE_MS * 1000
    const findLagging = () => MEMBERS.find((member) => counts.get(member)! < written)
    for (let member = findLagging(); member !== undefined; member = findLagging()) {
      const next = nextEvent(run)
      if (next === undefined || next.dueUs > deadlineUs)
        failLarge(run, dimension, `${member} delivered only ${counts.get(member)} of ${written} posts`, {
          says: RULES.all,
        })
      run.take(next.choice)
      judgeNewSteps()
    }
  }
}

export function expectRulesAtScale(): void {
  expecting(LONG_STRINGS.expected, () =>
    deliversEach(LONG_STRINGS, [['A', 'B'].map(lengthen), [lengthen('C')]]),
  )
  const later = repeat(BATCHES, (batch) => repeat(BATCH, (n) => `p${batch}.${n}`))
  expecting(MANY_ITEMS.expected, () => deliversEach(MANY_ITEMS, [repeat(BACKLOG, (n) => `p${n}`), ...later]))
}
