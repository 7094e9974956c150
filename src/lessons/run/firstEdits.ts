/** Suggests where to start breaking a protocol. */

import { alternatives } from '../../core/protocols/index.ts'
import type { NamedCode } from '../code/codeIndex.ts'
import type { Lesson } from '../format/lesson.ts'
import { cellsUsing } from './cellChanges.ts'

/** A piece of code that is worth breaking, and a clause that describes the bug to introduce. */
export interface FirstEdit {
  readonly name: string
  readonly bug: string
}

const COUNT = 3

/**
 * Prefers the rules whose faulty variants the lesson uses most, because it has cells that notice such a change.
 * Safe variants are skipped. A protocol with too few faulty variants gets handlers instead.
 */
export function firstEdits(protocol: string, lesson: Lesson, index: readonly NamedCode[]): FirstEdit[] {
  const lines = cellsUsing(lesson, protocol).flatMap(({ source }) => source.split('\n'))
  const clusters = lines
    .map((line) => line.split(/\s+/))
    .filter(([command, name]) => command === 'cluster' && name === protocol)
  const flaws = alternatives
    .filter(({ safe }) => !safe)
    .filter((flaw) => flaw.protocol === protocol && index.some(({ name }) => name === `rule.${flaw.rule}`))
    .map((flaw) => ({
      ...flaw,
      uses: clusters.filter((words) => words.includes(`rule.${flaw.rule}=${flaw.name}`)).length,
    }))
    .sort((a, b) => b.uses - a.uses)
  const rules = [...Map.groupBy(flaws, ({ rule }) => rule)].map(([rule, [flaw]]) => ({
    name: `rule.${rule}`,
    bug: flaw!.says,
  }))
  const handlers = index
    .filter(({ kind, name }) => kind === 'handler' && !name.endsWith('.start'))
    .map(({ name }) => ({ name, bug: 'the handler does nothing' }))
  return [...rules, ...handlers].slice(0, COUNT)
}

/** Returns where to make an edit: the line on which a handler applies the rule, or else the start of the code. */
export function placeToEdit(name: string, index: readonly NamedCode[]): { file: string; line: number } {
  const applies = (text: string): boolean => text.includes(`${name}(`)
  const { code } = index.find((one) => one.code.text.some(applies)) ?? index.find((one) => one.name === name)!
  return { file: code.file, line: code.first + Math.max(0, code.text.findIndex(applies)) }
}
