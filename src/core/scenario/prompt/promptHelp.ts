/** Explains the words that a cluster adds to the language: its verbs and its properties. */
import { data, prose, sentence } from '../../base/text/localizableText.ts'
import { type Line, linesView, plain, toned, type View } from '../../base/views/view.ts'
import { formatValue } from '../../draw/labels.ts'
import type { Session } from '../session.ts'
import {
  findVerb,
  listPositionalFields,
  listReceivers,
  listVerbs,
  type Verb,
  writeExample,
  writeUsage,
} from '../verbs/verbs.ts'
import { countRows, MAX_ROWS } from './eventRows.ts'

/** Lists the verbs, or says how a protocol without any starts. */
export function drawVerbs(session: Session): Line[] {
  const verbs = listVerbs(session)
  if (verbs.length === 0)
    return [plain(sentence`Its nodes act by themselves, without requests. Type run, or step.`)]
  const column = Math.max(...verbs.map((verb) => writeUsage(verb).length)) + 2
  const described = verbs.map((verb) => [
    ...toned('code', data(writeUsage(verb).padEnd(column))),
    ...toned('dim', prose(verb.says)),
  ])
  if (countRows(described) < MAX_ROWS) return described
  return [
    toned('code', data(verbs.map(writeUsage).join(' · '))),
    toned('dim', sentence`To have one explained, type: ${`help ${verbs[0]!.name}`}`),
  ]
}

/** Returns the help on a verb or a property of the cluster, or null if the word is neither. */
export function explainWord(session: Session, word: string): View | null {
  const verb = findVerb(session, word)
  if (verb !== undefined) return explainVerb(session, verb)
  const says = session.run?.model.properties.find(({ name }) => name === word)?.says
  return says === undefined
    ? null
    : linesView([...toned('code', data(word)), ...plain(data(' · ')), ...plain(prose(says))])
}

function explainVerb({ current: run }: Session, verb: Verb): View {
  const positional = listPositionalFields(verb)
  const options = Object.entries(verb.fields).flatMap(([field, value]) =>
    positional.includes(field) ? [] : [`[${field}=${formatValue(value)}]`],
  )
  const receivers = listReceivers(run, verb)
  const example = writeExample(run, verb)
  const receiver =
    receivers.length === 1
      ? sentence`It goes to ${receivers[0]!}, and runs until the reply.`
      : sentence`It goes to the leader, or to the first running node of ${receivers.join(' ')}, and runs until the reply.`
  const examples = [
    example,
    ...(receivers.length > 1 ? [`${example} at ${receivers[1]}`] : []),
    `send ${example}`,
  ]
  return linesView(
    toned(
      'strong',
      data([writeUsage(verb), ...options, ...(receivers.length > 1 ? ['[at NODE]'] : [])].join(' ')),
    ),
    plain(prose(verb.says)),
    plain(receiver),
    [...toned('dim', sentence`For example:`), ...toned('code', data(` ${examples.join(' · ')}`))],
  )
}
