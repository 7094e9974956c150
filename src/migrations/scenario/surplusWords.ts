/**
 * Reads the lines that releases up to 1.5 have stored. They ignored the words after a complete command, so `heal n1 n2`
 * healed every link, and `run 2 seconds` ran for 2 ms. Those words move into a comment.
 */
import { markFormerNumber } from './formerNumbers.ts'

const MARK = '# ignored when this was saved:'
const WORD = /(?:"[^"]*"|[^\s"]|"(?=[^"]*$))+/g

/** The number of arguments that each of the simple commands read. */
const ARGUMENTS: { readonly [command: string]: number } = {
  heal: 0,
  token: 0,
  restart: 1,
  pause: 1,
  resume: 1,
  back: 1,
  goto: 1,
  watch: 1,
  save: 1,
  load: 1,
  replay: 1,
  help: 1,
  protocols: 1,
  branch: 2,
  compare: 3,
}
const SHOWN: { readonly [topic: string]: number } = { timeline: 3, code: 3, flaw: 2, spans: 3, tree: 3 }
const TOPICS =
  /^(?:timeline|state|cluster|network|wire|disk|history|properties|choices|costs|moves|log|votes|spans|tree|idea|code|flaw)$/

/** Those releases gave such an id to each cell that they saved in a notebook. */
export function isReleasedCell(id: string | null): boolean {
  return /^run-[0-9a-f]{6}(?:-\d+)?$/.test(id ?? '')
}

export function migrateLines(text: string): string {
  return text
    .split('\n')
    .map((line) => markFormerNumber(migrateLine(line)))
    .join('\n')
}

/** Returns the words that `migrateLines` has set aside in a line, or null. */
export function findIgnoredWords(line: string): string | null {
  return line.split(`${MARK} `)[1]?.split('  #')[0] ?? null
}

function migrateLine(line: string): string {
  const all = Array.from(line.matchAll(WORD), (match) => ({ text: match[0], at: match.index }))
  const comment = all.find(({ text }) => text.startsWith('#'))
  const [name, ...args] = all.filter(({ at }) => at < (comment?.at ?? line.length))
  const unused = name === undefined ? [] : listUnused(name.text, args)
  if (unused.length === 0) return line
  const write = (words: readonly Word[]): string => words.map(({ text }) => text).join(' ')
  const used = write([name!, ...args.filter((word) => !unused.includes(word))])
  return `${line.slice(0, name!.at)}${used}  ${MARK} ${write(unused)}${comment ? `  ${line.slice(comment.at)}` : ''}`
}

interface Word {
  readonly text: string
}

function listUnused(name: string, args: readonly Word[]): readonly Word[] {
  const [first = '', second = ''] = args.map(({ text }) => text)
  const plain = args.filter(({ text }) => text.indexOf('=') <= 0)
  if (Object.hasOwn(ARGUMENTS, name)) return args.slice(ARGUMENTS[name])
  switch (name) {
    case 'step':
      return /^(?:\d+|over)$/.test(first) ? args.slice(1) : []
    case 'run': {
      const words = args.filter(({ text }) => text !== 'pick=random')
      if (words[0]?.text === 'until') return words.slice(words.length === 3 ? 2 : 4)
      return /^[\d.]+(?:ms|s)?$/.test(words[0]?.text ?? '') ? words.slice(1) : []
    }
    case 'crash':
      if (plain[1] === undefined) return args.slice(1).filter(({ text }) => !text.startsWith('disk='))
      return plain[1].text === 'process' ? args.slice(1).filter((word) => word !== plain[1]) : []
    case 'deliver':
      return first === 'all' ? args.slice(1) : afterSelector(plain)
    case 'drop':
    case 'dup':
      return afterSelector(args)
    case 'corrupt':
      return afterSelector(plain)
    case 'delay': {
      const by = args.findIndex(({ text }) => text === 'by')
      return by < 0 ? [] : [...afterSelector(args.slice(0, by)), ...args.slice(by + 2)]
    }
    case 'fire':
      return plain.slice(3)
    case 'concurrency':
      return plain.slice(1)
    case 'byzantine':
    case 'traitor':
      return second === 'replay' ? args.slice(3) : []
    case 'show':
      return TOPICS.test(first) && !args.some(({ text }) => text === 'at')
        ? args.slice(SHOWN[first] ?? 1)
        : []
    default:
      return []
  }
}

/** A selector was `TYPE [[to] NODE] [from NODE]`. */
function afterSelector(words: readonly Word[]): readonly Word[] {
  const keyword = words.length > 2 && words[2]!.text !== 'from' ? words[1]!.text : undefined
  const fromAt = keyword === 'from' ? 1 : keyword === 'to' ? 3 : 2
  return words[fromAt]?.text === 'from' ? words.slice(words.length === fromAt + 1 ? fromAt : fromAt + 2) : []
}
