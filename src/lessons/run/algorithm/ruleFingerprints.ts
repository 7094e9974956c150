/** Fingerprints the source of a card's rules, because no run reveals that a condition no longer fits its line. */

import { hashText } from '../../../core/base/random.ts'
import { algorithmLines } from '../../../core/base/views/algorithm.ts'
import type { ProtocolSource } from '../../code/protocolSource.ts'
import type { AlgorithmCell } from '../../format/lesson.ts'
import type { Finding } from './algorithmNames.ts'

/** Returns `rule.NAME HASH` for each rule on a line whose source can be found. Layout and comments don't count. */
export function ruleFingerprints({ algorithm }: AlgorithmCell, source: ProtocolSource): string[] {
  const rules = new Set(algorithmLines(algorithm).flatMap((line) => line.rules))
  return [...rules].flatMap((rule) => {
    const code = source.rule(rule)
    if (code === null) return []
    const text = (code.arrow ?? code.text).join('\n').replace(/\/\/.*|\/\*[\s\S]*?\*\/|\s/g, '')
    const hash = hashText(text.replace(/,(?=[)\]}]|$)/g, '')) >>> 0
    return `rule.${rule} ${hash.toString(16).padStart(8, '0')}`
  })
}

export function fingerprintFindings(
  cell: AlgorithmCell,
  current: readonly string[],
  lesson: string,
): Finding[] {
  const recorded = cell.expected?.split('\n').map((row) => row.trim()) ?? []
  const update = `"audit ${lesson} --update"`
  const nameOf = (row: string): string => row.split(' ')[0]!
  const differing = current.filter((row) => !recorded.includes(row)).map(nameOf)
  const unrecorded = differing.filter((name) => !recorded.map(nameOf).includes(name))
  const findings = algorithmLines(cell.algorithm).flatMap(({ rules, row, text }) =>
    rules
      .map((rule) => `rule.${rule}`)
      .filter((name) => differing.includes(name) && !unrecorded.includes(name))
      .map(
        (name): Finding => [
          row,
          `${name} has changed since "${text}" was written`,
          `reread the line, then run ${update}`,
        ],
      ),
  )
  if (unrecorded.length > 0)
    findings.push([0, `the card has no fingerprint of ${unrecorded.join(', ')} yet`, `${update} records it`])
  return findings
}
