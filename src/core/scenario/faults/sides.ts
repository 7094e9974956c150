/** Reads the groups of nodes that a command about links names, such as `n1 n2 | n3`, `{n1,n2} {n3}` or `n1->n2`. */
import { sentence } from '../../base/text/localizableText.ts'
import { nodeOf, withoutFillers } from '../commands/nodeWords.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Session } from '../session.ts'
import { endOf } from '../words.ts'
import { expandGroups } from './nodeGroups.ts'

export interface Sides {
  readonly groups: readonly (readonly string[])[]
  /** Whether only the messages from the first of two groups to the second are meant. */
  readonly isOneWay: boolean
  /** Whether the words speak of a link, as in `between n1 and n2`. */
  readonly isLink: boolean
}

const TOKEN = /<->|->|(?:(?!->)[\w-])+|[^\s,]/g
const BARS = ['|', '/', 'from', 'vs', '<->', '↔', 'with']
const ARROWS = ['>', '->', '→', 'to']
const OTHERS = ['rest', 'others', 'all', 'everyone', '*']
const LINK_WORDS = ['link', 'links', 'between']

/** Throws `ScenarioProblem` for an empty side, or a word that is no node. */
export function readSides(session: Session, words: readonly Word[]): Sides {
  const { names } = session.current.model.cluster
  const is = ({ text }: Word, list: readonly string[]): boolean =>
    list.includes(text) && !names.includes(text)
  const all = expandGroups(session, splitTokens(session, words))
  const tokens = withoutFillers(session, all, [...LINK_WORDS, 'of'])
  // In `from n1 to n2`, the first word separates nothing.
  if (tokens[0]?.text === 'from' && tokens.some(({ text }) => text === 'to')) tokens.shift()
  const named: Word[][] = [[]]
  for (const token of tokens) {
    if (token.text === '<')
      throw new ScenarioProblem(token.column, 'a one-way partition is written as SENDERS > RECEIVERS')
    if (is(token, [...BARS, ...ARROWS])) named.push([])
    else named.at(-1)!.push(token)
  }
  const arrow = tokens.findLast((token) => is(token, ARROWS))
  const example = (separator: string): string => [names[0], separator, ...names.slice(1)].join(' ')
  const hasEmptySide = named.length > 1 && named.some((group) => group.length === 0)
  if (arrow !== undefined && (named.length > 2 || hasEmptySide))
    throw new ScenarioProblem(
      arrow.column,
      sentence`a one-way fault has exactly two sides, such as: ${example('>')}`,
    )
  if (hasEmptySide)
    throw new ScenarioProblem(
      endOf(words),
      sentence`expected two sides with a bar between them, such as: ${example('|')}`,
      '|',
    )

  const own = named.map((group) => group.flatMap((word) => (is(word, OTHERS) ? [] : nodeOf(session, [word]))))
  const others = names.filter((name) => !own.flat().includes(name))
  const groups = own.map((group, i) =>
    named.length > 1 && named[i]!.some((word) => is(word, OTHERS)) ? [...group, ...others] : group,
  )
  const twice = groups.flat().find((name, i, list) => list.indexOf(name) !== i)
  if (twice !== undefined)
    throw new ScenarioProblem(
      (tokens.find(({ text }) => text === twice) ?? tokens[0]!).column,
      sentence`${twice} is on both sides`,
    )
  const isLink = all.some((token) => is(token, LINK_WORDS))
  return { groups: groups.filter((group) => group.length > 0), isOneWay: arrow !== undefined, isLink }
}

/** Brackets and `n1-n2` become bars. So do the spaces in `n1,n2 n3`, if nothing else separates the sides. */
function splitTokens(session: Session, words: readonly Word[]): Word[] {
  const { names } = session.current.model.cluster
  const parts = words.map(({ text, column }) =>
    Array.from(text.matchAll(TOKEN), (part) => ({ text: part[0], column: column + part.index })),
  )
  const bar = ({ column }: Word): Word => ({ text: '|', column })
  const hasSeparator = parts
    .flat()
    .some(({ text }) => [...BARS, ...ARROWS].includes(text) || /[[{(]/.test(text))
  if (!hasSeparator && words.some(({ text }) => /\w,\w/.test(text)))
    return parts.flatMap((part, i) => (i > 0 && part[0] ? [bar(part[0]), ...part] : part))
  return parts.flat().flatMap((token, i, tokens): Word[] => {
    const ends = names.includes(token.text) ? [] : token.text.split('-')
    if (ends.length === 2 && ends.every((end) => names.includes(end)))
      return [{ ...token, text: ends[0]! }, bar(token), { ...token, text: ends[1]! }]
    if (/^[\]})]$/.test(token.text)) return /^[[{(]$/.test(tokens[i + 1]?.text ?? '') ? [bar(token)] : []
    return /^[[{(]$/.test(token.text) ? [] : [token]
  })
}
