/** The `watch` command as text. Without a time, the interactive prompts open the debugger instead. */

import { type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { linesView, plain, toned, type View } from '../../base/views/view.ts'
import { changeSentences } from '../../draw/clusterSentences.ts'
import { clusterViewOf, clusterWithRing } from '../../draw/clusterView.ts'
import { alarmOf, playNext } from '../../run/playback.ts'
import { type Command, NOTHING } from '../session.ts'
import { millisOf } from '../words.ts'

const DEFAULT_MS = 1_000
const MAX_CHANGES = 40
const MAX_STEPS = 10_000

export const watch: Command = {
  name: 'watch',
  usage: 'watch [TIME]',
  says: 'Animates the cluster, with keys to crash nodes and partition the network. Given a time, it lists each change as text instead. It stops when a safety property is violated.',
  example: 'watch',
  reads: () => 1,
  run(session, [time]) {
    const { model } = session.current
    const endUs = session.world.timeUs + (time === undefined ? DEFAULT_MS : millisOf(time)) * 1000
    const changes: LocalizableText[] = []
    let cluster = clusterViewOf(model, session.world)
    let stop: string | null = null
    for (let steps = 1; stop === null; steps++) {
      const before = session.world
      const taken = playNext(model, before, endUs)
      if (taken === null) break
      session.push(taken.world, taken.moment)
      const now = clusterViewOf(model, taken.world)
      changes.push(
        ...changeSentences(cluster, now).map((text) => sentence`At ${taken.world.timeUs / 1000} ms, ${text}`),
      )
      cluster = now
      stop = alarmOf(model, before, taken)
      if (changes.length >= MAX_CHANGES || steps === MAX_STEPS) stop ??= 'Type "watch" again to continue.'
    }
    if (stop === null && session.world.timeUs < endUs) session.take({ kind: 'wait', untilUs: endUs })
    const end = stop === null ? [] : [toned('warn', `Stopped at ${session.world.timeUs / 1000} ms. ${stop}`)]
    const views: View[] = [
      linesView(...(changes.length > 0 ? changes.map(plain) : ['The picture did not change.']), ...end),
      clusterWithRing(model, session.world),
    ]
    return { ...NOTHING, view: { kind: 'stack', views } }
  },
  complete: (_session, before) => (before.length === 0 ? ['500ms', '2s'] : []),
}
