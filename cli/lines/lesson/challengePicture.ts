/** challengePicture: what has happened in a challenge so far, and the messages that are still on their way. */
import type { View } from '../../../src/base/view.ts'
import { plain, toned } from '../../../src/base/view.ts'
import { labelOf } from '../../../src/draw/timeline.ts'
import type { Session } from '../../../src/scenario/session.ts'

export function challengePicture(session: Session): View | null {
  if (session.run === null) return null
  const { wire } = session.world
  const { model } = session.current
  const ways = new Map<string, number>()
  for (const { from, to, body } of wire) {
    const way = `${from} ──${labelOf(model, body)}─▶ ${to}`
    ways.set(way, (ways.get(way) ?? 0) + 1)
  }
  const lines = [...ways].map(([way, count], i) => [
    ...toned('dim', i === 0 ? 'on its way   ' : '             '),
    ...plain(`${way}${count > 1 ? `   ${count} times` : ''}`),
  ])
  const timeline = session.timelineView()
  return lines.length === 0 ? timeline : { kind: 'stack', views: [timeline, { kind: 'lines', lines }] }
}
