/** Describes, in one sentence, an injected flaw and the property that it causes a claim's cell to violate. */

import type { Json } from '../../../core/base/canonical.ts'
import { count } from '../../../core/base/verdict.ts'
import type { Protocol, RuleOverride } from '../../../core/world/model.ts'
import { withCurrentName } from '../../../migrations/scenario/formerWords.ts'
import type { Lesson } from '../../format/lesson.ts'
import { clusterOf } from './claimFlaws.ts'
import type { FlawVerdict } from './proveClaim.ts'

/** The protocols and rule overrides that a flaw can refer to. */
interface FlawTexts {
  readonly protocols: readonly Protocol[]
  readonly alternatives: readonly RuleOverride[]
}

/**
 * Returns a sentence such as `The cell "careful" breaks EffectOnce if the bank books every request that
 * arrives (rule.isNew=always).`
 */
export function describeFlaw(
  lesson: Lesson,
  { cell, property, flaw }: Pick<FlawVerdict, 'cell' | 'property' | 'flaw'>,
  texts: FlawTexts,
): string {
  const changes = changesOf(
    clusterOf(lesson, cell).map(withCurrentName),
    flaw.split(' ').map(withCurrentName),
    texts,
  )
  const breaks = property === null ? 'no longer holds' : `breaks ${property}`
  return `The cell "${cell}" ${breaks} if ${changes.join(', and ')}.`
}

/** Returns one clause for each change to the `cluster` line. */
function changesOf(cluster: readonly string[], flaw: readonly string[], texts: FlawTexts): readonly string[] {
  const [, own = '', ...words] = cluster
  const name = valueIn(flaw, 'protocol') ?? own
  const protocol = texts.protocols.find((one) => one.name === name)
  const nodes = flaw.filter((word) => !word.includes('='))
  const ownNodes = words.filter((word) => !word.includes('='))
  const lie = lieText(flaw)
  return [
    ...(name === own ? [] : [`it runs the protocol ${name} instead of ${own}`]),
    ...(nodes.length === 0
      ? []
      : [
          `its nodes are ${nodes.join(', ')} instead of ${(ownNodes.length === 0 ? (protocol?.cluster ?? []) : ownNodes).join(', ')}`,
        ]),
    ...(lie === null ? [] : [lie]),
    ...flaw
      .filter((word) => word.includes('=') && !/^(?:protocol|byzantine|lies)=/.test(word))
      .map((word) => changeText(word, words, protocol, texts.alternatives)),
  ]
}

function changeText(
  word: string,
  words: readonly string[],
  protocol: Protocol | undefined,
  variants: readonly RuleOverride[],
): string {
  const [setting = '', value = ''] = splitSetting(word)
  const before = valueIn(words, setting)
  if (setting.startsWith('rule.')) {
    const override = variants.find(
      (one) =>
        one.protocol === protocol?.name &&
        `rule.${one.rule}` === setting &&
        one.name === (value === '' ? before : value),
    )
    const says = override?.safe ? withoutRemark(override.says) : (override?.says ?? 'another rule applies')
    return value === '' ? `it runs without ${setting}=${before} (${says})` : `${says} (${word})`
  }
  const parameter = protocol?.params?.[setting]
  const usual = before ?? defaultText(parameter?.default)
  return [
    `${setting} is ${value}`,
    usual === null ? '' : ` instead of ${usual}`,
    parameter === undefined ? '' : ` (${parameter.isBound ? withoutRemark(parameter.says) : parameter.says})`,
  ].join('')
}

/** Describes `byzantine=b lies=1` as `b may lie once`. Returns null if the flaw adds no Byzantine nodes. */
function lieText(flaw: readonly string[]): string | null {
  const [traitors, lies] = [valueIn(flaw, 'byzantine'), valueIn(flaw, 'lies')]
  if (traitors === undefined) return null
  const who = /^\d+$/.test(traitors) ? count(Number(traitors), 'node') : traitors
  return `${who} may lie${lies === undefined ? '' : lies === '1' ? ' once' : ` ${lies} times`}`
}

/** Strips a trailing remark such as `(safe, but slow)`, which does not apply to this run. */
function withoutRemark(text: string): string {
  return text.replace(/ \([^()]*\)$/, '')
}

function defaultText(value: Json | undefined): string | null {
  return value === undefined ? null : String(value)
}

function valueIn(words: readonly string[], setting: string): string | undefined {
  return words.map(splitSetting).find(([name]) => name === setting)?.[1]
}

/** Splits `rule.quorum=half` into `['rule.quorum', 'half']`. A node name has no value. */
function splitSetting(word: string): readonly [string, string?] {
  const at = word.indexOf('=')
  return at < 0 ? [word] : [word.slice(0, at), word.slice(at + 1)]
}
