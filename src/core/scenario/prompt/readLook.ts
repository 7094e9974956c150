/** Reads a line that only looks at the run, such as `n1`, `status` or `what is the log of the leader`. */
import { currentSetting } from '../../../migrations/scenario/formerWords.ts'
import { ownValue } from '../../base/ownValue.ts'
import type { View } from '../../base/views/view.ts'
import { findNode, isLeaderWord } from '../nodeNames.ts'
import type { Session } from '../session.ts'
import { showLeader, showOutputs } from './looks.ts'
import { showNode, showVariable } from './variables.ts'

/** A topic of `show`, or a view of its own. */
export type Look = { readonly topic: string } | { readonly view: View }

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

const RESULTS = ['decision', 'decisions', 'decided', 'chosen', 'outcome', 'outcomes', 'outputs', 'results']

/** Words that only make a look a sentence, as in `what is the state of n1`. */
const ASKING =
  'show print inspect dump display list view describe what who which is are the of on in all me current node / *'.split(
    ' ',
  )

/** Returns null unless the line names at most one of the `topics` and one node, in any order. */
export function readLook({ run }: Session, line: readonly string[], topics: readonly string[]): Look | null {
  if (run === null) return null
  const { names, roleOf } = run.model.cluster
  const texts = line.flatMap((word) => (names.includes(word.split('.')[0]!) ? word.split('.') : word))
  const words = texts.filter((word) => names.includes(word) || !ASKING.includes(word.toLowerCase()))
  const findTopic = (word: string): string | undefined =>
    names.includes(word)
      ? undefined
      : (ownValue(TOPICS, word) ?? topics.find((one) => one === currentSetting(word)))
  const topic = words.map(findTopic).findLast(Boolean)
  const [word, ...others] = words.filter((one) => findTopic(one) === undefined)
  if (word === undefined) {
    const isBare = ['inspect', 'dump'].includes(texts[0]!) && texts.length === 1
    if (topic !== 'state' && !isBare) return topic === undefined ? null : { topic }
    return { view: { kind: 'stack', views: names.map((node) => showNode(run, node)) } }
  }
  const isField = texts.length > line.length
  const asksWho = texts[0]?.toLowerCase() === 'who'
  const variable =
    (topic === undefined && !asksWho) || isField ? showVariable(run, words[0]!, words.slice(1)) : null
  if (variable !== null) return { view: variable }
  if (others.length > 0 || isField || (/^\d/.test(word) && texts.length === 1)) return null
  if (RESULTS.includes(word) && !names.includes(word)) return { view: showOutputs(run) }
  const holders = names.filter((name) => `${roleOf[name]}s` === word)
  if (holders.length > 0 && !names.includes(word) && topic !== 'timeline')
    return { view: { kind: 'stack', views: holders.map((node) => showNode(run, node)) } }
  const node = findNode(run, word)
  const isTitle = isLeaderWord(word) && topic === undefined && !names.includes(word)
  if (isTitle && (node === undefined || !Object.values(roleOf).includes(word)))
    return { view: showLeader(run, word) }
  if (node === undefined) return null
  if (topic === 'disk') return { topic }
  return ['log', 'state', 'cluster'].includes(topic ?? 'state') ? { view: showNode(run, node) } : null
}
