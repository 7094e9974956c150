/** The line `NAME=VALUE`, which repeats the run with a setting, and the `settings` command, which lists those. */
import { attempt } from '../../base/errors.ts'
import { data, type LocalizableText, prose, sentence } from '../../base/text/localizableText.ts'
import { linesView, plain, type TableCell, type View } from '../../base/views/view.ts'
import { CLUSTER_WORDS } from '../commands/cluster.ts'
import { findFaultSetting } from '../commands/faultSettings.ts'
import type { Word } from '../problem.ts'
import { describeSteps } from '../prompt/describeSteps.ts'
import { countRows, MAX_ROWS } from '../prompt/eventRows.ts'
import { drawAlarm } from '../prompt/outcomeRows.ts'
import { type Command, NOTHING, type Run, type Session } from '../session.ts'
import { textsOf } from '../words.ts'
import { findFork, repeatRun } from './repeatRun.ts'

export const assignment: Command = {
  name: 'NAME=VALUE',
  usage: 'NAME=VALUE...',
  says: 'Repeats the lines of the run on a cluster with that parameter, rule or option, and shows where the two runs part.',
  example: 'seed=3',
  accepts: (session, words) => readSettings(session, words) !== null,
  run(session, words) {
    const settings = readSettings(session, words)!
    const [before, setting] = [session.current, settings.join(' ')]
    const stop = repeatRun(session, settings)
    const fork = findFork(before, session.current)
    const heading = plain(
      fork < 0
        ? sentence`Repeated your run with ${setting}. So far, it goes the same way.`
        : sentence`Repeated your run with ${setting}. From step ${fork + 1} on, it goes like this:`,
    )
    const rows =
      fork < 0
        ? drawAlarm(session.current, 0)
        : describeSteps(session, fork, MAX_ROWS - countRows([heading, ...stop]))
    return { ...NOTHING, answer: linesView(heading, ...rows, ...stop) }
  },
  complete: () => [],
}

export const settings: Command = {
  name: 'settings',
  aliases: ['config', 'params'],
  yields: true,
  effect: 'observes',
  usage: 'settings [WORD]',
  says: "Lists the cluster's parameters and rules with their values, or those that mention a word.",
  example: 'settings',
  reads: () => 1,
  run: (session, [word]) => ({ ...NOTHING, view: showSettings(session, word?.text ?? ''), commands: [] }),
  complete: ({ run }, before) => (before.length > 0 ? [] : Object.keys(run?.model.protocol.params ?? {})),
}

/** Returns the words of a line that only assigns settings of the current cluster, or null for any other line. */
function readSettings({ run }: Session, line: readonly Word[]): string[] | null {
  if (run === null) return null
  const words = textsOf(line)
    .join('\n')
    .replace(/\n?=\n?/g, '=')
    .split('\n')
  const { protocol, cluster } = run.model
  const names = [...Object.keys(protocol.params ?? {}), ...CLUSTER_WORDS, 'timing']
  const isSetting = (word: string): boolean => {
    const [, name = '', field] = /^([\w-]+)(\.\w+)?=[^=>]/.exec(word) ?? []
    return (
      /^nodes=\d+$/.test(word) || (field === undefined ? names : ['rule', ...cluster.names]).includes(name)
    )
  }
  return words.every(isSetting) ? words : null
}

function showSettings({ run, alternatives }: Session, word: string): View {
  if (run === null)
    return linesView(
      plain(sentence`This lists a cluster's parameters and rules, which you set with NAME=VALUE.`),
      plain(sentence`There is no cluster yet. Type: cluster two-phase-commit`),
    )
  const { model, origin } = run
  const row = (setting: string, says: LocalizableText): TableCell[] => [
    { ...data(setting), tone: 'code' },
    says,
  ]
  const parameters = Object.entries(model.protocol.params ?? {}).map(([name, { says }]) => [
    row(`${name}=${valueText(model.params[name])}`, prose(says)),
  ])
  const rules = Object.keys(model.protocol.rules).map((rule) => {
    const others = alternatives.filter((one) => one.protocol === origin.program && one.rule === rule)
    const value = ruleValue(run, rule)
    if (others.length === 0)
      return value === null ? [] : [row(`rule.${rule}`, sentence`is fixed in this protocol: ${value}`)]
    const now = value === null ? sentence`is now the default` : sentence`is now: ${value}`
    return [
      [{ ...data(`rule.${rule}`), tone: 'strong' as const }, now],
      ...others.map(({ name, says }) => row(`rule.${rule}=${name}`, prose(says))),
    ]
  })
  const rows = [...parameters, ...rules]
    .filter((group) => group.flat().some(({ text }) => text.toLowerCase().includes(word.toLowerCase())))
    .flat()
  const heading = linesView(
    plain(sentence`NAME=VALUE repeats this run with that setting. To search: settings WORD`),
    ...(findFaultSetting(word) !== null
      ? [plain(sentence`${word} is a setting of simulate. Type: help simulate`)]
      : rows.length === 0
        ? [plain(sentence`Nothing matches.`)]
        : []),
  )
  return rows.length === 0
    ? heading
    : { kind: 'stack', views: [heading, { kind: 'table', columns: ['', ''], rows }] }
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
