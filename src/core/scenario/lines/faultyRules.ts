/** The `break` and `fix` commands, which repeat the run with a planted bug or without. */

import { data, prose, sentence } from '../../base/text/localizableText.ts'
import { linesView, plain, toned, type View } from '../../base/views/view.ts'
import type { RuleOverride } from '../../world/model.ts'
import { type Offer, ScenarioProblem } from '../problem.ts'
import { drawAlarm } from '../prompt/outcomeRows.ts'
import { type Command, NOTHING, type Session } from '../session.ts'
import { repeatRun } from './repeatRun.ts'

export const breakRule: Command = {
  name: 'break',
  aliases: ['bugs'],
  yields: true,
  usage: 'break [RULE=NAME | NUMBER]',
  says: 'Lists the bugs that you can plant, or repeats the lines of the run with one of them.',
  example: 'break',
  reads: () => 1,
  run(session, [word]) {
    session.current
    if (word === undefined)
      return { ...NOTHING, view: showFaultyRules(session), commands: [], offers: offerFaultyRules(session) }
    const bug = findFaultyRule(session, word.text)
    if (bug === undefined)
      throw new ScenarioProblem(
        word.column,
        sentence`this protocol has no bug "${word.text}" to plant; break lists them`,
      )
    const name = `${bug.rule}=${bug.name}`
    const stop = repeatRun(session, [`rule.${name}`])
    const alarm = drawAlarm(session.current, 0)
    const advice = toned(
      'dim',
      sentence`Your run violates nothing so far. Type find to search for one that does.`,
    )
    const answer = linesView(
      toned('warn', sentence`Planted a bug: ${prose(bug.says)} (${`rule.${name}`}).`),
      ...stop,
      ...(alarm.length > 0 ? alarm : [advice]),
    )
    return { ...NOTHING, answer, commands: [`break ${name}`] }
  },
  complete: (session, before) =>
    before.length > 0 ? [] : listFaultyRules(session).map(({ rule, name }) => `${rule}=${name}`),
}

export const fix: Command = {
  name: 'fix',
  yields: true,
  usage: 'fix',
  says: 'Repeats the lines of the run without the planted bugs.',
  example: 'fix',
  reads: () => 0,
  run(session) {
    const { rules } = session.current.origin
    if (rules.length === 0)
      throw new ScenarioProblem(0, sentence`no bug is planted, so there is nothing to fix`)
    const stop = repeatRun(
      session,
      rules.map((rule) => `rule.${rule.split('=')[0]}=correct`),
    )
    const heading = plain(sentence`Repeated your run with the correct rules.`)
    return { ...NOTHING, answer: linesView(heading, ...stop, ...drawAlarm(session.current, 0)) }
  },
  complete: () => [],
}

export function listFaultyRules({ alternatives, run }: Session): RuleOverride[] {
  return alternatives.filter(({ protocol, safe }) => protocol === run?.origin.program && !safe)
}

/** The word is a number in the list, or names a rule, a variant, or both as in `quorum=half`. */
function findFaultyRule(session: Session, word: string): RuleOverride | undefined {
  const all = listFaultyRules(session)
  if (/^\d+$/.test(word)) return all[Number(word) - 1]
  const wanted = word.toLowerCase().replace(/^rule\./, '')
  return all.find(({ rule, name }) =>
    [rule, name, `${rule}=${name}`].some((one) => one.toLowerCase() === wanted),
  )
}

function offerFaultyRules(session: Session): Offer[] {
  return listFaultyRules(session).map(({ says }, i) => ({ line: `break ${i + 1}`, says: prose(says) }))
}

function showFaultyRules(session: Session): View {
  const all = offerFaultyRules(session)
  if (all.length === 0)
    return linesView(plain(sentence`This protocol has no rule to break. Type edit to change its code.`))
  const rows = all.map(({ line, says }) => [{ ...data(line), tone: 'code' as const }, says])
  const heading = linesView(toned('dim', sentence`Each of these repeats your run with one bug:`))
  return { kind: 'stack', views: [heading, { kind: 'table', columns: ['', ''], rows }] }
}
