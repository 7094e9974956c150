/** Renders the two scenes of the opening, each as a caption, the servers' tiles and a few sentences. */
import { phrase, sayLive, t } from '../../../src/core/base/text/language.ts'
import type { LiveNode, LiveView } from '../../../src/core/base/views/liveView.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import {
  type Places,
  paintTiles,
  placeTiles,
  TILE_HEIGHT,
  type TileOptions,
} from '../../../src/core/draw/live/paintTiles.ts'
import { Canvas } from '../../../src/core/draw/paint/canvas.ts'
import { indentBy, lineWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { wrapAfter } from '../wrapAfter.ts'

export interface Snapshot {
  readonly view: LiveView
  readonly votedFor: ReadonlyMap<string, string | null>
}

export interface AfterCrash extends Snapshot {
  readonly leader: string | undefined
  readonly hasMajority: boolean
  readonly isSettled: boolean
  readonly hasSettledOnce: boolean
  /** The server that the visitor last crashed or restarted, and the leader just before that. */
  readonly lastMove: { readonly node: string; readonly leader: string | undefined }
}

export interface VoteMessage {
  readonly from: string
  readonly to: string
  readonly kind: 'request' | 'yes' | 'no'
}

export interface ElectionStep extends Snapshot {
  /** Everything that the follower has been asked or has answered so far. */
  readonly messages: readonly VoteMessage[]
  /** Whether the run has violated election safety. */
  readonly isSplit: boolean
}

interface SceneOptions extends TileOptions {
  /** If given, they are drawn on lanes below the tiles. */
  readonly messages?: readonly VoteMessage[]
}

interface Size {
  readonly width: number
  readonly height: number
}

/** The width of the three tiles, which the text shares. */
const MAX_WIDTH = 68
/** The height of the longest scene, by which all are placed so that nothing moves between steps. */
const FULL_HEIGHT = 17
/** One row for the requests, and one for the replies. */
const MESSAGE_ROWS = 2
const MESSAGE_LABELS = { request: phrase('vote for me?'), yes: phrase('yes'), no: phrase('no') }

export function afterCrashLines(cluster: AfterCrash, size: Size): Line[] {
  const question = `${t('Each server votes only once per election.')}\n${t('What if it could vote twice?')}`
  // The timers matter until one of them has run out.
  const body = cluster.isSettled ? (node: LiveNode) => voteLines(node.name, [cluster]) : undefined
  return sceneLines(crashCaption(cluster), cluster.view, { body, hasDigit: () => true }, size, (width) =>
    cluster.hasSettledOnce ? wrapSpans(plain(question), width) : [],
  )
}

function crashCaption({ view, leader, hasMajority, lastMove }: AfterCrash): string {
  const { node } = lastMove
  if (!hasMajority)
    return leader === undefined
      ? t('A majority is down, so no election can succeed.')
      : t("A majority is down, so {leader} can't complete any write.", { leader })
  if (leader === undefined) return t('There is no leader. The first server to time out calls an election.')
  if (view.nodes.some(({ name, mood }) => name === node && mood !== 'down'))
    return t('You restarted {node}, and the leader is {leader}.', { node, leader })
  return leader === lastMove.leader
    ? t('You crashed {node}, but {leader} still has a majority.', { node, leader })
    : t('You crashed {node}, and the others elected {leader}.', { node, leader })
}

const SENTENCES = [
  phrase('n1 and n3 both call an election, and vote for themselves.'),
  phrase('n2 votes for n1, which now has two of three.'),
]

/** `steps` are those played so far, after the state in which the election begins. */
export function electionLines(steps: readonly ElectionStep[], isBroken: boolean, size: Size): Line[] {
  const { view, messages, isSplit } = steps.at(-1)!
  const caption = isBroken
    ? t('Start again, but let a server vote twice.')
    : t('The same election, with one vote per server.')
  const lastSentence = isSplit
    ? t('n2 votes again, so n3 has two of three as well.')
    : t('n2 has already voted, so it refuses n3.')
  const told = [...SENTENCES.map((one) => t(one)), lastSentence].slice(0, steps.length - 1)
  const sentences = told.length === 0 ? [t('Three new servers have no leader yet.')] : told
  const body = ({ name }: LiveNode): Line[] => [...voteLines(name, steps), ...tallyLines(name, view, steps)]
  return sceneLines(caption, view, { body, messages, hasDigit: () => false }, size, (width) => [
    ...sentences.flatMap((sentence, i) =>
      i < sentences.length - 1
        ? wrapAfter('  ', toned('dim', sentence), width)
        : wrapAfter('▶ ', plain(sentence), width),
    ),
    ...(told.length > SENTENCES.length ? [[], ...verdictLines(steps.at(-1)!, width)] : []),
  ])
}

function verdictLines({ view, isSplit }: ElectionStep, width: number): Line[] {
  const [leader = '', rival = ''] = view.nodes.flatMap(({ name, mood }) => (mood === 'leads' ? name : []))
  if (!isSplit) return wrapSpans(toned('good', `✓ ${t('{leader} is the only leader.', { leader })}`), width)
  const moral = t('This is split brain: the two leaders can accept conflicting writes.')
  return [
    ...wrapSpans(
      toned('bad', `✗ ${t('One election has two winners: {leader} and {rival}.', { leader, rival })}`),
      width,
    ),
    [],
    ...wrapSpans(toned('strong', moral), width),
  ]
}

/** Lists every vote that the server has cast in these snapshots. */
function voteLines(server: string, snapshots: readonly Snapshot[]): Line[] {
  const candidates = new Set(snapshots.flatMap(({ votedFor }) => votedFor.get(server) ?? []))
  return [...candidates].map((node, i) =>
    i === 0 ? plain(t('voted for {node}', { node })) : toned('bad', t('and for {node}', { node })),
  )
}

function tallyLines(server: string, { nodes }: LiveView, snapshots: readonly Snapshot[]): Line[] {
  const voters = nodes.filter(({ name }) => snapshots.some(({ votedFor }) => votedFor.get(name) === server))
  const tally = t('has {n} of {all} votes', { n: voters.length, all: nodes.length })
  return voters.length === 0 ? [] : [toned('dim', tally)]
}

/** A small terminal loses the tiles, and then the first of the words. */
function sceneLines(
  caption: string,
  view: LiveView,
  options: SceneOptions,
  { width, height }: Size,
  wordsAt: (width: number) => Line[],
): Line[] {
  const room = Math.min(MAX_WIDTH, width - 2)
  const margin = (width - room) >> 1
  const heading = indentBy(margin, wrapSpans(toned('strong', caption), room))
  const words = indentBy(margin, wordsAt(room))
  const above = Array.from({ length: Math.max(0, Math.floor((height - FULL_HEIGHT) / 3)) }, () => [])
  const whole = [...above, ...heading, [], ...tileLines(view, options, room, margin), [], ...words]
  return whole.length <= height ? whole : [...heading, [], ...words].slice(-height)
}

/** Leaves out the terms, which nothing here explains. */
function tileLines(view: LiveView, options: SceneOptions, width: number, margin: number): Line[] {
  const nodes = sayLive(view).nodes.map((node) => ({ ...node, term: null }))
  // `placeTiles` keeps room for a margin and a partition.
  const places = placeTiles({ nodes, hasClients: false }, width + 7)
  if (places === null) return []
  const shift = margin - Math.min(...places.tiles.values())
  const shifted = (columns: Places['tiles']) => new Map([...columns].map(([name, x]) => [name, x + shift]))
  const hasLanes = options.messages !== undefined
  const canvas = new Canvas(margin + width + 1, TILE_HEIGHT + (hasLanes ? MESSAGE_ROWS : 0))
  const tiles = shifted(places.tiles)
  paintTiles(canvas, { nodes, timeUs: view.timeUs }, { ...places, tiles }, { ...options, hasLanes })
  if (hasLanes) paintMessages(canvas, options.messages, shifted(places.lanes))
  return canvas.lines()
}

/** Draws the arrows as a lesson's figures do. A second yes is the mistake. */
function paintMessages(canvas: Canvas, messages: readonly VoteMessage[], lanes: Places['lanes']): void {
  for (let y = TILE_HEIGHT; y < canvas.height; y++)
    for (const x of lanes.values()) canvas.set(x, y, '│', 'dim')
  const [, secondYes] = messages.filter(({ kind }) => kind === 'yes')
  for (const message of messages) {
    const [from, to] = [lanes.get(message.from)!, lanes.get(message.to)!]
    const tone = message === secondYes ? 'bad' : 'accent'
    const label = toned(tone, t(MESSAGE_LABELS[message.kind]))
    const shaft = '─'.repeat(Math.max(0, Math.abs(to - from) - lineWidth(label) - 4))
    const [before, after] = from < to ? ['●──', `${shaft}▶`] : [`◀${shaft}`, '──●']
    const y = TILE_HEIGHT + Number(message.kind !== 'request')
    canvas.put(Math.min(from, to + 1), y, [...toned(tone, before), ...label, ...toned(tone, after)])
  }
}
