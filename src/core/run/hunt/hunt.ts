/** Plays one run of a replicated service under aimed faults, and then tests that it has recovered. */
import { type RandomStream, randomStream } from '../../base/random.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { layoutOf } from '../../world/shards.ts'
import { drawBoot } from '../bootChoices.ts'
import { AimedFaults } from './aimedFaults.ts'
import { awaitResults, deadlineAfterBackoff, type Stall } from './availability.ts'
import { closingTour, confirmStall, shardTour } from './closingTour.ts'
import { playCrowd } from './crowd.ts'
import { LiveCluster } from './liveCluster.ts'
import { Recorder } from './recorder.ts'
import { RetryingClients } from './retryingClients.ts'
import { Transitions } from './transitions.ts'
import { Turns } from './turns/turns.ts'
import type { Service, Workload } from './workload.ts'

export interface Hunt {
  /** The steps of the run, and the violation of an invariant, if there was one. */
  readonly recorder: Recorder
  readonly stall: Stall | null
  /** The steps to draw. Empty for a run of turns, whose pauses are implicit. */
  readonly highlights: readonly StepRecord[]
}

/** Episodes are longer than turns, so they still get about a third of the steps. */
const TURNS_SHARE = 0.87
const CROWD_SHARE = 0.1
/** The share in a service with shards, where the other runs are episodes. */
const TRANSITIONS_SHARE = 0.85
/** Turns and transitions have reads of their own, and the closing tour takes as many steps as all of them. */
const TOUR_AFTER_TURNS = 0.1

/** The model's seed determines the run. */
export function hunt(
  model: Model,
  service: Service,
  inPlace: boolean,
  patience = Number.POSITIVE_INFINITY,
): Hunt {
  const random = randomStream(model.options.seed, 'hunt')
  const draw = (arity: number): number => random.integer(0, arity - 1)
  const recorder = new Recorder(model, inPlace, draw)
  const boot = drawBoot(model, recorder.world, draw)
  if (boot !== null) recorder.take(boot)
  const clients = new RetryingClients(new LiveCluster(recorder), service.deduplicates ?? true)
  clients.patience = patience
  const workload = service.workload(randomStream(model.options.seed, 'workload'))
  const { needs = [] } = service
  const style = drawStyle(model, service)
  if (style === 'turns')
    return { recorder, stall: playTurns(clients, workload, needs, random), highlights: [] }
  if (style === 'episodes') new AimedFaults(clients, workload, random).play()
  if (style === 'transitions') new Transitions(clients, workload, random).play()
  const stall = style === 'crowd' ? playCrowd(clients, workload, random) : null
  const { highlights } = clients.cluster
  if (workload.admins !== undefined)
    return { recorder, stall: stall ?? shardTour(clients, workload, random), highlights }
  if (style === 'transitions' && !random.chance(TOUR_AFTER_TURNS))
    return { recorder, stall: awaitResults(clients, []), highlights: [] }
  return { recorder, stall: stall ?? closingTour(clients, workload, needs, random), highlights }
}

function drawStyle(model: Model, service: Service): 'episodes' | 'transitions' | 'turns' | 'crowd' {
  const { strategy = 'episodes', deduplicates = true } = service
  if (!deduplicates) return 'episodes'
  if (strategy !== 'mixed') return strategy
  const random = randomStream(model.options.seed, 'style')
  if (layoutOf(model).groups.length > 1) return random.chance(TRANSITIONS_SHARE) ? 'transitions' : 'episodes'
  if (model.cluster.names.length === 1) return random.chance(CROWD_SHARE) ? 'crowd' : 'episodes'
  return random.chance(TURNS_SHARE) ? 'turns' : 'episodes'
}

function playTurns(
  clients: RetryingClients,
  workload: Workload,
  needs: readonly string[],
  random: RandomStream,
): Stall | null {
  const absent = new Turns(clients, workload, random).play()
  const deadline = deadlineAfterBackoff(clients.cluster)
  if (absent?.every((node) => !needs.includes(node))) return confirmStall(clients, workload, absent, deadline)
  return random.chance(TOUR_AFTER_TURNS) ? closingTour(clients, workload, needs, random, deadline) : null
}
