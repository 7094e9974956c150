/** Reads the comments that turn a cell into a figure: `# Figure:`, `# Controls:`, `#:` and their kin. */

import { isTypoOf } from '../typos.ts'

const COMMENT =
  /^ *(?:#|\/\/)(?: (?<topic>Figure|Damage|Checks|Controls|Show|Draw|If)(?<when>(?<=If)(?: [\w.=/+-]+)+)?|(?<step>\d*)(?<rests>!?))(?:(?<=Figure|Damage|[#/!\d])\((?<only>[\w.=/+-]+(?: [\w.=/+-]+)*)\))?: +(?<text>\S.*?) *$/

export interface Narration {
  readonly text: string
  /** The index of the first command that the sentence describes. */
  readonly command: number
  /** For `#4:`, how many of that command's steps it covers. Otherwise it covers all up to the next sentence. */
  readonly steps: number | null
  /** Whether the figure rests on this step, as `#!:` and `#4!:` ask. */
  readonly rests: boolean
}

/** What happens under the settings that a `# If` comment selects. */
export interface Outcome {
  /** Each word is `NAME=VALUE`, or a value that some control must have. */
  readonly when: readonly string[]
  readonly text: string
}

/** The caption and the sentences for one setting. */
export interface Narrative {
  readonly caption: string | null
  /** What goes wrong in the run, in place of the violation's own message. */
  readonly damage: string | null
  /** The sentence of `#0:`, which describes the state in which the figure opens. */
  readonly opening: string | null
  readonly narration: readonly Narration[]
}

export interface FigureComments extends Narrative {
  /** The comments with parentheses, such as `#3(correct):`, grouped by the words in them. */
  readonly variations: readonly (Narrative & Pick<Outcome, 'when'>)[]
  /** A summary of the cell's checks, in place of the descriptions of its properties. */
  readonly checks: string | null
  /** `line` counts from 1 within the cell. */
  readonly controls: readonly { readonly text: string; readonly line: number }[]
  readonly shows: FigureComments['controls']
  readonly draws: FigureComments['controls']
  readonly outcomes: readonly Outcome[]
}

interface Draft {
  readonly captions: string[]
  readonly damages: string[]
  readonly sentences: Narration[]
}

/** A comment continues on the next line if that is of the same kind. */
export function figureComments(source: string): FigureComments {
  const drafts = new Map<string, Draft>([['', { captions: [], damages: [], sentences: [] }]])
  const controls: FigureComments['controls'][number][] = []
  const shows: FigureComments['shows'][number][] = []
  const draws: FigureComments['draws'][number][] = []
  const outcomes: Outcome[] = []
  const checks: string[] = []
  let command = 0
  /** The sentences that the previous line has added to, if any. */
  let open: Narration[] | null = null
  for (const [i, line] of source.split('\n').entries()) {
    const { topic, when, step, rests, only = '', text = '' } = COMMENT.exec(line)?.groups ?? {}
    if (!drafts.has(only)) drafts.set(only, { captions: [], damages: [], sentences: [] })
    const { captions, damages, sentences } = drafts.get(only)!
    if (topic === 'Figure') captions.push(text)
    else if (topic === 'Damage') damages.push(text)
    else if (topic === 'Checks') checks.push(text)
    else if (topic === 'Controls') controls.push({ text, line: i + 1 })
    else if (topic === 'Show') shows.push({ text, line: i + 1 })
    else if (topic === 'Draw') draws.push({ text, line: i + 1 })
    else if (topic === 'If') {
      const begun = when === undefined ? outcomes.pop() : undefined
      const words = when?.trim().split(' ') ?? []
      outcomes.push(begun ? { ...begun, text: `${begun.text} ${text}` } : { when: words, text })
    } else if (step === '' && rests === '' && open !== null && (only === '' || open === sentences)) {
      const begun = open.pop()!
      open.push({ ...begun, text: `${begun.text} ${text}` })
      continue
    } else if (step !== undefined)
      sentences.push({ text, command, steps: step === '' ? null : Number(step), rests: rests === '!' })
    else if (/^\s*[^\s#]/.test(line)) command++
    open = step === undefined ? null : sentences
  }
  const variations = [...drafts]
    .slice(1)
    .map(([only, draft]) => ({ ...narrativeOf(draft), when: only.split(' ') }))
  return {
    ...narrativeOf(drafts.get('')!),
    variations,
    checks: checks.join(' ') || null,
    controls,
    shows,
    draws,
    outcomes,
  }
}

function narrativeOf({ captions, damages, sentences }: Draft): Narrative {
  return {
    caption: captions.join(' ') || null,
    damage: damages.join(' ') || null,
    opening: sentences.find(({ steps }) => steps === 0)?.text ?? null,
    narration: sentences.filter(({ steps }) => steps !== 0),
  }
}

const TOPICS = ['Figure', 'Controls', 'Show', 'Draw', 'If', 'Setup']
const NEAR_COMMENT =
  /^\s*(?:#|\/\/)\s*(?:(?<word>[a-z]+)(?:(?<=if)(?:\s+\S+){1,3}?)?|\d*!?)\s*(?:\(.*?\)\s*)?[:：]/i

/** Finds the comments that were probably meant for the figure, and gives the `form` that each should have. */
export function strayComments(source: string): { line: number; text: string; form: string }[] {
  const setup = /^(?:(?:#|\/\/) Setup: .*\n)*/.exec(withoutFigureComments(source))![0].split('\n')
  const strays = source.split('\n').flatMap((line, i) => {
    const near = NEAR_COMMENT.exec(line)
    if (near === null || COMMENT.test(line) || setup.includes(line)) return []
    const word = near.groups!['word']
    const topic = word === undefined ? '' : TOPICS.find((one) => isTypoOf(word, one))
    if (topic === undefined) return []
    const start = topic === '' ? '#STEP' : topic === 'If' ? '# If VALUE' : `# ${topic}`
    const form = `"${start}: TEXT"${topic === 'Setup' ? ' as the first line' : /[^ -~]/.test(near[0]) ? ', with a plain space and colon' : ''}`
    return { line: i + 1, text: near[0].trim(), form }
  })
  // A stray comment above the setup also keeps that from being first.
  return strays.filter(({ text }, i) => i === 0 || !text.endsWith(' Setup:'))
}

export function isFigureComment(line: string): boolean {
  return COMMENT.test(line)
}

export function withoutFigureComments(source: string): string {
  return source
    .split('\n')
    .filter((line) => !COMMENT.test(line))
    .join('\n')
}
