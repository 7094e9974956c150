/** Defines what one row of an answer stands for. */
import type { LocalizableText } from '../../base/text/localizableText.ts'
import type { StepRecord } from '../../world/draft.ts'

export interface LabeledBody {
  /** What it has in common with similar ones: a message's name, or an output's type. */
  readonly kind: string
  readonly type: string
  /** The name and the parts of its label. */
  readonly parts: readonly string[]
  /** An output is translated, unlike a message. */
  readonly says?: LocalizableText
}

export interface RunEvent {
  /** A `request` goes from a client to a node. Replies to clients aren't events, because they get their own rows. */
  readonly kind: 'request' | 'message' | 'output' | 'timer' | 'fault'
  /** When it happened. For a message, that is when it arrived or was lost. */
  readonly timeUs: number
  /** When the message was sent. For any other event, it equals `timeUs`. */
  readonly sentUs: number
  readonly from: readonly string[]
  /** Empty unless it is a request or a message. */
  readonly to: readonly string[]
  /** The receivers that didn't get it. */
  readonly lostTo: readonly string[]
  readonly isInFlight: boolean
  /** A message, or each of one step's outputs. */
  readonly bodies: readonly LabeledBody[]
  /** The description of a timer or a fault. Other events have none. */
  readonly says: LocalizableText | null
  /** The first step that it stands for. A message in flight belongs to the step that sent it. */
  readonly step: StepRecord
}
