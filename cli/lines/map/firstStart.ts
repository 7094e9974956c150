/** Renders the welcome page: a running Raft cluster, the offer to crash its leader, and the paths. */
import { phrase, t, tn } from '../../../src/core/base/text/language.ts'
import { sentences } from '../../../src/core/base/text/phrasing.ts'
import type { LiveMessage, LiveNode } from '../../../src/core/base/views/liveView.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { paintLinks } from '../../../src/core/draw/live/paintLinks.ts'
import { paintTiles, placeTiles, TILE_HEIGHT } from '../../../src/core/draw/live/paintTiles.ts'
import { Canvas } from '../../../src/core/draw/paint/canvas.ts'
import { justify, lineWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { Progress } from '../../../src/learner/workspace/progress.ts'
import type { Path } from '../../../src/lessons/format/course/paths.ts'
import { beside, markSelected, pane } from '../panes.ts'
import { wrapAfter } from '../wrapAfter.ts'
import { pathDetail, pathRows } from './pathLines.ts'

/** A real run and its last view, hard-coded so that the first frame needs no simulation. A test compares them. */
export const ELECTED = {
  commands: ['cluster raft-log n1 n2 n3', 'run 240ms'],
  view: {
    timeUs: 240_000,
    nodes: [
      server('n1', 'leader', { name: 'heartbeat', startUs: 239_671, dueUs: 289_671, longestUs: 50_000 }),
      server('n2', 'follower', { name: 'election', startUs: 190_671, dueUs: 353_891, longestUs: 281_654 }),
      server('n3', 'follower', { name: 'election', startUs: 190_671, dueUs: 377_359, longestUs: 281_654 }),
    ],
    inFlight: [heartbeat(19, 'n2'), heartbeat(20, 'n3')],
    lost: [],
    blockedSide: null,
  },
} as const

function server(name: string, status: string, timer: LiveNode['timer']): LiveNode {
  const [mood, term] = [
    status === 'leader' ? 'leads' : 'plain',
    { number: 1, text: 'term 1', letter: 'T' },
  ] as const
  return {
    name,
    role: 'server',
    status,
    mood,
    term,
    timer,
    side: 0,
    log: [],
    logStart: 1,
    values: [],
    records: [],
  }
}

function heartbeat(id: number, to: string): LiveMessage {
  const times = { sentAt: 10, sentUs: 239_671, dueUs: 240_671 }
  return {
    id,
    from: 'n1',
    to,
    label: 'heartbeat term 1',
    term: 1,
    isRepeat: true,
    fate: 'arrives',
    ...times,
  }
}

const QUESTION = phrase('Three servers have elected a leader. What if it dies?')
const PITCH = phrase(
  'You read a little, predict what will happen, run it and break it. Then you write a version that does not break. Nothing here can harm your machine: every cluster is simulated.',
)
const MAX_WIDTH = 72
/** The size from which the paths and their lessons get panes of their own. */
const WIDE = { width: 112, height: 30 }

export interface Welcome {
  readonly paths: readonly Path[]
  /** The number of further paths, which Tab shows. */
  readonly hidden: number
  /** The index of the marked path, or -1 for the offer to crash the leader. */
  readonly at: number
  readonly progress: Progress
}

/** Leaves out the pitch, and then the picture, if they don't fit. */
export function firstStartLines(welcome: Welcome, width: number, height: number): Line[] {
  const isWide = hasPanes(width, height)
  const room = Math.min(isWide ? WIDE.width + 12 : MAX_WIDTH, width - 2)
  const lines = isWide ? widePage(welcome, room, height) : narrowPage(welcome, room, height)
  const margin = plain(' '.repeat((width - room) >> 1))
  const above = Array.from({ length: Math.max(0, Math.floor((height - lines.length) / 3)) }, () => [])
  return [...above, ...lines.map((line) => [...margin, ...line])]
}

/** Whether the page has a pane for the marked path. If not, the frame has to show its goal. */
export function hasPanes(width: number, height: number): boolean {
  return width >= WIDE.width && height >= WIDE.height
}

function narrowPage(welcome: Welcome, width: number, height: number): Line[] {
  const list = choiceRows(welcome, width)
  if (list.length > height) {
    const top = Math.max(0, welcome.at + 4 - height)
    return list.slice(top, top + height)
  }
  const picture = heroLines(width, 2)
  const spare = height - picture.length - list.length
  const hero = picture.length === 0 || spare < 0 ? [] : spare === 0 ? picture : [...picture, []]
  const pitch = [[], ...wrapAfter('  ', toned('dim', t(PITCH)), width - 2)]
  return [...hero, ...list, ...(hero.length + list.length + pitch.length <= height ? pitch : [])]
}

function widePage(welcome: Welcome, width: number, height: number): Line[] {
  const hero = [...heroLines(width, 4), []]
  const left = 60
  const rows = Math.min(21, height - hero.length)
  const path = welcome.paths[welcome.at]
  const inner = width - left - 4
  const detail =
    path === undefined
      ? wrapSpans(plain(`${t(DEMO)}\n\n${t(PITCH)}`), inner)
      : pathDetail(path, welcome.progress, inner, rows - 3)
  const top = Math.max(0, welcome.at + 7 - rows)
  return [
    ...hero,
    ...beside(
      pane([[], ...choiceRows(welcome, left - 2).slice(top)], {
        title: t('Start here'),
        width: left,
        height: rows,
        tone: 'you',
        padding: 0,
      }),
      left,
      pane([[], ...detail], {
        title: path?.title ?? t('A live Raft cluster'),
        width: width - left,
        height: rows,
      }),
    ),
  ]
}

const DEMO = phrase(
  'Watch the followers time out and elect a new leader. Then break one rule of the election, and get two leaders at once.',
)

function choiceRows({ paths, hidden, at, progress }: Welcome, width: number): Line[] {
  const crash = justify(
    plain(`${at < 0 ? '▸' : ' '} ${t('Crash the leader now')}`),
    toned('dim', `${t('{n} min', { n: 1 })} `),
    width,
  )
  const heading =
    paths.length > 1
      ? sentences([t('Choose a path.'), width < 50 ? '' : t('No lesson is locked.')])
      : t('Take the course.')
  const more = [...toned('code', '  [Tab] '), ...toned('dim', tn(hidden, '{n} more path', '{n} more paths'))]
  return [
    at < 0 ? markSelected(crash, width) : crash,
    [],
    toned('strong', `  ${heading}`),
    ...pathRows(paths, at, progress, width),
    ...(hidden > 0 ? [more] : []),
  ]
}

/** Draws the question and the cluster with `links` rows below its tiles, or nothing if they don't fit. */
function heroLines(width: number, links: number): Line[] {
  const places = placeTiles({ nodes: ELECTED.view.nodes, hasClients: false }, width + 3)
  const question = toned('strong', t(QUESTION))
  if (places === null || lineWidth(question) > width) return []
  const canvas = new Canvas(width + 3, TILE_HEIGHT + links)
  // A newcomer doesn't know yet what a term is.
  const nodes = ELECTED.view.nodes.map((node) => ({ ...node, term: null }))
  const inFlight = ELECTED.view.inFlight.map((message) => ({ ...message, label: t('heartbeat') }))
  const view = { ...ELECTED.view, nodes, inFlight }
  paintTiles(canvas, view, places, { hasDigit: () => false })
  paintLinks(canvas, view, places)
  const cluster = canvas
    .lines()
    .map(([first, ...rest]): Line => (first ? [{ ...first, text: first.text.slice(2) }, ...rest] : []))
  return [[...plain(' '.repeat((width - lineWidth(question)) >> 1)), ...question], [], ...cluster]
}
