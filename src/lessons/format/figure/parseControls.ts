/** Parses a cell's `# Controls:` lines, and finds the word of the cell that each control replaces. */
import { catchError } from '../../../core/base/errors.ts'
import { splitWords } from '../../../core/scenario/words.ts'
import type { ScenarioCell } from '../lesson.ts'
import { type Control, settingsOf } from './controls.ts'
import type { FigureComments } from './figureComments.ts'

/** The value of a rule's control that leaves the rule as it is. */
export const CORRECT = 'correct'
/** The website computes every setting in advance. */
const MAX_SETTINGS = 64

const CONTROL = /^(?<name>[\w.-]+)(?:=(?<values>\S+))?(?: +"(?<label>[^"]+)")?$/
const RANGE = /^(?<first>\d{1,6})\.\.(?<last>\d+|nodes)$/
/** Matches a comma that is followed by a space or by nothing, outside quotes. */
const SEPARATOR = /,(?: +|$)(?=(?:[^"]*"[^"]*")*[^"]*$)/

/** `line` is the line of the lesson's file. */
export interface ControlProblem {
  readonly line: number
  readonly message: string
  readonly remedy: string
}

class InvalidControl extends Error {
  constructor(
    message: string,
    readonly remedy: string,
  ) {
    super(message)
  }
}

/** A cell with an invalid control has none, because any comment is valid; `audit` reports it. */
export function parseControls(
  cell: ScenarioCell,
  lines: FigureComments['controls'],
): { readonly controls: readonly Control[]; readonly problems: readonly ControlProblem[] } {
  const controls: Control[] = []
  for (const { text, line } of lines)
    for (const item of text.split(SEPARATOR).filter(Boolean)) {
      const control = catchError(InvalidControl, () => parseControl(cell, item, controls))
      if (!(control instanceof InvalidControl)) controls.push(control)
      else
        return {
          controls: [],
          problems: [{ line: cell.line + line, message: control.message, remedy: control.remedy }],
        }
    }
  return { controls, problems: [] }
}

export function wordsOf(command: string): string[] {
  return splitWords(command).map(({ text }) => text)
}

/** Returns the names of the nodes on a `cluster` line. */
export function nodeNames(cluster: readonly string[]): string[] {
  return cluster.slice(2).filter((word) => !word.includes('='))
}

function parseControl(cell: ScenarioCell, item: string, earlier: readonly Control[]): Control {
  const { name, values, label: given } = CONTROL.exec(item.trim())?.groups ?? {}
  if (name === undefined)
    throw new InvalidControl(`"${item}" is not a control`, 'write NAME=A|B "LABEL", NAME=1..3 or rule.NAME')
  if (earlier.some((one) => one.name === name))
    throw new InvalidControl(`there are two controls for ${name}`, 'remove one')
  const initial = initialValue(cell, name)
  const range = RANGE.exec(values ?? '')?.groups
  const list = range ? rangeValues(cell, range, earlier) : listedValues(name, values, initial)
  if (list.length < 2 || new Set(list).size < list.length || list.includes(''))
    throw new InvalidControl(`the control ${name} needs at least two different values`, `write ${name}=A|B`)
  if (!list.includes(initial))
    throw new InvalidControl(
      `the cell has ${name}=${initial}, which its control doesn't offer`,
      'add that value',
    )
  if (name === 'nodes' && list.some((value) => !/^[1-9]\d?$/.test(value)))
    throw new InvalidControl('nodes= takes sizes of the cluster', 'write nodes=3|4|5')
  const [, title, names] = /^(.+?): (.+\|.+)$/.exec(given ?? '') ?? []
  const labels = names?.split('|') ?? list
  if (labels.length !== list.length)
    throw new InvalidControl(
      `the control ${name} has ${list.length} values but ${labels.length} labels`,
      'name each value',
    )
  const isSwitch = names === undefined && list.length === 2 && [CORRECT, 'true'].includes(list[1]!)
  const control: Control = {
    name,
    label: title ?? given ?? name.replace(/^rule\./, ''),
    kind: range ? 'range' : isSwitch ? 'switch' : 'picker',
    options: list.map((value, i) => ({ value, label: labels[i]! })),
    initial,
    endsAtNodes: range?.['last'] === 'nodes',
  }
  if (settingsOf([...earlier, control]).length > MAX_SETTINGS)
    throw new InvalidControl(`the controls have more than ${MAX_SETTINGS} settings`, 'offer fewer values')
  return control
}

function initialValue({ commands }: ScenarioCell, name: string): string {
  const lines = commands.map(({ text }) => wordsOf(text))
  if (lines[0]?.[0] !== 'cluster')
    throw new InvalidControl('a cell with controls must start its own cluster', 'begin it with "cluster"')
  if (name === 'nodes') {
    const names = nodeNames(lines[0])
    if (/\d$/.test(names.at(-1) ?? '')) return String(names.length)
    throw new InvalidControl('nodes= needs numbered nodes on the cluster line', 'name them, as in s1 s2 s3')
  }
  const word = lines.flat().find((one) => one.startsWith(`${name}=`))
  if (word !== undefined) return word.slice(name.length + 1)
  if (name.startsWith('rule.')) return CORRECT
  throw new InvalidControl(
    `the cell has no word ${name}= for its control to replace`,
    'write it with its default value',
  )
}

/** A rule alone switches between the faulty variant that the cell has, or else `never`, and the correct rule. */
function listedValues(name: string, values: string | undefined, initial: string): string[] {
  if (name.startsWith('rule.') && !values?.includes('|'))
    return [values ?? (initial === CORRECT ? 'never' : initial), CORRECT]
  return values?.split('|') ?? (initial === 'true' || initial === 'false' ? ['false', 'true'] : [])
}

function rangeValues(
  cell: ScenarioCell,
  range: Record<string, string>,
  earlier: readonly Control[],
): string[] {
  const sizes = earlier.find(({ name }) => name === 'nodes')?.options.map(({ value }) => Number(value))
  const nodes = Math.max(...(sizes ?? [nodeNames(wordsOf(cell.commands[0]!.text)).length]))
  const first = Number(range['first'])
  const last = range['last'] === 'nodes' ? nodes : Number(range['last'])
  return Array.from({ length: Math.min(last - first, MAX_SETTINGS) + 1 }, (_, i) => String(first + i))
}
