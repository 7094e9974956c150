/** Answers `settings` at the prompt, with the cluster's parameters and rules and their current values. */

import { attempt } from '../../src/core/base/errors.ts'
import { say, t } from '../../src/core/base/text/language.ts'
import { type Line, lineText, plain, toned } from '../../src/core/base/views/view.ts'
import { wrapSpans } from '../../src/core/draw/wrap.ts'
import { findFaultSetting } from '../../src/core/scenario/commands/faultSettings.ts'
import type { Run, Session } from '../../src/core/scenario/session.ts'

/** Lists those that mention `word`, which may be empty. */
export function settingsLines({ run, alternatives }: Session, word: string, width: number): Line[] {
  const wrap = (line: Line, margin = ''): Line[] =>
    wrapSpans(line, width, { first: plain(margin), rest: plain('      ') })
  if (run === null)
    return [
      t("This lists a cluster's parameters and rules, which you set with NAME=VALUE."),
      t('There is no cluster yet. Type: cluster two-phase-commit'),
    ].flatMap((text) => wrap(plain(text)))
  const { model, origin } = run
  const entry = (setting: string, says: string): Line => [
    ...toned('code', setting),
    ...toned('dim', ` · ${say(says)}`),
  ]
  const parameters = Object.entries(model.protocol.params ?? {}).map(([name, { says }]) => [
    entry(`${name}=${valueText(model.params[name])}`, says),
  ])
  const variants = alternatives.filter(({ protocol }) => protocol === origin.program)
  const rules = Object.keys(model.protocol.rules).flatMap((rule) => {
    const others = variants.filter((one) => one.rule === rule)
    const value = ruleValue(run, rule)
    const values = { rule: `rule.${rule}`, value: value ?? t('the default') }
    if (others.length === 0)
      return value === null ? [] : [[plain(t('{rule} is fixed in this protocol: {value}', values))]]
    return [
      [
        toned('strong', t('{rule} is now: {value}', values)),
        ...others.map(({ name, says }) => entry(`rule.${rule}=${name}`, says)),
      ],
    ]
  })
  const found = [...parameters, ...rules].filter((lines) =>
    lines.map(lineText).join().toLowerCase().includes(word.toLowerCase()),
  )
  return [
    ...wrap(plain(t('NAME=VALUE repeats this run with that setting. To search: settings WORD'))),
    ...(findFaultSetting(word) !== null
      ? wrap(plain(t('{name} is a setting of simulate. Type: help simulate', { name: word })))
      : found.length === 0
        ? [plain(t('Nothing matches.'))]
        : []),
    ...found.flatMap((lines) => lines.flatMap((line, i) => wrap(line, i === 0 ? '' : '  '))),
  ]
}

/** A rule without arguments is a constant, so its default has a value to show. Any other default is null. */
function ruleValue({ model, origin }: Run, name: string): string | null {
  const chosen = origin.rules.findLast((one) => one.startsWith(`${name}=`))
  if (chosen !== undefined) return chosen.slice(name.length + 1)
  const rule = model.protocol.rules[name]
  const value: unknown = rule?.length === 0 ? attempt(() => rule(), undefined) : undefined
  return value === undefined ? null : valueText(value ?? 'none')
}

function valueText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value)
}
