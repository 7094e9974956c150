/** Draws which nodes of each crowd have the update. A crowd stores only counts, so its epidemic is replayed. */
import { t } from '../base/text/language.ts'
import type { Crowd } from '../base/views/statePicture.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import { type CrowdConfig, type CrowdState, nthEpidemic } from '../protocols/gossip/epidemic.ts'
import type { Idea } from './idea.ts'
import { statesOf } from './nodesOf.ts'

const MAX_CROWDS = 6

export function epidemicSpread(run: RecordedRun): Idea {
  const states = statesOf<CrowdState>(run, 'crowd').slice(0, MAX_CROWDS)
  const configs = states.map(([name]) => run.model.assignment[name]!.config as CrowdConfig)
  const differing = (Object.keys(configs[0]!) as (keyof CrowdConfig)[]).filter((key) =>
    configs.some((config) => config[key] !== configs[0]![key]),
  )
  const shown = states.map(([, { epidemics, round = 0 }], i) => {
    const index = configs[i]!.roundMs > 0 ? 0 : Math.max(0, epidemics.length - 1)
    return { ...replay(configs[i]!, index), round: epidemics[index]?.last ?? round }
  })
  const round = Math.max(...shown.map((one) => one.round))
  const crowds = shown.map(({ heardIn, curve, round: own }, i): Crowd => {
    const settings = differing.map((key) => (key === 'way' ? configs[i]!.way : `${key}=${configs[i]![key]}`))
    const sites = heardIn.map((at) => (at === null ? ' ' : at > own ? '.' : at === round ? '+' : '#'))
    return { name: settings.join(' ') || states[i]![0], sites: sites.join(''), curve }
  })
  return { title: t('Nodes that have the update'), picture: { shape: 'crowds', round, crowds } }
}

interface Replay {
  readonly index: number
  /** The round in which each node got the update, or null if it is down. */
  readonly heardIn: readonly (number | null)[]
  readonly curve: readonly number[]
}

const latest = new WeakMap<CrowdConfig, Replay>()

function replay(config: CrowdConfig, index: number): Replay {
  if (latest.get(config)?.index !== index) {
    const heardIn = new Array<number | null>(config.n).fill(null)
    const { curve, last } = nthEpidemic(config, index, (round, knows, isUp) => {
      for (const [i, at] of heardIn.entries())
        if (isUp[i] && (at ?? Infinity) > round) heardIn[i] = knows[i] ? round : Infinity
    })
    latest.set(config, { index, heardIn, curve: curve.slice(0, last + 1) })
  }
  return latest.get(config)!
}
