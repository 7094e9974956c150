/** Draws each node's latest events with their clocks, and shades those that happened before the newest one. */
import { t } from '../base/text/language.ts'
import { data, sentence } from '../base/text/localizableText.ts'
import type { Chip } from '../base/views/statePicture.ts'
import { pictureOf } from '../draw/clusterView.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import { recipientOf } from '../world/actors.ts'
import type { Idea } from './idea.ts'

const MAX_EVENTS = 4

export function causalPast({ model, worlds, moments }: RecordedRun): Idea {
  const clockAt = (step: number, node: string): string =>
    String(Object.values(pictureOf(model, worlds[step]!, node).values ?? {})[0] ?? '')
  const events = moments.flatMap((record, i) => {
    const node = recipientOf(record.choice)
    if (node === null || !model.cluster.names.includes(node)) return []
    const clock = clockAt(i + 1, node)
    return clock === clockAt(i, node) ? [] : { node, clock, record }
  })
  // Going backward, an event is in the past if a later one of its node is, or if one received its message.
  const [nodes, received] = [new Set([events.at(-1)?.node]), new Set<number | undefined>()]
  const past = events.toReversed().filter(({ node, record }) => {
    if (!nodes.has(node) && !record.sent.some(({ id }) => received.has(id))) return false
    nodes.add(node)
    received.add(record.envelope?.id)
    return true
  })
  const rows = model.cluster.names.map((name) => {
    const own = events.filter(({ node }) => node === name).slice(-MAX_EVENTS)
    const cells = own.map(
      (one): Chip => ({
        text: one.clock.includes(' ') ? `[${one.clock}]` : one.clock,
        hue: one === past[0] ? 'warn' : 'c0',
        isFaint: !past.includes(one),
      }),
    )
    return { name: data(name), cells, cuts: [cells.filter(({ isFaint }) => !isFaint).length] }
  })
  return {
    title: t('Causal past'),
    picture: {
      shape: 'grid',
      heads: [],
      rows,
      legend: past[0]
        ? sentence`The events before the lines lead up to ${past[0].node}'s latest. Those after them are concurrent with it.`
        : sentence`Nothing yet.`,
    },
  }
}
