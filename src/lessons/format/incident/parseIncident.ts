/** Parses an incident from Markdown. The text before its first cell is the ticket, and after its last the debrief. */
import { attempt } from '../../../core/base/errors.ts'
import { dropComments, stripComments } from '../../../core/draw/markdown/comments.ts'
import { lexBlocks } from '../../../core/draw/markdown/lexer.ts'
import { suggest } from '../../../core/scenario/words.ts'
import { stripCommands } from '../comments/cellComments.ts'
import { checkedText, LessonProblem, splitFront } from '../parseLesson.ts'
import { splitAtSeparator } from '../readCell.ts'
import {
  type Change,
  type Episode,
  type Incident,
  LOG_KINDS,
  type LogTemplate,
  type ScriptLine,
} from './incident.ts'

const FIELDS = ['title', 'lesson', 'source']
export const INCIDENT_CELL_KINDS = ['system', 'episode', 'logs', 'cause', 'fix', 'proof']
/** A word of a cell's first line. Only a quoted `victim=` may contain spaces. */
const WORD = /victim=(["']).*?\1(?!\S)|\S+/g
const CASE = /^if ([\w -]+): (.*)$/gm
const [MIN_CAUSES, MAX_CAUSES, MAX_FIXES] = [2, 5, 9]

interface Block {
  readonly kind: string
  readonly words: readonly string[]
  readonly text: string
  readonly line: number
}

type Fail = (line: number, reason: string) => never

/** `file` is a path such as `incidents/charged-twice.md`. Throws `LessonProblem` at the first error. */
export function parseIncident(file: string, source: string): Incident {
  const fail: Fail = (line, reason) => {
    throw new LessonProblem(file, line, reason)
  }
  const id = /\/([a-z][a-z0-9-]*)\.md$/.exec(file)?.[1]
  if (id === undefined) fail(1, 'an incident has a name in lowercase, such as charged-twice.md')
  const { front, body, bodyLine } = splitFront(file, checkedText(file, source))
  for (const [name, value] of Object.entries(front.fields))
    if (!FIELDS.includes(name) || typeof value !== 'string')
      fail(front.lineOf(name), `"${name}" must be a text, and one of the fields ${FIELDS.join(', ')}`)
  const { title, lesson, source: report = null } = front.fields as { [field: string]: string | undefined }
  if (title === undefined || lesson === undefined) fail(1, 'the front matter needs "title" and "lesson"')
  if (report !== null && !/^https?:\/\/\S+$/.test(report))
    fail(front.lineOf('source'), '"source" is the address of the real report, starting with https://')

  const { blocks, ticket, debrief } = splitBody(stripComments(body), bodyLine, fail)
  const all = (kind: string): Block[] => blocks.filter((block) => block.kind === kind)
  const between = (kind: string, min: number, max: number): Block[] => {
    const { length } = all(kind)
    if (length < min) fail(bodyLine, `an incident needs at least ${min} of the cell "${kind}"`)
    if (length > max) fail(all(kind)[max]!.line, `an incident has at most ${max} of the cell "${kind}"`)
    return all(kind)
  }
  const [system, logs, proof] = ['system', 'logs', 'proof'].map((kind) => between(kind, 1, 1)[0]!) as [
    Block,
    Block,
    Block,
  ]
  const symptom =
    settingOf(system, 'symptom') ?? fail(system.line, 'name the property that is violated: symptom=NAME')
  const victim = settingOf(system, 'victim')?.replace(/^(["'])(.*)\1$/, '$2') ?? null
  if (victim !== null && attempt(() => new RegExp(victim), null) === null)
    fail(system.line, `victim=${victim} is not a regular expression`)
  if (!linesOf(system)[0]?.text.startsWith('cluster '))
    fail(system.line, 'the system starts with a cluster command')
  if (!linesOf(proof).at(-1)?.text.startsWith('explore '))
    fail(proof.line, 'the proof ends with an explore command')
  if (ticket === '') fail(bodyLine, 'write the ticket above the first cell')
  const shows = (settingOf(system, 'shows')?.split(',') ?? []).map((entry) => {
    const [, nodes, value] = /^(.+):(.+)$/.exec(entry) ?? fail(system.line, 'write shows=NODE|NODE:VALUE,...')
    return { nodes: nodes!.split('|'), value: value! }
  })
  const causes = changesOf(between('cause', MIN_CAUSES, MAX_CAUSES), fail)
  const fixes = changesOf(between('fix', 2, MAX_FIXES), fail)
  for (const { cases, line } of fixes)
    for (const name of cases.flatMap((one) => one.causes))
      if (!causes.some((cause) => cause.id === name)) fail(line, `no cause is called "${name}"`)
  return {
    id,
    file,
    title: dropComments(title),
    lesson,
    source: report,
    ticket,
    debrief,
    symptom,
    victim,
    shows,
    causes,
    fixes,
    system: linesOf(system),
    episodes: between('episode', 1, Infinity).map((block) => episodeOf(block, fail)),
    logs: linesOf(logs).map((line) => templateOf(file, line, fail)),
    proof: { words: proof.words, commands: linesOf(proof) },
  }
}

/** Returns an incident's file without the text between its cells. */
export function stripAuthorsText(source: string): string {
  const tokens = lexBlocks(source)
  const isCell = (token: (typeof tokens)[number]): boolean =>
    token.type === 'code' && INCIDENT_CELL_KINDS.includes(String(token.lang).split(/\s/)[0]!)
  const [first, last] = [tokens.findIndex(isCell), tokens.findLastIndex(isCell)]
  return tokens
    .map((token, i) =>
      i < first || i >= last ? token.raw : isCell(token) ? `${token.raw.trimEnd()}\n\n` : '',
    )
    .join('')
}

/** Text between the cells is for authors, and is dropped. */
function splitBody(
  body: string,
  firstLine: number,
  fail: Fail,
): { blocks: Block[]; ticket: string; debrief: string } {
  const blocks: Block[] = []
  const prose = ['']
  let line = firstLine
  for (const token of lexBlocks(body)) {
    const [kind = '', ...words] = token.type === 'code' ? (String(token.lang ?? '').match(WORD) ?? []) : []
    const near = suggest(kind, INCIDENT_CELL_KINDS, null)
    if (token.type === 'code' && INCIDENT_CELL_KINDS.includes(kind)) {
      blocks.push({ kind, words, text: token.text, line })
      prose.push('')
    } else if (words.length > 0 && near !== null) fail(line, `an incident has no cell "${kind}"; ${near}`)
    else prose[prose.length - 1] += token.raw
    line += token.raw.split('\n').length - 1
  }
  return { blocks, ticket: prose[0]!.trim(), debrief: prose.at(-1)!.trim() }
}

function settingOf({ words }: Block, name: string): string | null {
  return words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1) ?? null
}

/** Returns the lines below the separator, or all of them if there is none. */
function linesOf({ text, line }: Block): ScriptLine[] {
  const lines = text.split('\n').map((one, i) => ({ text: one.trim(), line: line + 1 + i }))
  const script = lines.slice(lines.findIndex((one) => one.text === '----') + 1)
  return stripCommands(script.map((one) => ({ ...one, text: dropComments(one.text) }))).filter(
    (one) => one.text !== '',
  )
}

function episodeOf(block: Block, fail: Fail): Episode {
  const [says, below] = splitAtSeparator(dropComments(block.text))
  if (says === '' || below === '')
    fail(block.line, 'an episode has a sentence, a line "----", and then its commands')
  const stray = block.words.find((word) => !/^(?:times=\d\d?(?:\.\.\d\d?)?|at=end)$/.test(word))
  if (stray !== undefined)
    fail(block.line, `an episode takes times=2, times=1..3 or at=end; found "${stray}"`)
  const [min = 1, max = min] =
    settingOf(block, 'times')
      ?.split('..')
      .map(Number)
      .sort((a, b) => a - b) ?? []
  return {
    says: oneLine(says),
    commands: linesOf(block),
    times: [min, max],
    isLast: settingOf(block, 'at') !== null,
  }
}

function templateOf(file: string, { text: row, line }: ScriptLine, fail: Fail): LogTemplate {
  const [, word, name = '', filters = '', text = ''] =
    /^(\S+) +(\S+)((?: +\S+=\S+)*) +:: +(\S.*)/.exec(row) ?? []
  const kind = LOG_KINDS.find((one) => one === word)
  if (kind === undefined)
    fail(
      line,
      `a log line is written "got event :: received {tx}", and starts with one of ${LOG_KINDS.join(', ')}`,
    )
  const where = [...filters.matchAll(/(\S+?)=(\S+)/g)].map(([, field, value]) => [field!, value!] as const)
  return { file, line, kind, name, where, text }
}

function changesOf(blocks: readonly Block[], fail: Fail): Change[] {
  return blocks.map((block) => {
    const { kind, line } = block
    const id = settingOf(block, 'id')
    const words = block.words.filter((word) => !word.startsWith('id='))
    const [says, note] = splitAtSeparator(dropComments(block.text))
    if (id === null || says === '' || words.length === 0 || words.some((word) => !word.includes('=')))
      fail(
        line,
        `a ${kind} needs id=NAME, settings for the cluster such as rule.consume=no-inbox, and a sentence`,
      )
    if (blocks.find((other) => settingOf(other, 'id') === id) !== block)
      fail(line, `another ${kind} is called "${id}"`)
    const cases = [...note.matchAll(CASE)].map(([, ids, text]) => ({ causes: ids!.split(/ +/), note: text! }))
    return { id, says: oneLine(says), note: oneLine(note.replace(CASE, '').trim()), cases, words, line }
  })
}

function oneLine(text: string): string {
  return text.replace(/\s*\n\s*/g, ' ')
}
