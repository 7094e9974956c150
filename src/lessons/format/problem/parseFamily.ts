/** Parses a `problem` cell. Its commands are checked when `audit` runs them. */
import { joinCjkLines } from '../../../core/draw/cjk.ts'
import { suggest } from '../../../core/scenario/words.ts'
import { CellProblem } from '../cellProblem.ts'
import { infoOf } from '../readCell.ts'
import { type Family, KEYS, type Mistake, type ScriptRow } from './family.ts'

const SETTINGS = ['id', 'shown', 'draws', 'seeds', 'review', 'replaced', 'working']

export const GOAL = /^(?:can|does|judge) /

/** Any other `problem` block is displayed as text. */
export function isFamily(lang: string, text: string): boolean {
  return (
    /^problem\s(?:.*\s)?id=/.test(lang) && /^----\s*$/m.test(text) && /^(?:cluster |history$)/m.test(text)
  )
}

/** The opening fence is on `line`. Throws `CellProblem` at the first error. */
export function parseFamily(lang: string, text: string, line: number): Family {
  const [question = '', script = '', rule = '', ...rest] = text.split(/^---- *$/m)
  if (question.trim() === '' || rule.trim() === '' || rest.length > 0)
    throw new CellProblem(
      'a problem has a question, a script and a rule; separate them with two lines "----"',
    )
  const rows = rowsOf(script, question.split('\n').length)
  const [each, extra] = rows.filter((row) => commandOf(row) === 'each')
  const candidates = each === undefined ? [] : alternativesIn(each)
  if (each === undefined || extra || candidates.length !== 2 || candidates[0] === candidates[1])
    throw new CellProblem(
      'a problem needs one line that names its two candidates, such as "each n1|n2"',
      (extra ?? each)?.row,
    )
  const commands = rows.filter((row) => !['options', 'mistake', 'again'].includes(commandOf(row)))
  const goal = commands.at(-1)!
  if (!GOAL.test(goal.text))
    throw new CellProblem('a script ends with "can EVENT", "does EVENT" or "judge PROPERTY"', goal.row)
  if (commandOf(goal) === 'judge' && commands.at(-2) !== each)
    throw new CellProblem(
      '"judge" decides on the picture alone; move this line above "each"',
      commands.at(-2)!.row,
    )
  const setup = commands.slice(0, commands.indexOf(each))
  if (!setup.some((row) => commandOf(row) === 'show'))
    throw new CellProblem(
      'a problem needs a picture; add a line such as "show cluster" above this one',
      each.row,
    )
  return {
    ...settingsOf(infoOf(lang.trim().split(/\s+/).slice(1))),
    line,
    question: oneLine(question),
    again: againOf(rows),
    rule: oneLine(rule),
    options: optionsOf(rows, candidates),
    candidates,
    setup,
    future: commands.slice(setup.length + 1, -1),
    goal,
    mistakes: rows.filter((row) => commandOf(row) === 'mistake').map(mistakeOf),
  }
}

/** An indented line continues the one above it. */
function rowsOf(script: string, firstRow: number): ScriptRow[] {
  const rows: ScriptRow[] = []
  for (const [i, text] of script.split('\n').entries()) {
    if (/^\s*(?:#|$)/.test(text)) continue
    const above = /^\s/.test(text) ? rows.pop() : undefined
    rows.push({ text: oneLine(`${above?.text ?? ''}\n${text}`), row: above?.row ?? firstRow + i })
  }
  return rows
}

function settingsOf(
  info: ReadonlyMap<string, string>,
): Pick<Family, 'id' | 'shown' | 'draws' | 'seeds' | 'replaced' | 'working' | 'isReviewed'> {
  const unknown = [...info.keys()].find((name) => !SETTINGS.includes(name))
  if (unknown !== undefined)
    throw new CellProblem(
      `a problem has no setting "${unknown}"; ${suggest(unknown, SETTINGS, `it has ${SETTINGS.join(', ')}`)}`,
    )
  const {
    id = '',
    shown = '2',
    draws = '200',
    seeds,
    replaced,
    working,
    review = 'yes',
  } = Object.fromEntries(info)
  if (id === '') throw new CellProblem('a problem needs a name after "id="')
  if (review !== 'yes' && review !== 'no') throw new CellProblem('write review=yes or review=no')
  const shownCount = countOf('shown', shown, 6)
  return {
    id,
    shown: shownCount,
    draws: countOf('draws', draws, 10_000),
    seeds: seeds?.split(',').map((seed) => countOf('seeds', seed, 1_000_000)) ?? [],
    replaced: replaced?.split(',').map((position) => countOf('replaced', position, shownCount)) ?? [],
    working,
    isReviewed: review === 'yes',
  }
}

function countOf(name: string, text: string, max: number): number {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= max) return Number(text)
  throw new CellProblem(`${name}= needs a number from 1 to ${max}, not "${text}"`)
}

function optionsOf(rows: readonly ScriptRow[], candidates: readonly string[]): readonly string[] {
  const given = rows.filter((row) => commandOf(row) === 'options')
  if (given.length === 0) return [...candidates.map((name) => `Only ${name}`), 'Both', 'Neither']
  const options = given.flatMap(alternativesIn)
  if (options.length === KEYS.length && new Set(options).size === KEYS.length) return options
  throw new CellProblem(
    'write four different texts: "options ONLY THE FIRST | ONLY THE SECOND | BOTH | NEITHER"',
    given.at(-1)!.row,
  )
}

function againOf(rows: readonly ScriptRow[]): string | undefined {
  const [given, extra] = rows.filter((row) => commandOf(row) === 'again')
  const text = given?.text.slice('again'.length).trim()
  if (extra === undefined && text !== '') return text
  throw new CellProblem('write one line such as "again Another case. Can n1 win?"', (extra ?? given)!.row)
}

function mistakeOf({ text, row }: ScriptRow): Mistake {
  const [, test, says] = /^mistake (\S.*?) ?:: ?(\S.*)/.exec(text) ?? []
  if (test === undefined || says === undefined)
    throw new CellProblem('a mistake is written like "mistake rule.force=never :: FEEDBACK"', row)
  return { text: test, says, row }
}

function commandOf({ text }: ScriptRow): string {
  return text.split(' ', 1)[0]!
}

function alternativesIn(row: ScriptRow): string[] {
  const texts = row.text.slice(commandOf(row).length).split('|')
  return texts.map((text) => text.trim()).filter((text) => text !== '')
}

function oneLine(text: string): string {
  return joinCjkLines(text).replace(/\s+/g, ' ').trim()
}
