/** Builds the diagram for a challenge, showing the timeline so far and the messages in flight. */
import type { View } from '../../../src/base/view.ts'
import { plain, toned } from '../../../src/base/view.ts'
import { labelOf } from '../../../src/draw/timeline.ts'
import type { Session } from '../../../src/scenario/session.ts'

export function challengePicture(session: Session): View | null {
  if (session.run === null) return null
  const { wire } = session.world
  const { model } = session.current
  const counts = new Map<string, number>()
  for (const { from, to, body } of wire) {
    const arrow = `${from} ──${labelOf(model, body)}─▶ ${to}`
    counts.set(arrow, (counts.get(arrow) ?? 0) + 1)
  }
  const lines = [...counts].map(([arrow, count], i) => [
    ...toned('dim', i === 0 ? 'on its way   ' : '             '),
    ...plain(`${arrow}${count > 1 ? `   ${count} times` : ''}`),
  ])
  const timeline = session.timelineView()
  return lines.length === 0 ? timeline : { kind: 'stack', views: [timeline, { kind: 'lines', lines }] }
}
