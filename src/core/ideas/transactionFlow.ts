/** Draws how far the latest saga or TCC transaction has come along its services, and how far back again. */
import { t } from '../base/text/language.ts'
import { data, type LocalizableText, sentence } from '../base/text/localizableText.ts'
import type { Chip, Hue } from '../base/views/statePicture.ts'
import { pictureOf } from '../draw/clusterView.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import type { Idea } from './idea.ts'

/** A row's name, and the statuses that a service can reach on that path. */
type Path = readonly [name: LocalizableText, statuses: { readonly [status: string]: Hue }]

export const sagaFlow = (run: RecordedRun): Idea =>
  flow(run, 'saga', [
    [sentence`do →`, { done: 'good', refused: 'bad' }],
    [sentence`undo ←`, { undone: 'warn', fenced: 'warn' }],
  ])

export const tccFlow = (run: RecordedRun): Idea =>
  flow(run, 'tx', [
    [data('try →'), { tried: 'c0' }],
    [data('confirm →'), { confirmed: 'good' }],
    [data('cancel ←'), { cancelled: 'warn' }],
  ])

/** `field` is where a request has the transaction's id, under which each service shows its status. */
function flow({ model, worlds }: RecordedRun, field: string, paths: readonly Path[]): Idea {
  const requests = Object.values(worlds.at(-1)!.clients).flat()
  const ids = requests.flatMap(
    ({ request }) => (request as { readonly [field: string]: string })[field] ?? [],
  )
  const id = ids.at(-1) ?? ''
  const services = model.cluster.names.filter((name) => !pictureOf(model, worlds[0]!, name).leads)
  const reached = services.map((name) =>
    worlds
      .filter((world, i) => world.nodes[name] !== worlds[i - 1]?.nodes[name])
      .map((world) => String(pictureOf(model, world, name).values?.[id])),
  )
  const rows = paths.map(([name, hues]) => ({
    name,
    cells: reached.map((statuses): Chip | null => {
      const text = statuses.findLast((status) => Object.hasOwn(hues, status))
      return text === undefined ? null : { text, hue: hues[text]!, isFaint: text !== statuses.at(-1) }
    }),
  }))
  return {
    title: t('Steps and compensations'),
    picture: { shape: 'grid', heads: [id, ...services].map(data), rows },
  }
}
