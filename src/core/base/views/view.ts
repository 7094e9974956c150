/** Defines views, a format-independent description of output that can be rendered as text, SVG or JSON. */

import type { RaceView } from '../app/raceView.ts'
import type { LocalizableText, Marking } from '../text/localizableText.ts'
import type { StatePictureView } from './statePicture.ts'

export const TONES = [
  'plain',
  'dim',
  'good',
  'bad',
  'accent',
  'warn',
  'strong',
  'code',
  // The learner's own input or selection. Used only in the interactive screens.
  'you',
  // The item that Enter activates. Used only in the interactive screens.
  'go',
  // A node that leads. It isn't `good`, because a stale leader leads too.
  'lead',
  // An injected fault, such as a partition or a lost message. A violation or a crashed node is `bad`.
  'fault',
  // A term, ballot or epoch. See `termTone`.
  'term0',
  'term1',
  'term2',
  // A committed log entry, written in square brackets. A terminal with colors fills the cell instead.
  'fill0',
  'fill1',
  'fill2',
  // A line of an algorithm that is switched off.
  'struck',
  // The mark of a violation, in reverse video.
  'violation',
] as const

/**
 * The semantic style of a piece of text. A tone only reinforces what the text or a symbol already conveys.
 */
export type Tone = (typeof TONES)[number]

export interface Span extends LocalizableText {
  readonly tone: Tone
  /** The link target, an HTTP or HTTPS URL, or `#` and a term of the glossary. */
  readonly href?: string
}

/** One line of styled text, without a line terminator. */
export type Line = readonly Span[]

/** A piece of displayable output. Use `viewText` to render it as text. */
export type View =
  | {
      readonly kind: 'lines'
      readonly lines: readonly Line[]
      /** Set on what TypeScript has printed: the indexes of the lines that are values. The others are its own strings. */
      readonly values?: readonly number[]
      /** The indexes of the lines that tell an author how to improve a cell. */
      readonly advice?: readonly number[]
    }
  | {
      readonly kind: 'table'
      readonly columns: readonly string[]
      readonly rows: readonly (readonly TableCell[])[]
      /** `laterHeadings` if the first heading is data, and `verdicts` if each row has a verdict, a property and a reason. */
      readonly prose?: 'laterHeadings' | 'verdicts'
      /** Whether the headings are a learner's own names, which are never translated. */
      readonly isData?: boolean
      readonly dataset?: Dataset
    }
  | TimelineView
  | VerdictView
  | CycleView
  | StatePictureView
  | ChartView
  | ClusterView
  | RaceView
  | {
      readonly kind: 'stack'
      readonly views: readonly View[]
      /** The runs behind a table or a chart, which a screen offers to open. */
      readonly runs?: readonly OfferedRun[]
    }

/** The raw rows that a chart or a table was made from. */
export interface Dataset {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (string | number | boolean | null)[])[]
}

export interface OfferedRun {
  /** The row's settings and results, as data. */
  readonly label: string
  /** The row's number in its sweep. */
  readonly row?: number
  /** Why the run is offered, unless every shown row is. */
  readonly rank?: 'highest' | 'median' | 'lowest' | 'true' | 'false' | 'missing'
  readonly commands: string
}

export interface TableCell extends LocalizableText {
  readonly tone?: Tone
}

/** A sequence diagram with one lane per node or client. Time runs from top to bottom. */
export interface TimelineView {
  readonly kind: 'timeline'
  readonly lanes: readonly string[]
  readonly rows: readonly TimelineRow[]
  /** The preferred distance between lanes, in columns, for a timeline with long labels. */
  readonly gap?: number | undefined
  /** Whether long texts continue on further rows instead of being truncated. See `wrapTimeline`. */
  readonly wraps?: boolean
}

export interface TimelineRow {
  /** A time such as `3 ms`, or a step number. Only the first row of a step has a label. */
  readonly label: string
  /** The label's content. `draw/timeline/rowLabels.ts` sets both. */
  readonly labelValue?:
    | { readonly kind: 'time'; readonly ms: number }
    | { readonly kind: 'number'; readonly number: number }
    | undefined
  /** The zero-based index of the trace step that this row belongs to. */
  readonly step: number
  /** If the row shows an effect of the step's handler, that effect's position among the step's effects. */
  readonly effect?: number
  /** For a message, how many steps before this one it was sent, if that is known. */
  readonly stepsInFlight?: number | undefined
  /**
   * The row that a screen adds below this one for the picks of the step's handler. See `forScreen`.
   * @internal
   */
  readonly picked?: (LocalizableText & { readonly lane: string }) | undefined
  /**
   * For a step in which only time passes, the time at its end, in microseconds.
   * @internal
   */
  readonly idleUntilUs?: number | undefined
  readonly what: LocalizableText &
    (
      | {
          readonly kind: 'message'
          readonly from: string
          readonly to: string
          readonly fate: 'received' | 'sent' | 'lost'
          /** Set by `withEarlierSends`, for display only. */
          readonly isSentEarlier?: boolean
        }
      | {
          readonly kind: 'mark'
          readonly lane: string
          readonly mark: Mark
          /** The message that the text reports, if no arrow shows it. */
          readonly sent?: { readonly to: string; readonly text: string }
          /** Set if the row continues the label of the arrow above it: the text without its indentation. */
          readonly continuation?: string
          /** Set if the row points at a mistake in the row above it: the text without its caret. */
          readonly remark?: string
        }
      | {
          readonly kind: 'note'
          /** `late` follows the arrow of a late or duplicated message, whose step is then never folded. */
          readonly about?: 'partition' | 'repair' | 'disk' | 'late'
          /** The writes that a crash lost, if that is what the note says. */
          readonly lostWrites?: string
        }
    )
}

/**
 * An event on a single lane. `ask` marks the invocation of a client operation, `within` marks a continuation
 * line of that invocation, and `answer` marks the response. `doubt` marks something that is still unresolved
 * at the end, such as an operation without a response.
 */
export type Mark = (typeof MARK_NAMES)[number]

export const MARK_NAMES = [
  'crash',
  'restart',
  'pause',
  'resume',
  'timer',
  'output',
  'write',
  'log',
  'doubt',
  'throw',
  'ask',
  'within',
  'answer',
  'lie',
] as const

export interface VerdictView {
  readonly kind: 'verdict'
  readonly verdict: 'held' | 'broken' | 'gaveUp'
  readonly property: string
  /** A summary such as `held in all 288 states up to depth 11`, `violated: counterexample in 5 steps` or `gave up: ...`. */
  readonly headline: string
  /** A one-sentence explanation, or null if the property held. */
  readonly why: string | null
  readonly markings?: { readonly headline?: Marking | undefined; readonly why?: Marking | undefined }
  readonly steps: number | null
  readonly picture: TimelineView | null
  /** A token that replays the counterexample, or null if there is none. */
  readonly token: string | null
}

/** A dependency cycle in which each item precedes the next, and the last precedes the first. */
export interface CycleView {
  readonly kind: 'cycle'
  readonly title: string
  readonly things: readonly {
    readonly name: string
    /** A short description of the item. */
    readonly says: string
    /** The dependency from this item to the next. */
    readonly edge: { readonly label: string; readonly why: string }
  }[]
}

/** The state of all nodes at one moment. */
export interface ClusterView {
  readonly kind: 'board'
  readonly nodes: readonly ClusterNode[]
  /** The cut links that don't split the cluster into sides, and any errors in the nodes' pictures. */
  readonly notes: readonly string[]
  /** The columns of the nodes' values that are named after data, such as a key, rather than being headings. */
  readonly keys?: readonly string[]
  /** Whether to show the digit key that selects each node. */
  readonly numbered?: boolean
  /** The log index that a failure is about, which is marked and always drawn. */
  readonly focus?: number | undefined
}

interface ClusterEntry {
  readonly text: string
  readonly term?: number
  readonly committed?: boolean
  /** Set if the entry is known not to survive a power cut. */
  readonly isUnsynced?: boolean
}

export interface ClusterNode {
  readonly name: string
  readonly up: boolean
  readonly status: string
  readonly leads: boolean
  /** The node's side of a network partition. Without a partition, every node is on side 0. */
  readonly side: number
  /** The number of messages in flight to the node. */
  readonly incoming: number
  readonly log: readonly (ClusterEntry | null)[] | null
  /** The index of the first entry in `log`. A snapshot has replaced the earlier ones. */
  readonly logStart: number
  /** An empty text keeps its column in place while the node has no value for it. */
  readonly values: readonly (readonly [column: string, text: string])[]
}

/** A chart. The validating constructors are in `draw/chart.ts`. */
export type ChartView = BarsView | CurveView | RingView

/** A bar chart or histogram. All bars start at zero. */
export interface BarsView {
  readonly kind: 'bars'
  readonly title: string
  readonly titleMarking?: Marking | undefined
  /** Whether the labels are a learner's own names, which are never translated. */
  readonly isData?: boolean
  readonly dataset?: Dataset
  /** The unit of the values, in the plural, such as `states` or `ms`. */
  readonly unit: string
  readonly bars: readonly {
    readonly label: string
    readonly value: number
    readonly tone?: Tone
    /** The lowest and the highest of the values that the bar sums up. */
    readonly range?: readonly [low: number, high: number]
    /** An annotation shown after the value, such as `2.1x the mean`. */
    readonly note?: string
    /** The heading that consecutive bars share. */
    readonly group?: string
    /** Replaces the number that is written beside the bar. */
    readonly shown?: LocalizableText
    /** Further numbers, such as how many rows had a value. */
    readonly remarks?: readonly LocalizableText[]
    /** Whether some of the values are unknown, and lie above the range. */
    readonly isOpenEnded?: boolean
  }[]
}

/** A line chart with one line per series. */
export interface CurveView {
  readonly kind: 'curve'
  readonly title: string
  readonly x: Axis
  readonly y: Axis
  /**
   * Whether text names each series beside its line if there is room, as on a screen, instead of in a legend.
   * @internal
   */
  readonly namesLines?: boolean
  /** Whether each value holds until the next point, as in a CDF. */
  readonly isSteps?: boolean
  /** Whether the names of the series are a learner's own, which are never translated. */
  readonly isData?: boolean
  readonly dataset?: Dataset
  /** Makes the legend a table. The first heading is above the names, and the others are above the `cells`. */
  readonly headings?: readonly LocalizableText[]
  readonly series: readonly {
    readonly name: string
    /** In ascending order of x. */
    readonly points: readonly (readonly [number, number])[]
    /** The values of x at which the line is interrupted. */
    readonly gaps?: readonly number[]
    /** The indexes of its color and of its pattern of dashes. Both default to that of the series. */
    readonly group?: number
    readonly dash?: number
    readonly cells?: readonly LocalizableText[]
  }[]
}

export interface Axis {
  readonly name: string
  /** The lower and upper bounds of the axis. A bound that is null is derived from the data. */
  readonly from: number | null
  readonly to: number | null
  readonly marking?: Marking | undefined
  /** Whether the scale is logarithmic, in which case both bounds are derived. */
  readonly isLog?: boolean
}

/**
 * A hash ring. Positions are in [0, 1), clockwise from the top. A node owns the arc that ends at its point.
 */
export interface RingView {
  readonly kind: 'ring'
  readonly title: string
  readonly points: readonly { readonly at: number; readonly owner: string }[]
  readonly keys: readonly { readonly at: number; readonly name: string; readonly owner: string }[]
}

export function plain(text: string | LocalizableText): Line {
  return toned('plain', text)
}

export function toned(tone: Tone, text: string | LocalizableText): Line {
  return [typeof text === 'string' ? { text, tone } : { ...text, tone }]
}

/** Returns the tone of a term, or of a committed entry from that term. Consecutive terms differ. */
export function termTone(term: number, committed = false): Tone {
  const shade = ([0, 1, 2] as const)[Math.abs(Math.trunc(term)) % 3] ?? 0
  return committed ? `fill${shade}` : `term${shade}`
}

/** Returns the text of a line without styling. */
export function lineText(line: Line): string {
  return line.map((span) => span.text).join('')
}

export function linesView(...lines: readonly (string | Line)[]): View {
  return { kind: 'lines', lines: lines.map((line) => (typeof line === 'string' ? plain(line) : line)) }
}
