/** Sizes the tiles of nodes and clients. The stylesheet uses the same heights and paddings. */

import { sum } from '../../../../core/base/collections.ts'
import { countLines, textPixels } from '../../../../core/draw/svg/textPixels.ts'
import { clamp, type Size } from './geometry.ts'
import { pairKey, type RoleSurvey, type Survey } from './survey.ts'

/** The tiles of one role have the same shape. Its height includes the badge, which overhangs the top. */
export interface TileShape extends Size {
  /** The width inside the padding. */
  readonly inner: number
  readonly hasRole: boolean
  readonly hasLog: boolean
  /** The lines that each column's value needs under its name, or 0 if it fits beside it. */
  readonly lines: ReadonlyMap<string, number>
  /** If there are more columns than this, a tile shows the latest ones and counts the rest. */
  readonly rows: number
}

export const MIN_TILE = 96
/** A cluster with more nodes than this has compact tiles. */
export const CROWD = 9
const MAX_TILE = 200
const PADDING = 18
/** The gap before a value, and its padding. */
const CHIP = 16
const MAX_LINES = 3
const [HEADING, ROW, LINE] = [48, 23, 16]

/** Returns the width at which nothing in a tile wraps, within reason. */
export function naturalWidth(name: string, { columns, heading, badge, log }: RoleSurvey): number {
  const rows = [...columns].map(([column, text]) => rowWidth(column, text))
  const widest = Math.max(heading + textPixels(name) + 10, badge, Math.min(140, log ?? 0), ...rows)
  return clamp(widest + PADDING, MIN_TILE + 20, MAX_TILE)
}

/** The more `nodes` a cluster has, the less each tile shows. */
export function tileShape(name: string, role: RoleSurvey, maxWidth: number, nodes: number): TileShape {
  const w = Math.floor(Math.min(maxWidth, naturalWidth(name, role)))
  const inner = w - PADDING
  const rows = Math.min(role.columns.size, nodes > 16 ? 0 : nodes > CROWD ? 2 : 5)
  const lines = new Map(
    [...role.columns].map(([column, text]) => {
      const fits = rowWidth(column, text) <= inner
      return [column, fits ? 0 : Math.min(MAX_LINES, countLines(text, inner - CHIP + 4))]
    }),
  )
  const tallest = [...lines.values()].sort((a, b) => b - a).slice(0, rows)
  const hasLog = role.log !== null && nodes <= 16
  const h = HEADING + sum(tallest.map(rowHeight)) + (hasLog ? ROW + 2 : 0)
  return { w, h, inner, hasRole: role.heading + textPixels(name) + 4 <= inner, hasLog, lines, rows }
}

/** A column's name is in a lighter weight, which is narrower. */
export function rowWidth(column: string, text: string): number {
  return textPixels(column, 11.5) + CHIP + textPixels(text)
}

function rowHeight(lines: number): number {
  return ROW + (lines === 0 ? 0 : lines * LINE + 2)
}

/** A long request and its reply take a line each. */
export function clientSize(name: string, { clients }: Survey): Size {
  const { request, reply } = clients.get(name)!
  const isLong = request + reply > 110
  const text = Math.max(textPixels(name, 14), isLong ? Math.max(request, reply) : request + reply)
  return { w: clamp(text + 24, 72, 180), h: isLong ? 62 : 46 }
}

/** Returns the room for messages between a client and a node that are side by side. */
export function clientGap(name: string, { clients, links }: Survey): number {
  const [node] = clients.get(name)!.nodes
  return Math.min(130, links.get(pairKey(name, node!))!.label) + 16
}
