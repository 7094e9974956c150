/** Tells whether what a line names is there now. A random script skips a line otherwise, instead of waiting for it. */
import { leadersOf } from '../../draw/clusterView.ts'
import type { Session } from '../session.ts'
import { positional } from '../warnings.ts'
import { splitWords, textsOf } from '../words.ts'
import { isPlainSelector, matchingMessages } from './messages.ts'
import { findFollower } from './nodeWords.ts'

const ON_MESSAGE = ['deliver', 'drop', 'dup', 'delay', 'corrupt']

/** Returns which message, leader or crashed node the line lacks, or null. */
export function findAbsence(session: Session, line: string): string | null {
  if (session.run === null) return null
  const { model } = session.run
  const { nodes } = session.world
  const [name = '', ...words] = textsOf(positional(splitWords(line)))
  const [first = ''] = words
  if (ON_MESSAGE.includes(name)) {
    const selector = words.includes('by') ? words.slice(0, words.indexOf('by')) : words
    const isType = isPlainSelector(selector) && !/^(?:\d|(?:all|every|next)$|$)|>/.test(first)
    const isAbsent = isType && matchingMessages(session, selector).length === 0
    return isAbsent ? `no ${selector.join(' ')} is in flight` : null
  }
  if (name === 'restart' && nodes[first]?.up) return `${first} is up`
  const roles = words.filter((word) => (word === 'leader' || word === 'follower') && !(word in nodes))
  if (roles.length === 0 || name === 'run') return null
  if (leadersOf(model, session.world).length !== 1) return 'no single node is the leader'
  if (name === 'restart') return `the ${roles[0]} is up`
  return roles.includes('follower') && findFollower(session) === undefined
    ? 'no node follows the leader'
    : null
}
