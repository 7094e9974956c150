/** The `why` command, which shows what led to a result. */
import { canonicalText } from '../../base/canonical.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { findLineStart } from '../lines/script.ts'
import { findNode } from '../nodeNames.ts'
import { ScenarioProblem } from '../problem.ts'
import { showCause } from '../prompt/looks.ts'
import { type Command, NOTHING, type Run } from '../session.ts'

/** Words that make `why` a question, but don't say what it is about. */
const ASKING =
  'is are was did does do has the it that this so not no still stuck blocked waiting leader win won lose lost fail failed reply violated happen happened'.split(
    ' ',
  )

export const why: Command = {
  name: 'why',
  aliases: ['explain'],
  yields: true,
  effect: 'observes',
  usage: 'why [NODE]',
  says: "Shows the messages behind the latest result, or behind a node's status.",
  example: 'why',
  run(session, words) {
    const run = session.current
    const nodes = words.map(({ text }) => (/^\d/.test(text) ? undefined : findNode(run, text)))
    const unknown = words.find(
      ({ text }, i) => !nodes[i] && !ASKING.includes(text.toLowerCase()) && !isMentioned(run, text),
    )
    if (unknown !== undefined)
      throw new ScenarioProblem(
        unknown.column,
        sentence`"${unknown.text}" doesn't occur in this run; the form is ${why.usage}`,
      )
    return { ...NOTHING, view: showCause(run, nodes.find(Boolean), findLineStart(session.script)) }
  },
  complete: ({ run }, before) => (before.length === 0 ? (run?.model.cluster.names ?? []) : []),
}

/** A question may quote a value, a status or a message, as in `why abort`. */
function isMentioned({ moments, worlds }: Run, word: string): boolean {
  const { nodes, clients } = worlds.at(-1)!
  const states = Object.values(nodes).map(({ state }) => state)
  const outputs = moments
    .slice(-100)
    .flatMap(({ outputs, sent }) => [...outputs, ...sent].map(({ body }) => body))
  return canonicalText([states, clients, outputs]).toLowerCase().includes(word.toLowerCase())
}
