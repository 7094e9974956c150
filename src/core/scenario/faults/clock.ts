/** The `clock` command, which makes a node's clock jump or drift. */

import { sentence } from '../../base/text/localizableText.ts'
import { localUs } from '../../world/world.ts'
import { nodeOf, withoutFillers } from '../commands/nodeWords.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Command } from '../session.ts'
import { endOf, microsOf, setting } from '../words.ts'
import { injectFaults, readTiming, TIMING_HELP, TIMING_USAGE } from './faultTiming.ts'

export const clock: Command = {
  name: 'clock',
  aliases: ['skew'],
  usage: `clock NODE [+TIME|-TIME] [rate=N/M] ${TIMING_USAGE} | clock NODE reset`,
  says: "A node's own clock jumps, or runs faster or slower than true time from now on. reset makes it true again.",
  example: 'clock rm1 +200ms rate=11/10',
  shorthands: TIMING_HELP,
  run(session, all) {
    const timing = readTiming(session, all, true)
    const words = withoutFillers(session, timing.target, ['clock', 'by'])
    const node = nodeOf(session, words)
    const rest = words.slice(1)
    if (rest.length === 0)
      throw new ScenarioProblem(
        endOf(words),
        'expected a jump such as +200ms, or a rate such as rate=11/10',
        '+200ms',
      )
    const { nodes, timeUs } = session.world
    const isReset = rest.length === 1 && rest[0]!.text === 'reset' && timing.moment.length === 0
    let stepUs = isReset ? timeUs - localUs(nodes[node]!.clock, timeUs) : 0
    let rate: readonly [number, number] | null = isReset ? [1, 1] : null
    for (const word of isReset ? [] : rest) {
      const set = setting(word)
      if (set?.name === 'rate') rate = rateOf(set.value)
      else stepUs += jumpOf(word)
    }
    return injectFaults(session, [{ fault: { kind: 'clock', node, stepUs, rate }, node }], timing)
  },
  complete: (session, before) =>
    before.length === 0 ? (session.run?.model.cluster.names ?? []) : ['+', '-', 'rate=', 'reset'],
}

/** Parses a signed duration such as `+200ms` or `-2s` into microseconds. */
function jumpOf(word: Word): number {
  const sign = word.text[0]
  if (sign !== '+' && sign !== '-')
    throw new ScenarioProblem(
      word.column,
      sentence`expected a jump with its sign, such as +200ms, found "${word.text}"`,
      `+${word.text}`,
    )
  return (sign === '-' ? -1 : 1) * microsOf({ text: word.text.slice(1), column: word.column + 1 })
}

function rateOf(word: Word): readonly [number, number] {
  const match = /^([1-9]\d{0,6})\/([1-9]\d{0,6})$/.exec(word.text)
  if (match === null)
    throw new ScenarioProblem(
      word.column,
      sentence`expected a fraction of whole numbers such as 11/10, found "${word.text}"`,
      '11/10',
    )
  return [Number(match[1]), Number(match[2])]
}
