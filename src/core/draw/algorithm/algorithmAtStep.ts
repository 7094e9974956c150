/** Works out how each line of a card looks at a step of a figure, for every kind of screen. */
import {
  type Algorithm,
  type AlgorithmLine,
  algorithmLines,
  type LitAlgorithm,
  type LitLine,
  struckLines,
} from '../../base/views/algorithm.ts'

/** A card as one figure shows it. */
export interface FigureAlgorithm {
  readonly algorithm: Algorithm
  /** For each control of the figure, the id of the line on which its switch sits, or null. */
  readonly switches: readonly (number | null)[]
}

/** The part of a recording that lights a card. */
export interface LitRun {
  readonly algorithm?: LitAlgorithm | undefined
  readonly steps: readonly { readonly lit?: readonly LitLine[] | undefined }[]
}

export interface ShownLine extends AlgorithmLine {
  readonly isHeading: boolean
  /** The nodes that ran the line in this step, or else those that its rule affected. Empty if it is dark. */
  readonly nodes: readonly string[]
  /** Whether the line's rule changed what a node did in this step. */
  readonly isDecisive: boolean
  /** Whether the line is intact, and is lit only because its rule kept it from running to the end. */
  readonly isSkipped: boolean
  /** The text that replaces a line that is struck out, which may be empty. Null if the line is intact. */
  readonly instead: string | null
  /** The index of the control whose switch sits on the line, or null. */
  readonly control: number | null
}

export interface ShownBlock {
  /** Begins with the heading. */
  readonly lines: readonly ShownLine[]
  readonly isDefinitions: boolean
  /** Whether the run lights it at any step, or it has a switch or a line that is struck out. */
  readonly isUsed: boolean
  /** Whether a window on the card shows it. A step that lights nothing leaves the window where it was. */
  readonly isFocus: boolean
}

export function blocksAt({ algorithm, switches }: FigureAlgorithm, run: LitRun, index: number): ShownBlock[] {
  const struck = struckLines(algorithm, run.algorithm?.variants ?? [])
  const steps = run.steps.map(({ lit = [] }) => lit)
  const focus =
    steps.findLast((lit, i) => i <= index && lit.length > 0) ?? steps.find((lit) => lit.length > 0) ?? []
  return algorithm.blocks.map(({ heading, lines: body, handlers }) => {
    const lines = [heading, ...body].map((line): ShownLine => {
      const { nodes = [], decisive = [] } = steps[index]?.find((one) => one.line === line.id) ?? {}
      return {
        ...line,
        isHeading: line === heading,
        nodes: nodes.length > 0 ? nodes : decisive,
        isDecisive: decisive.length > 0,
        isSkipped: decisive.length > 0 && nodes.length === 0 && handlers.length > 0 && !struck.has(line.id),
        instead: struck.get(line.id) ?? null,
        control: switches.includes(line.id) ? switches.indexOf(line.id) : null,
      }
    })
    const isIn = (lit: readonly LitLine[]): boolean =>
      lines.some(({ id }) => lit.some(({ line }) => line === id))
    return {
      lines,
      isDefinitions: handlers.length === 0,
      isUsed: steps.some(isIn) || lines.some(isAtStake),
      isFocus: focus.length > 0 ? isIn(focus) : lines.some(isAtStake),
    }
  })
}

/** Returns the blocks of a card that belongs to no figure. */
export function wholeBlocks(algorithm: Algorithm): ShownBlock[] {
  return blocksAt({ algorithm, switches: [] }, { steps: [] }, 0)
}

/** Returns the number of the line on which a control's switch sits, or null. */
export function numberOfSwitch(card: FigureAlgorithm | null, control: number): number | null {
  if (card === null) return null
  return algorithmLines(card.algorithm).find(({ id }) => id === card.switches[control])?.number ?? null
}

export function isLit({ nodes }: ShownLine): boolean {
  return nodes.length > 0
}

export function hasRun(line: ShownLine): boolean {
  return isLit(line) && !line.isSkipped
}

/** Whether the figure is about this line, because it has a switch or is struck out. */
export function isAtStake({ control, instead }: ShownLine): boolean {
  return control !== null || instead !== null
}

/** Returns the line's text after the name that it defines. */
export function namedText({ name, text }: AlgorithmLine): string {
  return name === null ? text : `\`${name}\` ${text}`
}
