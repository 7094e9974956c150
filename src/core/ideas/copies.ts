/** Draws the copies of a value side by side, and marks those that differ from the first. */
import { t } from '../base/text/language.ts'
import { data, label, sentence } from '../base/text/localizableText.ts'
import type { Chip } from '../base/views/statePicture.ts'
import { pictureOf } from '../draw/clusterView.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import type { Idea } from './idea.ts'
import { namesOf } from './nodesOf.ts'

export const replicaCopies = (run: RecordedRun): Idea => copies(run, run.model.cluster.names, 'value')

export const cacheCopies = (run: RecordedRun): Idea =>
  copies(run, [...namesOf(run, 'db'), ...namesOf(run, 'cache')], 'price')

/** An empty cache has no copy, so it doesn't differ. */
function copies({ model, worlds }: RecordedRun, names: readonly string[], column: string): Idea {
  const values = names.map((name) => pictureOf(model, worlds.at(-1)!, name).values?.[column] ?? null)
  const cells = values.map((value): Chip | null => {
    if (value === null) return null
    if (value === values[0]) return { text: String(value), hue: 'good' }
    return { ...sentence`${String(value)} (differs)`, hue: 'warn' }
  })
  return {
    title: t('Copies'),
    picture: {
      shape: 'grid',
      heads: ['', ...names].map(data),
      rows: [{ name: label(column), cells }],
      legend: cells.some((chip) => chip?.hue === 'warn')
        ? sentence`The marked copies differ from that of ${names[0]!}.`
        : sentence`The copies agree.`,
    },
  }
}
