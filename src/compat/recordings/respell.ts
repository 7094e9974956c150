/** Rewrites the text in timelines and pictures as an earlier release spelled it. */

import type { GridPicture, PlacementPicture } from '../../core/base/statePicture.ts'
import type { ClusterNode, ClusterView, TimelineView, View } from '../../core/base/view.ts'
import { SNAPSHOT_LEGEND } from '../../core/ideas/versions.ts'
import type { Spelling } from './vocabulary.ts'

export function respellTimeline(view: TimelineView, spell: Spelling): TimelineView {
  const rows = view.rows.map(({ what, ...row }) => {
    const place = what.kind === 'mark' ? what.mark : what.kind
    return { ...row, what: { ...what, text: spell(what.text, place) } }
  })
  return { ...view, rows }
}

/** The events of a span are labeled like the outputs in a timeline, and log entries like cells in a table. */
export function respellPicture(view: View, spell: Spelling): View {
  if (view.kind === 'board') return { ...view, nodes: view.nodes.map((node) => respellNode(node, spell)) }
  if (view.kind !== 'picture') return view
  const { picture } = view
  if (picture.shape === 'spans') {
    const lanes = picture.lanes.map((lane) => ({
      ...lane,
      events: lane.events.map(({ at, text }) => ({ at, text: spell(text, 'output') })),
    }))
    return { ...view, picture: { ...picture, lanes } }
  }
  if (picture.shape === 'grid') return { ...view, picture: releasedGrid(picture) }
  if (picture.shape === 'placement') return { ...view, picture: releasedPlacement(picture) }
  if (picture.shape !== 'logs') return view
  const points = picture.points.map(({ name, logs }) => ({
    name,
    logs: logs.map((log) => ({ ...log, entries: respellLog(log.entries, spell) })),
  }))
  return { ...view, picture: { ...picture, points } }
}

/**
 * Earlier releases drew a crashed node with the values that its restart would have. A board that one of them saved in
 * a notebook has no `restartValues`, and loses those values instead, so that it matches a current recording.
 */
export function withOtherCrashedRows(view: ClusterView): ClusterView {
  const other = ({ values, restartValues }: ClusterNode): ClusterNode['values'] =>
    restartValues ?? values.map(([column]) => [column, ''])
  return { ...view, nodes: view.nodes.map((node) => (node.up ? node : { ...node, values: other(node) })) }
}

/** In release 1.0.0, a row's note said that its node was down, and snapshots had another legend. */
function releasedGrid(grid: GridPicture): GridPicture {
  const rows = grid.rows.map(({ shortName: _, marks, ...row }) =>
    marks?.includes('down') ? { ...row, note: { text: row.note ? `down, ${row.note.text}` : 'down' } } : row,
  )
  const text =
    "Each line is a client's snapshot, which should contain the last commit to each row before the line."
  return { ...grid, rows, legend: grid.legend?.text === SNAPSHOT_LEGEND.text ? { text } : grid.legend }
}

/** Up to release 1.1.0, keys without a node or a replica had no row, and no sentence at the start of the legend. */
function releasedPlacement(picture: PlacementPicture): PlacementPicture {
  const nodes = picture.nodes.filter(({ name }) => !/^\?$| ×/.test(name))
  if (nodes.length === picture.nodes.length) return picture
  const sentences = picture.legend.text.split('. ').slice(picture.nodes.length - nodes.length)
  const points = picture.points.filter(({ owner }) => owner < nodes.length)
  return { ...picture, nodes, points, legend: { text: sentences.join('. ') } }
}

function respellNode(node: ClusterNode, spell: Spelling): ClusterNode {
  const values = node.values
    .map(([column, text]) => [spell(column, 'column'), text] as const)
    .filter(([column]) => column !== '')
  return {
    ...node,
    status: spell(node.status, 'status'),
    log: node.log && respellLog(node.log, spell),
    values,
  }
}

function respellLog<Entry extends { readonly text: string }>(
  entries: readonly (Entry | null)[],
  spell: Spelling,
): (Entry | null)[] {
  return entries.map((entry) => entry && { ...entry, text: spell(entry.text, 'cell') })
}
