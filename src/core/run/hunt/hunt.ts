/** Plays one run of a replicated service under aimed faults, followed by the closing tour. */
import { randomStream } from '../../base/random.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { AimedFaults } from './aimedFaults.ts'
import type { Stall } from './availability.ts'
import { closingTour } from './closingTour.ts'
import { LiveCluster } from './liveCluster.ts'
import { Recorder } from './recorder.ts'
import { RetryingClients } from './retryingClients.ts'
import type { Service } from './workload.ts'

export interface Hunt {
  /** The steps of the run, and the violation of an invariant, if there was one. */
  readonly recorder: Recorder
  readonly stall: Stall | null
  readonly highlights: readonly StepRecord[]
}

/** The model's seed determines the run. */
export function hunt(model: Model, service: Service, inPlace: boolean): Hunt {
  const random = randomStream(model.options.seed, 'hunt')
  const recorder = new Recorder(model, inPlace, (arity) => random.integer(0, arity - 1))
  const clients = new RetryingClients(new LiveCluster(recorder), service.deduplicates ?? true)
  const workload = service.workload(randomStream(model.options.seed, 'workload'))
  new AimedFaults(clients, workload, random).play()
  const stall = closingTour(clients, workload, service.needs ?? [], random)
  return { recorder, stall, highlights: clients.cluster.highlights }
}
