/** Parses the text of an `algorithm` cell. Each row is `TEXT | EVIDENCE`, and readers see only the text. */
import {
  type Algorithm,
  type AlgorithmLine,
  type AlgorithmPart,
  CALL_VERBS,
  EFFECT_VERBS,
  type Evidence,
} from '../../../core/base/views/algorithm.ts'
import { nearest } from '../../../core/scenario/words.ts'
import { CellProblem } from '../cellProblem.ts'

const VERBS = [...EFFECT_VERBS, ...CALL_VERBS]
const WITHOUT_NAME: readonly string[] = ['sync', 'refuse', 'nothing']
/** A core has to fit on one screen. */
const MAX_PARTS = 8

const EVIDENCE =
  /^(?<no>no )?(?<verb>\w+)(?: (?<name>[\w.-]+)(?<filters>(?::[\w.-]+=[^:\s?]*)*))?(?<maybe>\?)?$/
const HANDLER = /^[\w-]+(?:\.[\w-]+){0,2}$/
/** Matches a bar outside backticks. */
const BAR = /\|(?=(?:[^`]*`[^`]*`)*[^`]*$)/

interface DraftBlock {
  heading: AlgorithmLine
  readonly lines: AlgorithmLine[]
  readonly handlers: readonly string[]
}

/** Throws `CellProblem` with the row of the first error. */
export function parseAlgorithm(protocol: string, source: string): Algorithm {
  const card = new CardReader()
  for (const [i, text] of source.split('\n').entries()) if (text.trim() !== '') card.read(text, i + 1)
  const { title, blocks, parts, hasStandardConventions, assumes, leftOut, omits, omitsRow } = card
  if (title === '') throw new CellProblem('an algorithm needs a title; add the line "# Title: NAME"')
  if (blocks.every(({ handlers }) => handlers.length === 0))
    throw new CellProblem('an algorithm needs a heading that names a handler, such as "On a vote | on.vote"')
  for (const { heading, lines, handlers } of blocks) {
    const last = lines.at(-1)
    if (handlers.length === 0 && last === undefined)
      throw new CellProblem(
        'this heading has no handler and no lines; indent the lines under it',
        heading.row,
      )
    if (handlers.length > 0 && last?.evidence.length === 0 && last.rules.length === 0)
      throw new CellProblem(
        'the last line of a block needs evidence, or nothing can light it; add some, such as "| send vote"',
        last.row,
      )
  }
  for (const [i, { firstBlock, row }] of parts.entries())
    if (blocks.slice(firstBlock, parts[i + 1]?.firstBlock).every(({ handlers }) => handlers.length === 0))
      throw new CellProblem(
        'this part has no numbered lines; put it above a heading that names a handler',
        row,
      )
  return {
    protocol,
    title,
    blocks,
    ...(parts.length > 0 && { parts }),
    ...(hasStandardConventions && { hasStandardConventions }),
    ...(assumes.length > 0 && { assumes: assumes.join(' ') }),
    leftOut: leftOut.join(' ') || null,
    omits,
    omitsRow,
  }
}

class CardReader {
  title = ''
  omitsRow = 0
  hasStandardConventions = false
  readonly parts: AlgorithmPart[] = []
  readonly assumes: string[] = []
  readonly leftOut: string[] = []
  readonly omits: string[] = []
  readonly blocks: DraftBlock[] = []
  private row = 0
  private ids = 0
  private numbers = 0

  read(written: string, row: number): void {
    this.row = row
    if (written.split('`').length % 2 === 0) this.fail('a backtick on this line is never closed')
    const [text = '', right, extra] = written.split(BAR).map((part) => part.trim())
    if (extra !== undefined) this.fail('this line has two bars; put a "|" of the text in backticks')
    if (text.startsWith('#')) this.readComment(text, right)
    else if (text.startsWith('~')) this.readVariant(text, right)
    else if (text === '') this.fail('this line needs a text before its "|"')
    else this.readLine(text, right?.split(/\s*,\s*/).filter(Boolean) ?? [], !/^\s/.test(written))
  }

  private readComment(comment: string, right: string | undefined): void {
    const [, topic, text = ''] = /^# (Title|Assumes|Conventions|Omits|Part): *(.*)$/.exec(comment) ?? []
    if (topic === undefined)
      this.fail(
        'the comments of an algorithm are "# Title:", "# Assumes:", "# Conventions:", "# Omits:" and "# Part:"',
      )
    if (topic === 'Part') this.readPart(text, right)
    else if (topic === 'Conventions') {
      if (text !== 'standard' || right !== undefined)
        this.fail('write "# Conventions: standard", and state your own with "# Assumes:"')
      this.hasStandardConventions = true
    } else if (topic === 'Omits') {
      this.omitsRow ||= this.row
      if (right !== undefined && text !== '') this.leftOut.push(text)
      this.omits.push(...(right ?? text).split(/[\s,]+/).filter(Boolean))
    } else if (topic === 'Assumes') {
      if (text === '' || right !== undefined)
        this.fail('an assumption is written "# Assumes: TEXT", without evidence')
      this.assumes.push(text)
    } else if (this.title !== '') this.fail('this algorithm already has a title')
    else if (right !== undefined) this.fail('a title has no evidence; put a "|" of the text in backticks')
    else this.title = text
  }

  private readPart(text: string, right: string | undefined): void {
    const [, name, summary] = /^(.+?)(?:: +|： *)(.+)$/.exec(text) ?? []
    if (name === undefined || summary === undefined || right !== undefined)
      this.fail('a part is written "# Part: NAME: SENTENCE", without evidence')
    if (this.parts.length === 0 && this.numbers > 0)
      this.fail('the numbered lines above belong to no part; add a "# Part:" above the first of them')
    if (this.parts.length === MAX_PARTS) this.fail(`a card has at most ${MAX_PARTS} parts; merge two of them`)
    this.parts.push({ name, summary, firstBlock: this.blocks.length, row: this.row })
  }

  private readVariant(written: string, right: string | undefined): void {
    const [, name, text = ''] = /^~((?:\w+=)?[\w-]+):(?: +(.*))?$/.exec(written) ?? []
    if (name === undefined || right !== undefined)
      this.fail('a faulty variant is written "~VARIANT: TEXT", without evidence')
    const block = this.blocks.at(-1)
    const line = block?.lines.at(-1) ?? block?.heading
    if (block === undefined || line === undefined || line.rules.length === 0)
      this.fail(`~${name} must follow a line that has a rule, such as "| rule.forceVote"`)
    if (line.variants.some((one) => one.name === name)) this.fail(`the line above already has ~${name}`)
    const own =
      line.name !== null && text.startsWith(`${line.name}: `) ? text.slice(line.name.length + 2) : text
    const changed = { ...line, variants: [...line.variants, { name, text: own }] }
    if (line === block.heading) block.heading = changed
    else block.lines.splice(-1, 1, changed)
  }

  private readLine(text: string, items: readonly string[], isHeading: boolean): void {
    const rules: string[] = []
    const handlers: string[] = []
    const evidence: Evidence[] = []
    let field: string | null = null
    for (const item of items) {
      const words = item.split(/\s+/)
      const isHandlers = isHeading && !/^(?:no|state)$/.test(words[0]!) && !isVerb(words[0]!.replace('?', ''))
      if (words.every((word) => /^rule\.\w+$/.test(word))) rules.push(...words.map((word) => word.slice(5)))
      else if (words[0] === 'state' && words.length === 2) field = words[1]!
      else if (isHandlers && words.every((word) => HANDLER.test(word))) handlers.push(...words)
      else evidence.push(this.evidenceOf(words.join(' ')))
    }
    const block = isHeading ? { handlers } : this.blocks.at(-1)
    if (block === undefined) this.fail('an algorithm begins with a heading, which is not indented')
    if (!isHeading && this.parts.at(-1)?.firstBlock === this.blocks.length)
      this.fail('a part begins with a heading; move its "# Part:" above a line that is not indented')
    const isDefinition = block.handlers.length === 0
    if (isDefinition && evidence.length > 0)
      this.fail('evidence needs a heading that names its handlers, such as "On a vote | on.vote"')
    const [, name = null, meaning = text] = (isDefinition && !isHeading && /^(\S+?): +(.+)$/.exec(text)) || []
    if (field !== null && name === null)
      this.fail('a variable is written "NAME: MEANING | state FIELD", under a heading without handlers')
    const place = { id: this.ids++, number: isDefinition ? null : ++this.numbers, row: this.row }
    const line = { ...place, text: meaning, name, field, rules, variants: [], evidence }
    if (isHeading) this.blocks.push({ heading: line, lines: [], handlers })
    else this.blocks.at(-1)!.lines.push(line)
  }

  private evidenceOf(item: string): Evidence {
    const first = /^(?:no )?([^\s?]*)/.exec(item)![1]!
    if (/^(?:on|timers)\./.test(first))
      this.fail(`only a heading names handlers, such as ${first}; a heading is not indented`)
    if (!isVerb(first)) {
      const near = nearest(first, VERBS)
      const advice =
        near === null ? `write one of ${VERBS.join(', ')}, or rule.NAME` : `did you mean "${near}"?`
      this.fail(`"${item}" is not evidence; ${advice}`)
    }
    const { no, verb, name = '', filters = '', maybe } = EVIDENCE.exec(item)?.groups ?? {}
    if (verb === undefined)
      this.fail(`evidence is written VERB NAME:FIELD=VALUE, with commas between items; found "${item}"`)
    if (name !== '' && WITHOUT_NAME.includes(verb)) this.fail(`"${verb}" takes no name; found "${item}"`)
    return {
      verb: first,
      name,
      filters: [...filters.matchAll(/:([^=]+)=([^:]*)/g)].map(([, path, value]) => [path!, value!]),
      isNegated: no !== undefined,
      isOptional: maybe !== undefined,
    }
  }

  private fail(message: string): never {
    throw new CellProblem(message, this.row)
  }
}

function isVerb(word: string): word is Evidence['verb'] {
  return VERBS.some((verb) => verb === word)
}
