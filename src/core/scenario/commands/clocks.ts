/** The `pause`, `resume`, `clock` and `delay` commands, which inject timing faults. */

import { sentence } from '../../base/text/localizableText.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Command } from '../session.ts'
import { endOf, millisOf, setting } from '../words.ts'
import { nodeOf, nodesWhere } from './faults.ts'
import { afterSelector, completeMessage, findMessage } from './messages.ts'
import { takeStep } from './note.ts'

export const pause: Command = {
  name: 'pause',
  usage: 'pause NODE',
  says: 'Pauses a process, as a long garbage collection would. Its clock keeps running, and incoming messages wait.',
  example: 'pause tm',
  reads: () => 1,
  run: (session, words) => takeStep(session, { kind: 'pause', node: nodeOf(session, words) }, words),
  complete: (session, before) =>
    before.length === 0 ? nodesWhere(session, ({ up, paused }) => up && !paused) : [],
}

export const resume: Command = {
  name: 'resume',
  usage: 'resume NODE',
  says: 'Resumes a paused process.',
  example: 'resume tm',
  reads: () => 1,
  run: (session, words) => takeStep(session, { kind: 'resume', node: nodeOf(session, words) }, words),
  complete: (session, before) =>
    before.length === 0 ? nodesWhere(session, ({ up, paused }) => up && paused) : [],
}

export const clock: Command = {
  name: 'clock',
  usage: 'clock NODE [+TIME|-TIME] [rate=N/M]',
  says: "A node's own clock jumps, or runs faster or slower than true time from now on.",
  example: 'clock rm1 +200ms rate=11/10',
  run(session, words) {
    const node = nodeOf(session, words)
    const rest = words.slice(1)
    if (rest.length === 0)
      throw new ScenarioProblem(
        endOf(words),
        'expected a jump such as +200ms, or a rate such as rate=11/10',
        '+200ms',
      )
    let stepUs = 0
    let rate: readonly [number, number] | null = null
    for (const word of rest) {
      const set = setting(word)
      if (set?.name === 'rate') rate = rateOf(set.value)
      else stepUs += jumpOf(word)
    }
    return takeStep(session, { kind: 'clock', node, stepUs, rate }, words)
  },
  complete: (session, before) =>
    before.length === 0 ? (session.run?.model.cluster.names ?? []) : ['+', '-', 'rate='],
}

export const delay: Command = {
  name: 'delay',
  usage: 'delay TYPE [NODE [from NODE]] by TIME',
  says: 'Delays a message.',
  example: 'delay prepare rm2 by 50ms',
  shorthands:
    '"delay 2 by TIME" selects a message by its number in "show moves", and "delay TYPE from NODE by TIME" by its sender.',
  ignores(words) {
    const by = words.findIndex(({ text }) => text === 'by')
    return [...afterSelector(words.slice(0, by)), ...words.slice(by + 2)]
  },
  run(session, words) {
    const at = words.findIndex((word) => word.text === 'by')
    const time = words[at + 1]
    if (at < 0 || time === undefined)
      throw new ScenarioProblem(endOf(words), 'expected "by" and a time, such as: by 50ms', 'by')
    const message = findMessage(session, words.slice(0, at))
    return takeStep(session, { kind: 'delay', parcel: message, byUs: millisOf(time) * 1000 }, words)
  },
  complete: (session, before) => [...completeMessage(session, before), ...(before.length > 1 ? ['by'] : [])],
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
  return (sign === '-' ? -1 : 1) * millisOf({ text: word.text.slice(1), column: word.column + 1 }) * 1000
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
