/** The schema of a stored picture of state. It also checks the indexes that the painters follow. */
import * as v from 'valibot'
import { fieldsOf, marking, memberOf } from '../formats/schema.ts'
import type { LocalizableText } from '../text/localizableText.ts'
import type {
  Chip,
  Crowd,
  CrowdsPicture,
  FieldsPicture,
  GridPicture,
  GridRow,
  Hue,
  LaneSpan,
  LogCell,
  LogsPicture,
  NodeLog,
  PlacedKey,
  PlacementPicture,
  SpanLane,
  SpansPicture,
  StatePictureView,
  TreePicture,
  TreeRow,
  VoteKind,
  VoteRound,
  VotesPicture,
} from './statePicture.ts'

const text = v.string()
const texts = v.array(text)
const flag = v.boolean()
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))

const LOG = fieldsOf<NodeLog>({
  node: text,
  up: flag,
  leads: flag,
  status: v.optional(text),
  start: count,
  entries: v.array(
    v.nullable(
      fieldsOf<LogCell>({
        text,
        term: v.nullable(v.number()),
        committed: flag,
        fate: memberOf<LogCell['fate']>({ kept: true, replaced: true, lost: true }),
      }),
    ),
  ),
})

const LOGS = fieldsOf<LogsPicture>({
  shape: v.literal('logs'),
  points: v.array(fieldsOf<LogsPicture['points'][number]>({ name: text, logs: v.array(LOG) })),
})

const FIELDS = v.pipe(
  fieldsOf<FieldsPicture>({
    shape: v.literal('fields'),
    points: texts,
    rows: v.array(
      fieldsOf<FieldsPicture['rows'][number]>({ node: text, field: text, values: v.array(v.nullable(text)) }),
    ),
  }),
  v.check(({ points, rows }) => rows.every(({ values }) => values.length === points.length)),
)

const ROUND = fieldsOf<VoteRound>({
  label: text,
  by: text,
  cells: v.array(
    v.nullable(
      fieldsOf<NonNullable<VoteRound['cells'][number]>>({
        kind: memberOf<VoteKind>({
          voted: true,
          stored: true,
          promised: true,
          answered: true,
          refused: true,
        }),
        value: text,
        reported: v.optional(text),
        isLate: v.optional(flag),
      }),
    ),
  ),
  quorum: texts,
  result: v.nullable(text),
  isWrong: flag,
})

const VOTES = v.pipe(
  fieldsOf<VotesPicture>({
    shape: v.literal('votes'),
    voters: texts,
    rounds: v.array(ROUND),
    omitted: count,
    overlap: v.nullable(
      fieldsOf<NonNullable<VotesPicture['overlap']>>({ rounds: v.array(count), voters: texts }),
    ),
    violates: v.nullable(text),
  }),
  v.check(({ rounds, overlap }) => (overlap?.rounds ?? []).every((i) => i < rounds.length)),
)

/** A field that only a declared drawing has, and the picture of a run never. */
const DECLARED_ONLY = v.exactOptional(v.never())

const LANE = fieldsOf<SpanLane>({
  name: text,
  isNetwork: v.optional(flag),
  spans: v.array(
    fieldsOf<LaneSpan>({
      request: v.exactOptional(v.lazy(() => LOCALIZABLE_TEXT)),
      kind: memberOf<LaneSpan['kind']>({
        holds: true,
        leads: true,
        operation: true,
        fault: true,
        down: true,
      }),
      text,
      marking,
      from: count,
      to: v.nullable(count),
      hue: DECLARED_ONLY,
    }),
  ),
  events: v.array(fieldsOf<SpanLane['events'][number]>({ at: count, text, marking, hue: DECLARED_ONLY })),
})

const SPANS = v.pipe(
  fieldsOf<SpansPicture>({
    shape: v.literal('spans'),
    steps: v.exactOptional(v.array(v.number())),
    axisTitle: v.exactOptional(text),
    timesMs: v.array(v.pipe(v.number(), v.finite())),
    lanes: v.array(LANE),
    omitted: count,
    violation: v.nullable(fieldsOf<NonNullable<SpansPicture['violation']>>({ at: count, property: text })),
    marks: DECLARED_ONLY,
  }),
  v.check(({ timesMs, lanes, violation }) => {
    const used = lanes.flatMap(({ spans, events }) => [
      ...spans.flatMap(({ from, to }) => [from, to ?? 0]),
      ...events.map(({ at }) => at),
    ])
    return (
      [violation?.at ?? 0, ...used].every((i) => i < timesMs.length) &&
      timesMs.every((ms, i) => ms >= (timesMs[i - 1] ?? ms))
    )
  }),
)

const TREE = fieldsOf<TreePicture>({
  shape: v.literal('tree'),
  rows: v.array(fieldsOf<TreeRow>({ depth: count, label: text, value: text, note: text, isByzantine: flag })),
  violates: v.nullable(text),
})

const LOCALIZABLE_TEXT = fieldsOf<LocalizableText>({ text, marking })
const note = v.optional(LOCALIZABLE_TEXT)
const hue = v.custom<Hue>((name) => typeof name === 'string' && /^(?:plain|good|warn|bad|c\d+)$/.test(name))
const CHIP = fieldsOf<Chip>({ text, marking, hue, note, isFaint: v.optional(flag) })

const GRID = fieldsOf<GridPicture>({
  shape: v.literal('grid'),
  heads: v.array(LOCALIZABLE_TEXT),
  rows: v.array(
    fieldsOf<GridRow>({
      name: LOCALIZABLE_TEXT,
      shortName: v.optional(text),
      marks: v.optional(v.array(v.picklist(['down', 'restarted', 'violation']))),
      note,
      cells: v.array(v.nullable(CHIP)),
      cuts: v.optional(v.array(count)),
    }),
  ),
  legend: note,
})

const CROWDS = fieldsOf<CrowdsPicture>({
  shape: v.literal('crowds'),
  round: count,
  crowds: v.array(fieldsOf<Crowd>({ name: text, sites: text, curve: v.pipe(v.array(count), v.nonEmpty()) })),
})

const turn = v.pipe(v.number(), v.minValue(0), v.maxValue(1))

const PLACEMENT = v.pipe(
  fieldsOf<PlacementPicture>({
    shape: v.literal('placement'),
    heading: LOCALIZABLE_TEXT,
    nodes: v.array(
      fieldsOf<PlacementPicture['nodes'][number]>({
        name: text,
        note: LOCALIZABLE_TEXT,
        dots: v.array(count),
      }),
    ),
    joined: v.nullable(count),
    points: v.array(fieldsOf<PlacementPicture['points'][number]>({ at: turn, owner: count })),
    keys: v.array(fieldsOf<PlacedKey>({ at: turn, owner: count, hasMoved: flag, name: v.optional(text) })),
    legend: LOCALIZABLE_TEXT,
  }),
  v.check(({ nodes, points }) => points.every(({ owner }) => owner < nodes.length)),
)

export const STATE_PICTURE = fieldsOf<StatePictureView>({
  kind: v.literal('picture'),
  picture: v.union([LOGS, FIELDS, VOTES, SPANS, TREE, GRID, CROWDS, PLACEMENT]),
})
