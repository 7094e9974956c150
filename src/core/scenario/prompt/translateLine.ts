/** Finds what a line means that the scenario language rejects. It changes nothing, and only plans. */
import { currentSetting } from '../../../migrations/scenario/formerWords.ts'
import { ownValue } from '../../base/ownValue.ts'
import { prose, sentence } from '../../base/text/localizableText.ts'
import { linesView, plain, toned, type View } from '../../base/views/view.ts'
import { type Offer, ScenarioProblem, type Word } from '../problem.ts'
import type { Result, Session } from '../session.ts'
import { splitWords, textsOf } from '../words.ts'
import { changeSettings } from './changeSettings.ts'
import { describeCall } from './describeCall.ts'
import { findFaultyRule, offerFaultyRules, showFaultyRules } from './faultyRules.ts'
import { showCause, showLeader } from './looks.ts'
import { showMessages } from './messageForms.ts'
import { findNode, isLeaderWord } from './nodeNames.ts'
import { drawAlarm } from './outcomeRows.ts'
import { parseCall } from './parseCall.ts'
import { planCall } from './planCall.ts'
import { explainWord } from './promptHelp.ts'
import { translateCommand } from './shortForms.ts'
import { findLineStart, planUndo } from './undo.ts'
import { showNode, showVariable } from './variables.ts'

export interface Translation {
  /** The scenario commands that the line stands for, which are what a notebook saves. A question may need none. */
  readonly commands: readonly string[]
  /** Gives the answer, from the last command's result. Without it, they are answered as if they had been typed. */
  describe?(last: Result): View
  readonly offers?: readonly Offer[]
  /** The number of earlier lines that it takes back. */
  readonly undoneLines?: number
}

/** The other names of what `show` prints. */
const TOPICS: { readonly [word: string]: string } = {
  status: 'cluster',
  info: 'cluster',
  nodes: 'cluster',
  messages: 'network',
  flight: 'network',
  logs: 'log',
  trace: 'timeline',
  events: 'timeline',
  happened: 'timeline',
  states: 'state',
  value: 'state',
  values: 'state',
  clocks: 'cluster',
  keys: 'cluster',
  ls: 'cluster',
  invariants: 'properties',
}

/** Words that only make a look a sentence, as in `what is the state of n1`. */
const ASKING =
  'show print inspect dump display list view describe what who which is are the of on in all me current node / *'.split(
    ' ',
  )

/** Returns null if the line means nothing to us. Throws `ScenarioProblem` if it begins well and then goes wrong. */
export function translateLine(session: Session, line: string): Translation | null {
  const words = splitWords(line.replace(/\s*[?;]+\s*$/, ''))
  const texts = textsOf(words)
  if (words.length === 0) return null
  const own =
    translateCall(session, words) ?? translatePromptWord(session, words) ?? translateLook(session, texts)
  if (own !== null) return own
  const commands = translateCommand(session, texts)
  return commands && { commands }
}

function translateCall(session: Session, words: readonly Word[]): Translation | null {
  const call = parseCall(session, words)
  if (call === null) return null
  const from = session.current.moments.length
  const plan = planCall(session, call)
  return {
    commands: plan.commands,
    describe: () => linesView(...describeCall(session.current, from, call, plan)),
  }
}

function translatePromptWord(session: Session, [first, ...rest]: readonly Word[]): Translation | null {
  const args = textsOf(rest)
  const { run } = session
  if (first!.text === 'help') return args.length === 1 ? answerWith(explainWord(session, args[0]!)) : null
  if (run === null) return null
  switch (first!.text.toLowerCase()) {
    case 'why':
    case 'explain': {
      const node = args.map((arg) => (/^\d/.test(arg) ? undefined : findNode(run, arg))).find(Boolean)
      return answerWith(showCause(run, node, findLineStart(session)))
    }
    case 'undo':
      return /^(?:[1-9]\d*)?$/.test(args.join(' ')) ? translateUndo(session, Number(args[0] ?? 1)) : null
    case 'break':
    case 'bugs':
      if (rest[0] !== undefined) return translateBreak(session, rest[0])
      return { commands: [], describe: () => showFaultyRules(session), offers: offerFaultyRules(session) }
    case 'fix':
      return args.length === 0 && run.origin.rules.length > 0 ? translateFix(session) : null
    default:
      return null
  }
}

/** Reads a line that names at most one topic of `show` and one node, in any order. */
function translateLook(session: Session, texts: readonly string[]): Translation | null {
  const { run } = session
  if (run === null) return null
  const words = texts.filter(
    (word) => run.model.cluster.names.includes(word) || !ASKING.includes(word.toLowerCase()),
  )
  const known = session.complete('show ')
  const findTopic = (word: string): string | undefined =>
    run.model.cluster.names.includes(word)
      ? undefined
      : (ownValue(TOPICS, word) ?? known.find((one) => one === word))
  const topic = words.map(findTopic).findLast(Boolean)
  const [word, ...others] = words.filter((one) => findTopic(one) === undefined)
  if (word === undefined) {
    const isBare = ['inspect', 'dump'].includes(texts[0]!) && texts.length === 1
    return topic === undefined && !isBare ? null : translateTopic(session, topic ?? 'state')
  }
  const variable = topic === undefined ? showVariable(run, word, others) : null
  if (variable !== null) return answerWith(variable)
  if (others.length > 0 || (/^\d/.test(word) && texts.length === 1)) return null
  const node = findNode(run, word)
  if (isLeaderWord(word) && topic === undefined && !run.model.cluster.names.includes(word)) {
    if (node === undefined || !Object.values(run.model.cluster.roleOf).includes(word))
      return answerWith(showLeader(run, word))
  }
  if (node === undefined) return null
  if (topic === 'disk') return { commands: ['show disk'] }
  return ['log', 'state', 'cluster'].includes(topic ?? 'state') ? answerWith(showNode(run, node)) : null
}

/** Two topics have a view that suits a prompt better than the released one. */
function translateTopic(session: Session, topic: string): Translation {
  const commands = [`show ${topic}`]
  if (currentSetting(topic ?? '') === 'network') return { commands, describe: () => showMessages(session) }
  if (topic !== 'state') return { commands }
  const run = session.current
  const views = run.model.cluster.names.map((node) => showNode(run, node))
  return { commands, describe: () => ({ kind: 'stack', views }) }
}

function translateUndo(session: Session, count: number): Translation {
  const undo = planUndo(session, count)
  if (undo === null) return answerWith(linesView(plain(sentence`There is nothing to undo.`)))!
  const describe = (): View => {
    const [name, ms] = [session.current.origin.program, Math.round(session.world.timeUs / 1000)]
    return linesView(plain(sentence`Undid "${undo.lines.join('; ')}". You are back in ${name}, at ${ms} ms.`))
  }
  return { commands: undo.commands, describe, undoneLines: undo.lines.length }
}

function translateBreak(session: Session, word: Word): Translation {
  const bug = findFaultyRule(session, word.text)
  if (bug === undefined)
    throw new ScenarioProblem(
      word.column,
      sentence`this protocol has no bug "${word.text}" to plant; break lists them`,
    )
  const setting = `rule.${bug.rule}=${bug.name}`
  const commands = changeSettings(session.copy(), [setting]).commands!
  const describe = (): View => {
    const alarm = drawAlarm(session.current, 0)
    const advice = toned(
      'dim',
      sentence`Your run violates nothing so far. Type find to search for one that does.`,
    )
    return linesView(
      toned('warn', sentence`Planted a bug: ${prose(bug.says)} (${setting}).`),
      ...(alarm.length > 0 ? alarm : [advice]),
    )
  }
  return { commands, describe }
}

function translateFix(session: Session): Translation {
  const settings = session.current.origin.rules.map((rule) => `rule.${rule.split('=')[0]}=correct`)
  const commands = changeSettings(session.copy(), settings).commands!
  return { commands, describe: () => linesView(plain(sentence`Repeated your run with the correct rules.`)) }
}

function answerWith(view: View | null): Translation | null {
  return view && { commands: [], describe: () => view }
}
