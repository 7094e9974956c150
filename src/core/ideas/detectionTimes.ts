/** Tabulates how long a crash stays unknown, for nodes that each simulate a whole cluster. */
import { t } from '../base/text/language.ts'
import { data, label, sentence } from '../base/text/localizableText.ts'
import type { Chip } from '../base/views/statePicture.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import type { Crash } from '../protocols/gossip/swimCrowd.ts'
import { type Idea, MAX_COLUMNS } from './idea.ts'
import { statesOf } from './nodesOf.ts'

export function detectionTimes(run: RecordedRun): Idea {
  const crowds = statesOf<{ crashes: Crash[] }>(run, 'crowd')
  const count = Math.max(...crowds.map(([, { crashes }]) => crashes.length))
  const trials = Array.from({ length: count }, (_, i) => i).slice(1 - MAX_COLUMNS)
  const rows = (['first', 'last'] as const).flatMap((who) =>
    crowds.map(([name, { crashes }]) => {
      const hue = who === 'first' ? 'c0' : 'c1'
      const times = crashes.flatMap((crash) => crash[who] ?? [])
      const mean = times.length === 0 ? '–' : (times.reduce((a, b) => a + b) / times.length).toFixed(1)
      const cells = trials.map((i): Chip => ({ text: String(crashes[i]?.[who] ?? '–'), hue, isFaint: true }))
      return {
        name: who === 'first' ? sentence`${name}: first notices` : sentence`${name}: last knows`,
        cells: [...cells, { text: mean, hue } as const],
      }
    }),
  )
  return {
    title: t('Periods of pinging until a crash is known'),
    picture: {
      shape: 'grid',
      heads: [label('trial'), ...trials.map((i) => data(String(i + 1))), label('mean')],
      rows,
      legend: sentence`In each trial, one member of a fresh cluster crashes. The mean covers all trials.`,
    },
  }
}
