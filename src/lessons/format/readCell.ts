/** Parses a lesson cell from a fenced code block. */

import { joinCjkLines } from '../../core/draw/cjk.ts'
import { dropComments } from '../../core/draw/markdown/comments.ts'
import { parseScenario } from '../../core/scenario/play.ts'
import { SEPARATOR } from '../../core/scenario/recording/separator.ts'
import { isEventPattern } from '../../core/scenario/requiredEvents.ts'
import { startsServers } from '../../systems/lab/labScript.ts'
import { parseAlgorithm } from './algorithm/parseAlgorithm.ts'
import { CellProblem } from './cellProblem.ts'
import type {
  AlgorithmCell,
  Cell,
  ChallengeCell,
  ClaimCell,
  ClaimVerdict,
  Flaw,
  PredictCell,
  Proof,
  ProofPart,
  QuestionCell,
  RunCell,
  ScenarioCell,
  TypeScriptCell,
} from './lesson.ts'
import { isAppCell } from './lesson.ts'

export const CELL_KINDS: readonly string[] = [
  'scenario',
  'ts',
  'predict',
  'claim',
  'challenge',
  'question',
  'lab',
  'algorithm',
]
const VERDICTS: readonly ClaimVerdict[] = ['true', 'cond', 'imprecise', 'false', 'opinion']
const PARTS: readonly ProofPart[] = ['literal', 'fixed', 'with', 'without', 'holds', 'mutant', 'numbers']

/** The proof parts that each verdict requires. */
const REQUIRED_PARTS: { readonly [verdict in ClaimVerdict]: readonly ProofPart[] } = {
  false: ['literal', 'fixed'],
  imprecise: ['literal', 'fixed'],
  cond: ['with', 'without'],
  true: ['holds', 'mutant'],
  opinion: ['numbers'],
}

/** Matches the info string of a block of application code. */
export const APP_FENCE = /^ts\s+app(?=\s|$)/

/**
 * Returns true if a fenced block is a cell. A `ts` block with no id and no output is display-only, and so are
 * a `ts app`, `question` or `lab` block with no id, a `lab` block that starts no servers and an `algorithm` block with
 * no protocol.
 */
export function isCell(lang: string, text: string): boolean {
  const kind = lang.split(/\s/)[0]!
  if (kind === 'question' || APP_FENCE.test(lang)) return /\sid=/.test(lang)
  if (kind === 'algorithm') return /\sprotocol=/.test(lang)
  if (kind === 'lab') return /\sid=/.test(lang) && startsServers(parseScenario(text).commands[0]?.text)
  return CELL_KINDS.includes(kind) && (lang.trim() !== 'ts' || SEPARATOR.test(text))
}

/** Matches whitespace that is followed by an even number of quotes. */
const OUTSIDE_QUOTES = /\s+(?=(?:[^"]*"[^"]*")*[^"]*$)/

const FENCE_OF_CELL = new RegExp(`^ {0,3}(?:\`{3,}|~{3,})(${CELL_KINDS.join('|')})\\b`, 'm')

/**
 * Detects a missing closing fence. If the text of `cell` contains another cell's opening fence, returns that
 * cell's kind. Otherwise returns null.
 */
export function swallowedKind(cell: Cell): string | null {
  const expected = 'expected' in cell ? cell.expected : null
  return FENCE_OF_CELL.exec(`${cell.source}\n${expected ?? ''}`)?.[1] ?? null
}

/**
 * Parses a cell. `lang` is the info string of the opening fence, which is on `line`. Throws `CellProblem` at
 * the first error.
 */
export function readCell(lang: string, text: string, line: number, position: number): Cell {
  if (APP_FENCE.test(lang))
    return {
      ...(readCell(lang.replace(APP_FENCE, 'ts'), text, line, position) as TypeScriptCell),
      isApp: true,
    }
  const [kind, ...words] = lang.trim().split(/^lab\s/.test(lang) ? OUTSIDE_QUOTES : /\s+/)
  const info = infoOf(words)
  const id = info.get('id') ?? `cell-${position}`
  // These settings must not outdate the learner's saved answer.
  const source = [...words.filter((word) => !/^(?:id|review|shuffle|limit|preview)=/.test(word)), text].join(
    '\n',
  )
  switch (kind) {
    case 'scenario':
      return {
        ...runCell(kind, id, text, line),
        ...eventsOf(info.get('occurs')),
        ...(info.get('gives-up') === 'yes' && { givesUp: true }),
      }
    case 'ts':
      return runCell(kind, id, text, line)
    case 'lab': {
      const { own: _, ...run } = runCell('scenario', id, text, line) as ScenarioCell
      return { ...run, kind, recorded: info.get('recorded')?.replaceAll('"', '') || null }
    }
    case 'algorithm':
      return { ...algorithmOf(info, dropComments(text)), line }
    case 'predict':
      return { ...predictOf(id, dropComments(text)), line, source, ...predictSettings(info) }
    case 'claim':
      return { ...claimOf(info, dropComments(text)), line, source }
    case 'question':
      return { ...questionOf(id, info, dropComments(text)), line, source }
    default:
      // Hints are not part of the source, so adding one doesn't outdate the learner's saved attempt.
      return { ...challengeOf(id, info, dropComments(text), line), line, source: withoutHints(source) }
  }
}

/** Builds a runnable cell from the text between its fences. The opening fence is on `line`. */
export function runCell(kind: RunCell['kind'], id: string, text: string, line: number): RunCell {
  const source = text.split(SEPARATOR)[0]!.trimEnd()
  const { commands, ...recording } = parseScenario(text)
  const run = { id, source, ...recording, own: null, line }
  return kind === 'ts'
    ? { kind, ...run }
    : { kind, ...run, commands: commands.map((c) => ({ ...c, line: c.line + line })) }
}

/** Builds a cell of the same kind, id and place from another text. */
export function rebuildCell(cell: RunCell, text: string): RunCell {
  const { release } = cell
  const rebuilt = { ...(release && { release }), ...runCell(cell.kind, cell.id, text, cell.line) }
  return rebuilt.kind === 'ts' && isAppCell(cell) ? { ...rebuilt, isApp: true } : rebuilt
}

function algorithmOf(info: ReadonlyMap<string, string>, text: string): Omit<AlgorithmCell, 'line'> {
  const [id, protocol] = [info.get('id'), info.get('protocol')]
  if (!id || !protocol || info.size > 2)
    throw new CellProblem('an algorithm takes an id and a protocol, such as: algorithm id=card protocol=zab')
  const source = text.split(SEPARATOR)[0]!.trimEnd()
  const { expected } = parseScenario(text)
  return { kind: 'algorithm', id, source, expected, algorithm: parseAlgorithm(protocol, source) }
}

function eventsOf(value: string | undefined): Pick<ScenarioCell, 'occurs'> {
  if (value === undefined) return {}
  const occurs = value.split(',')
  const invalid = occurs.find((event) => !isEventPattern(event))
  if (invalid === undefined) return { occurs }
  throw new CellProblem(
    `an event is written TYPE[@NODE][:FIELD=VALUE], such as occurs=decide@rm1:decision=commit; found "${invalid}"`,
  )
}

export function infoOf(words: readonly string[]): Map<string, string> {
  return new Map(
    words.map((word) => {
      const at = word.indexOf('=')
      if (at <= 0) throw new CellProblem(`expected name=value after the kind of the cell, found "${word}"`)
      return [word.slice(0, at), word.slice(at + 1)]
    }),
  )
}

function predictOf(id: string, text: string): Omit<PredictCell, 'source' | 'line'> {
  const [question = '', ...items] = text.split(/^- (?=\[[ x]\])/m)
  const answers = items.map((item) => {
    const [head = '', ...rest] = item.replace(/\s*\n\s*/g, ' ').split('::')
    return { text: head.slice(4).trim(), right: head.startsWith('[x]'), reason: rest.join('::').trim() }
  })
  if (answers.length < 2)
    throw new CellProblem('a prediction needs at least two answers, each "- [ ] answer :: reason"')
  if (!answers.some((answer) => answer.right))
    throw new CellProblem('a prediction needs a right answer, "- [x] answer :: reason"')
  const bare = answers.find((answer) => answer.reason === '')
  if (bare !== undefined) throw new CellProblem(`the answer "${bare.text}" needs a reason after "::"`)
  return { kind: 'predict', id, question: question.replace(/\s*\n\s*/g, ' ').trim(), answers }
}

function predictSettings(
  info: ReadonlyMap<string, string>,
): Pick<PredictCell, 'review' | 'shuffle' | 'preview' | 'isProblem' | 'see'> {
  const see = info.get('see')
  const shuffle = info.get('shuffle')
  return {
    ...(info.get('problem') === 'yes' && { isProblem: true, preview: false, ...(see && { see }) }),
    ...(info.get('review') === 'yes' && { review: true }),
    ...(info.get('preview') === 'no' && { preview: false }),
    ...((shuffle === 'yes' || shuffle === 'no') && { shuffle: shuffle === 'yes' }),
  }
}

function questionOf(
  id: string,
  info: ReadonlyMap<string, string>,
  text: string,
): Omit<QuestionCell, 'source' | 'line'> {
  const [question, answer] = splitAtSeparator(text)
  if (question === '' || answer === '')
    throw new CellProblem('a question cell needs a question and an answer; separate them with a line "----"')
  return { kind: 'question', id, question, see: info.get('see') ?? null, ...answerOf(answer) }
}

/** Matches an answer that ends with a list under `Key points:`, a paragraph `Follow-up:` and its answer, or both. */
const ANSWER =
  /^(?<answer>[\s\S]*?\S)(?:\n\nKey points:\n+(?<points>- .*(?:\n(?:- | +\S).*)*))?(?:\n\nFollow-up: (?<asked>.+(?:\n.+)*)\n\n(?<reply>[\s\S]+))?$/

function answerOf(text: string): Pick<QuestionCell, 'answer' | 'keyPoints' | 'followUp'> {
  const { answer = text, points, asked, reply = '' } = ANSWER.exec(text)?.groups ?? {}
  const oneLine = (lines: string): string => joinCjkLines(lines).replace(/\s+/g, ' ').trim()
  return {
    answer,
    ...(points !== undefined && { keyPoints: points.split(/^- /m).slice(1).map(oneLine) }),
    ...(asked !== undefined && { followUp: { question: oneLine(asked), answer: reply } }),
  }
}

/** Returns the text above and below the first separator, trimmed. */
export function splitAtSeparator(text: string): readonly [above: string, below: string] {
  const found = SEPARATOR.exec(text)
  if (found === null) return [text.trim(), '']
  return [text.slice(0, found.index).trim(), text.slice(found.index + found[0].length).trim()]
}

function claimOf(info: ReadonlyMap<string, string>, text: string): Omit<ClaimCell, 'source' | 'line'> {
  const id = info.get('id')
  const verdict = info.get('verdict') as ClaimVerdict
  if (id === undefined) throw new CellProblem('a claim needs an id, such as id=2PC-1')
  if (!VERDICTS.includes(verdict))
    throw new CellProblem(`a claim needs verdict= and one of ${VERDICTS.join(', ')}`)
  const proof: Proof[] = []
  for (const [name, value] of info) {
    if (['id', 'verdict', 'flaw', 'about'].includes(name)) continue
    if (!PARTS.includes(name as ProofPart))
      throw new CellProblem(`a claim has no part "${name}"; it has ${PARTS.join(', ')}, flaw, about`)
    for (const one of value.split(',')) {
      const [cell = '', property, steps] = one.split(':')
      proof.push({
        part: name as ProofPart,
        cell,
        property: property ?? null,
        steps: steps === undefined ? null : Number(steps),
      })
    }
  }
  const missing = REQUIRED_PARTS[verdict].find((part) => !proof.some((p) => p.part === part))
  if (missing !== undefined)
    throw new CellProblem(
      `a claim that is ${verdict} needs ${REQUIRED_PARTS[verdict].join(' and ')}: "${missing}=CELL:PROPERTY" is missing`,
    )
  const about = info.get('about')?.split(',')
  const { statement: rest, ...flaws } = flawOf(info.get('flaw'), text)
  const [statement, conclusion] = splitAtSeparator(rest)
  const optional = { ...(about && { about }), ...(conclusion !== '' && { conclusion }) }
  return { kind: 'claim', id, verdict, proof, statement, ...optional, ...flaws }
}

/** Matches the paragraph of a claim in which the author justifies `flaw=none`. */
const NO_FLAW = /^No flaw: ?((?:(?!----\s*$).+\n?)*)/m

/** Parses the value of `flaw=`. For `none`, also extracts the justification from the statement. */
function flawOf(value: string | undefined, text: string): Pick<ClaimCell, 'statement' | 'flaws' | 'noFlaw'> {
  // Values may contain commas, as in `amounts=1,1,0`, so split only before `CELL:` or a final `none`.
  const items = value?.split(/,(?=[^,:=+]+:|none$)/) ?? []
  const flaws = items.filter((item) => item !== 'none').map(readFlaw)
  if (flaws.length === items.length) return { statement: text.trim(), flaws, noFlaw: null }
  const noFlaw = NO_FLAW.exec(text)?.[1]?.replace(/\s+/g, ' ').trim() ?? ''
  if (noFlaw === '')
    throw new CellProblem('flaw=none needs a reason: add a line to the claim that begins with "No flaw: "')
  return { statement: text.replace(NO_FLAW, '').trim(), flaws, noFlaw }
}

function readFlaw(item: string): Flaw {
  const at = item.indexOf(':')
  const words = item.slice(at + 1).split('+')
  if (at > 0 && !words.includes('')) return { cell: item.slice(0, at), words }
  throw new CellProblem(
    `a flaw is written flaw=CELL:WORD, such as flaw=fixed:rule.forceVote=never, or flaw=none; found "${item}"`,
  )
}

/** Matches a hint among a challenge's setup commands, including its indented continuation lines. */
const HINT = /\nhint:(.*(?:\n[ \t]+\S.*)*)/g
const SOLVED = /\nsolved: *(\S.*)/

/** Matches `move: COMMAND :: LABEL` in the same place. */
const MOVE = /\nmove:(.*)/g

function withoutHints(source: string): string {
  const at = source.search(SEPARATOR)
  return at < 0
    ? source
    : source.slice(0, at) + source.slice(at).replace(HINT, '').replace(MOVE, '').replace(SOLVED, '')
}

function challengeOf(
  id: string,
  info: ReadonlyMap<string, string>,
  text: string,
  line: number,
): Omit<ChallengeCell, 'source' | 'line'> {
  const [says = '', setup = ''] = text.split(SEPARATOR)
  const property = info.get('property')
  const steps = Number(info.get('steps'))
  if (property === undefined || !Number.isInteger(steps))
    throw new CellProblem('a challenge needs property=NAME and steps=N')
  const from = line + says.split('\n').length
  const hints = [...setup.matchAll(HINT)].map(([, hint]) => joinCjkLines(hint!).replace(/\s+/g, ' ').trim())
  if (hints.includes('')) throw new CellProblem('a hint needs text after "hint:"')
  const moves = [...setup.matchAll(MOVE)].map(([, move]) => {
    const [command, label] = move!.split('::').map((part) => part.trim())
    if (!command || !label) throw new CellProblem('a move is written "move: COMMAND :: LABEL"')
    return { label, line: command }
  })
  const solved = SOLVED.exec(setup)?.[1]?.trim()
  const commands = setup
    .replace(SOLVED, '\n')
    .replace(MOVE, '\n')
    .replace(HINT, (hint) => hint.replace(/.+/g, ''))
    .split('\n')
    .map((command, i) => ({ text: command, line: from + i }))
    .filter((c) => c.text.trim() !== '')
  return {
    kind: 'challenge',
    id,
    says: says.trim(),
    commands,
    property,
    steps,
    ...(info.get('limit') === 'no' && { isUnlimited: true }),
    solution: [],
    ...(hints.length > 0 && { hints }),
    ...(solved && { solved }),
    ...(moves.length > 0 && { moves }),
  }
}
