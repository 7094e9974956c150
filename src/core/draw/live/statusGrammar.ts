/**
 * Classifies the English status that a protocol's picture declares, so that a sentence can be built around it.
 *
 * A status is free text, which an instructor's protocol can choose too, so only its grammar tells whether a node
 * "is now waiting" or "becomes leader". This is the only place that looks inside one, always before it is translated.
 */
import type { LiveNode } from '../../base/views/liveView.ts'

export interface StatusGrammar {
  /** Such as `in doubt`. */
  readonly isSituation: boolean
  /** Such as `waiting` or `still waiting`. */
  readonly isActivity: boolean
  /** Such as `waiting` or `committed`. */
  readonly isParticiple: boolean
  /** Such as `leader`. */
  readonly isOneWord: boolean
  /** Whether the node only follows a leader, so that its new term is hardly news. */
  readonly isFollower: boolean
  /** The plural of a status that is a whole predicate, such as `want view 2` for `wants view 2`. Otherwise null. */
  readonly pluralPredicate: string | null
}

export function statusGrammar(status: string): StatusGrammar {
  return {
    isSituation: status.startsWith('in '),
    isActivity: status.endsWith('ing'),
    isParticiple: /^\w+(?:ing|ed)$/.test(status),
    isOneWord: !status.includes(' '),
    isFollower: status === 'follower',
    pluralPredicate: /\d$/.test(status) ? status.replace(/^(\S+)s /, '$1 ') : null,
  }
}

/** Takes the term and its letter out of a protocol's untranslated status, such as `primary, view 2`. */
export function splitStatus(status: string, term: number | undefined): Pick<LiveNode, 'status' | 'term'> {
  if (term === undefined) return { status, term: null }
  const [, rest = status, letter = 'T', number] =
    /^(.*?),? ?\b([A-Za-z])(?:[a-z]+ )?(\d+)$/.exec(status) ?? []
  if (Number(number) !== term) return { status, term: writtenTerm('T', term) }
  // A status such as `wants view 2` makes no sense without its last words.
  const isWhole = /^(?:wants)?$/.test(rest)
  return {
    status: isWhole && rest !== '' ? status : rest,
    term: writtenTerm(letter.toUpperCase(), term),
  }
}

const TERM_NOUNS: { readonly [letter: string]: string } = {
  T: 'term',
  B: 'ballot',
  E: 'epoch',
  V: 'view',
  R: 'round',
}

function writtenTerm(letter: string, number: number): LiveNode['term'] {
  const noun = TERM_NOUNS[letter]
  return { number, letter, text: noun === undefined ? `${letter}${number}` : `${noun} ${number}` }
}
