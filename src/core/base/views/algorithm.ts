/** Defines an algorithm card, which summarizes a protocol in numbered lines, and what a run lights on it. */

export interface Algorithm {
  readonly protocol: string
  readonly title: string
  readonly blocks: readonly AlgorithmBlock[]
  /** The core of a long card. The blocks above the first part define what all parts share. */
  readonly parts?: readonly AlgorithmPart[]
  /** Whether the card relies on the conventions that the first lesson states. */
  readonly hasStandardConventions?: boolean
  /** The algorithm's assumptions, such as `FIFO channels`. */
  readonly assumes?: string
  /** The parts that the card leaves out, in words, such as `pings and restarts`. */
  readonly leftOut: string | null
  /** The handlers, rules and effects that need no line, such as `on.ping`, `rule.isNew` or `send:ping`. */
  readonly omits: readonly string[]
  /** The distance of `# Omits:` from the cell's opening fence. */
  readonly omitsRow: number
}

export interface AlgorithmPart {
  readonly name: string
  /** One sentence, which stands for the part's lines while the card is folded. */
  readonly summary: string
  /** The index of the part's first block. It runs to the next part. */
  readonly firstBlock: number
  /** The distance of `# Part:` from the cell's opening fence. */
  readonly row: number
}

export interface AlgorithmBlock {
  readonly heading: AlgorithmLine
  readonly lines: readonly AlgorithmLine[]
  /** The handlers and roles in which the block runs. A block without any defines variables and terms. */
  readonly handlers: readonly string[]
}

export interface AlgorithmLine {
  /** The line's index in `algorithmLines`, by which a recording refers to it. */
  readonly id: number
  /** The number that a reader sees, or null in a block of definitions. */
  readonly number: number | null
  /** Plain text with `code` in backticks. For a definition, the part after its name. */
  readonly text: string
  /** The author's `text`, if this is a translation. */
  readonly original?: string
  /** The variable or term that the line defines, which is never translated. */
  readonly name: string | null
  /** The field of a node's state that holds the variable, as a path with dots. */
  readonly field: string | null
  /** The protocol's rules that the line states, without `rule.`. */
  readonly rules: readonly string[]
  /** The line's text under a faulty variant, which is named `VARIANT` or `RULE=VARIANT`. */
  readonly variants: readonly { readonly name: string; readonly text: string }[]
  readonly evidence: readonly Evidence[]
  /** The line's distance from the cell's opening fence. */
  readonly row: number
}

/** These match a call's effects, in order. `write` also stands for `append`, `truncate` and `delete`. */
export const EFFECT_VERBS = [
  'send',
  'output',
  'write',
  'append',
  'truncate',
  'delete',
  'sync',
  'arm',
] as const
/** These test the call as a whole. */
export const CALL_VERBS = ['got', 'set', 'refuse', 'nothing'] as const

/** Something that a handler call visibly does, written `[no] VERB [NAME[:FIELD=VALUE...]][?]`. */
export interface Evidence {
  readonly verb: (typeof EFFECT_VERBS | typeof CALL_VERBS)[number]
  /** A message type, key, log, timer or field. Empty matches any. */
  readonly name: string
  readonly filters: readonly (readonly [path: string, value: string])[]
  readonly isNegated: boolean
  readonly isOptional: boolean
}

/** A line that ran in a step of a figure, or whose rule made a difference there. */
export interface LitLine {
  /** The line's `id`. */
  readonly line: number
  /** The nodes that ran it, in order. Empty if it would have run only with its rule switched. */
  readonly nodes: readonly string[]
  /** The nodes that would have done something else with the line's rule switched. */
  readonly decisive: readonly string[]
}

/** The card that a figure lights. */
export interface LitAlgorithm {
  /** The id of the card's cell. */
  readonly cell: string
  /** The faulty variants in the run, each as `RULE=VARIANT`. `struckLines` finds their lines. */
  readonly variants: readonly string[]
}

export function algorithmLines({ blocks }: Algorithm): AlgorithmLine[] {
  return blocks.flatMap(({ heading, lines }) => [heading, ...lines])
}

/** Maps the id of each line that `variants` strike out to the text that replaces it, which may be empty. */
export function struckLines(algorithm: Algorithm, variants: readonly string[]): Map<number, string> {
  return new Map(
    variants.flatMap((variant) =>
      linesOfVariant(algorithm, variant).map(
        (line) => [line.id, replacementOf(line, variant) ?? ''] as const,
      ),
    ),
  )
}

/** Returns the lines that `RULE=VARIANT` changes: those that name the variant, or else all those of its rule. */
export function linesOfVariant(algorithm: Algorithm, variant: string): AlgorithmLine[] {
  const lines = algorithmLines(algorithm).filter(({ rules }) => rules.includes(ruleOf(variant)))
  const named = lines.filter((line) => replacementOf(line, variant) !== undefined)
  return named.length > 0 ? named : lines
}

export function ruleOf(variant: string): string {
  return variant.split('=')[0]!
}

function replacementOf({ variants }: AlgorithmLine, variant: string): string | undefined {
  return variants.find(({ name }) => name === variant || variant.endsWith(`=${name}`))?.text
}
