/** Validates that a value read from a file is a view that can be rendered. Each schema is tied to its type. */

import * as v from 'valibot'
import { PART_ROLES, RAILS, type RaceRow, type RowPart, SIGNS } from '../app/raceView.ts'
import { fieldsOf, marking, memberOf } from '../formats/schema.ts'
import { STATE_PICTURE } from './statePictureSchema.ts'
import type { OfferedRun } from './view.ts'
import {
  type Axis,
  type BarsView,
  type ClusterNode,
  type CurveView,
  type CycleView,
  type Dataset,
  MARK_NAMES,
  type RingView,
  type Span,
  type TableCell,
  type TimelineRow,
  TONES,
  type View,
} from './view.ts'

export function isValidView(value: unknown): value is View {
  const kind = v.is(KIND, value) ? value.kind : ''
  return Object.hasOwn(VIEWS, kind) && v.is(VIEWS[kind as View['kind']], value)
}

/** The member of a union that has the given `kind`. */
type Of<Kind, Union = View> = Extract<Union, { readonly kind: Kind }>

const KIND = v.looseObject({ kind: v.string() })

const text = v.string()
const number = v.number()
const flag = v.boolean()
const tone = v.picklist(TONES)
const mark = v.picklist(MARK_NAMES)

type Event<Kind> = Of<Kind, TimelineRow['what']>

const EVENTS: { readonly [Kind in TimelineRow['what']['kind']]: v.GenericSchema<unknown, Event<Kind>> } = {
  message: fieldsOf<Event<'message'>>({
    kind: v.literal('message'),
    from: text,
    to: text,
    text,
    marking,
    fate: memberOf<Event<'message'>['fate']>({ received: true, sent: true, lost: true }),
    isSentEarlier: v.optional(flag),
  }),
  mark: fieldsOf<Event<'mark'>>({
    kind: v.literal('mark'),
    lane: text,
    mark,
    text,
    marking,
    sent: v.optional(v.object({ to: text, text })),
    continuation: v.optional(text),
    remark: v.optional(text),
  }),
  note: fieldsOf<Event<'note'>>({
    kind: v.literal('note'),
    text,
    marking,
    about: v.optional(v.picklist(['partition', 'repair', 'disk', 'late'])),
    lostWrites: v.optional(v.string()),
  }),
}

const TIMELINE = fieldsOf<Of<'timeline'>>({
  kind: v.literal('timeline'),
  lanes: v.array(text),
  gap: v.optional(number),
  wraps: v.optional(flag),
  rows: v.array(
    fieldsOf<TimelineRow>({
      label: text,
      labelValue: v.optional(
        v.variant('kind', [
          v.object({ kind: v.literal('time'), ms: number }),
          v.object({ kind: v.literal('number'), number }),
        ]),
      ),
      step: number,
      effect: v.optional(number),
      stepsInFlight: v.optional(number),
      picked: v.optional(v.object({ lane: text, text, marking })),
      idleUntilUs: v.optional(number),
      what: v.union(Object.values(EVENTS)),
    }),
  ),
})

const AXIS = fieldsOf<Axis>({
  name: text,
  from: v.nullable(number),
  to: v.nullable(number),
  marking,
  isLog: v.optional(flag),
})

const LOCALIZABLE_TEXT = v.object({ text, marking })

const DATASET = v.optional(
  fieldsOf<Dataset>({
    columns: v.array(text),
    rows: v.array(v.array(v.nullable(v.union([text, number, flag])))),
  }),
)

const LOG_ENTRY = fieldsOf<NonNullable<NonNullable<ClusterNode['log']>[number]>>({
  text,
  term: v.optional(number),
  committed: v.optional(flag),
  isUnsynced: v.optional(flag),
})

const CLUSTER_NODE = fieldsOf<ClusterNode>({
  name: text,
  up: flag,
  status: text,
  leads: flag,
  side: number,
  incoming: number,
  log: v.nullable(v.array(v.nullable(LOG_ENTRY))),
  logStart: number,
  values: v.array(v.tuple([text, text])),
})

const RACE_NOTES = v.array(v.array(v.object({ text, marking, tone: v.picklist(['plain', 'warn', 'bad']) })))

const RACE_ROW = fieldsOf<RaceRow>({
  step: number,
  actor: v.nullable(text),
  lane: v.nullable(number),
  place: v.nullable(v.object({ file: text, line: number })),
  sign: v.picklist(SIGNS),
  link: v.optional(v.object({ kind: v.picklist(['call', 'return']), lane: number })),
  rails: v.array(v.picklist(RAILS)),
  parts: v.pipe(v.array(fieldsOf<RowPart>({ text, marking, role: v.picklist(PART_ROLES) })), v.nonEmpty()),
  bracket: v.optional(v.picklist(['top', 'inside', 'bottom'])),
  label: v.optional(v.object({ text, marking })),
})

function hasItsLanes({ lane, link, rails }: RaceRow): boolean {
  return [lane, link?.lane ?? null].every((index) => index === null || rails[index] !== undefined)
}

const VIEWS: { readonly [Kind in View['kind']]: v.GenericSchema<unknown, Of<Kind>> } = {
  lines: fieldsOf<Of<'lines'>>({
    kind: v.literal('lines'),
    lines: v.array(v.array(fieldsOf<Span>({ text, marking, tone, href: v.optional(text) }))),
    values: v.optional(v.array(number)),
    advice: v.optional(v.array(number)),
  }),
  table: fieldsOf<Of<'table'>>({
    kind: v.literal('table'),
    isData: v.optional(flag),
    dataset: DATASET,
    columns: v.array(text),
    rows: v.array(v.array(fieldsOf<TableCell>({ text, marking, tone: v.optional(tone) }))),
    // A stored table may have another value, which means nothing.
    prose: v.optional(v.custom<NonNullable<Of<'table'>['prose']>>((value) => typeof value === 'string')),
  }),
  timeline: TIMELINE,
  picture: STATE_PICTURE,
  verdict: fieldsOf<Of<'verdict'>>({
    kind: v.literal('verdict'),
    verdict: memberOf<Of<'verdict'>['verdict']>({ held: true, broken: true, gaveUp: true }),
    property: text,
    headline: text,
    why: v.nullable(text),
    markings: v.optional(v.object({ headline: marking, why: marking })),
    steps: v.nullable(number),
    picture: v.nullable(TIMELINE),
    token: v.nullable(text),
  }),
  cycle: fieldsOf<CycleView>({
    kind: v.literal('cycle'),
    title: text,
    things: v.array(
      fieldsOf<CycleView['things'][number]>({
        name: text,
        says: text,
        edge: fieldsOf<CycleView['things'][number]['edge']>({ label: text, why: text }),
      }),
    ),
  }),
  bars: fieldsOf<BarsView>({
    kind: v.literal('bars'),
    title: text,
    titleMarking: marking,
    isData: v.optional(flag),
    dataset: DATASET,
    unit: text,
    bars: v.array(
      fieldsOf<BarsView['bars'][number]>({
        label: text,
        value: number,
        tone: v.optional(tone),
        range: v.optional(v.tuple([number, number])),
        note: v.optional(text),
        group: v.optional(text),
        shown: v.optional(LOCALIZABLE_TEXT),
        remarks: v.optional(v.array(LOCALIZABLE_TEXT)),
        isOpenEnded: v.optional(flag),
      }),
    ),
  }),
  curve: fieldsOf<CurveView>({
    kind: v.literal('curve'),
    title: text,
    x: AXIS,
    y: AXIS,
    namesLines: v.optional(flag),
    isSteps: v.optional(flag),
    isData: v.optional(flag),
    dataset: DATASET,
    headings: v.optional(v.array(LOCALIZABLE_TEXT)),
    series: v.array(
      fieldsOf<CurveView['series'][number]>({
        name: text,
        points: v.array(v.tuple([number, number])),
        gaps: v.optional(v.array(number)),
        group: v.optional(number),
        dash: v.optional(number),
        cells: v.optional(v.array(LOCALIZABLE_TEXT)),
      }),
    ),
  }),
  ring: fieldsOf<RingView>({
    kind: v.literal('ring'),
    title: text,
    points: v.array(fieldsOf<RingView['points'][number]>({ at: number, owner: text })),
    keys: v.array(fieldsOf<RingView['keys'][number]>({ at: number, name: text, owner: text })),
  }),
  board: fieldsOf<Of<'board'>>({
    kind: v.literal('board'),
    nodes: v.array(CLUSTER_NODE),
    notes: v.array(text),
    keys: v.optional(v.array(text)),
    numbered: v.optional(flag),
    focus: v.optional(number),
  }),
  race: fieldsOf<Of<'race'>>({
    kind: v.literal('race'),
    files: v.array(text),
    actors: v.array(text),
    rows: v.array(v.pipe(RACE_ROW, v.check(hasItsLanes))),
    current: v.optional(number),
    explanation: RACE_NOTES,
    conclusion: RACE_NOTES,
  }),
  stack: fieldsOf<Of<'stack'>>({
    kind: v.literal('stack'),
    views: v.array(v.custom<View>(isValidView)),
    runs: v.optional(
      v.array(
        fieldsOf<OfferedRun>({
          label: text,
          row: v.optional(number),
          rank: v.optional(v.picklist(['highest', 'median', 'lowest', 'true', 'false', 'missing'])),
          commands: text,
        }),
      ),
    ),
  }),
}
