/** Shows how the load of a retry storm's service has developed, second by second. */
import { t } from '../base/text/language.ts'
import { data, type LocalizableText, label, sentence } from '../base/text/localizableText.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import type { Idea } from './idea.ts'
import { statesOf } from './nodesOf.ts'

const MAX_SECONDS = 8

interface Service {
  readonly seconds: readonly { readonly load: number; readonly answered: number }[]
}

export function loadHistory(run: RecordedRun): Idea {
  const [name, { seconds }] = statesOf<Service>(run, 'service')[0]!
  const latest = seconds.slice(-MAX_SECONDS)
  const row = (name: LocalizableText, key: 'load' | 'answered') => ({
    name,
    cells: latest.map(
      (one) => ({ text: String(one[key]), hue: one.answered < one.load / 2 ? 'bad' : 'good' }) as const,
    ),
  })
  return {
    title: t('Calls to {name} in each second', { name }),
    picture: {
      shape: 'grid',
      heads: [label('second'), ...latest.map((_, i) => data(String(seconds.length - latest.length + i + 1)))],
      rows: [row(label('load'), 'load'), row(label('goodput'), 'answered')],
      legend: sentence`The load includes retries. Goodput counts the calls that were answered in time.`,
    },
  }
}
