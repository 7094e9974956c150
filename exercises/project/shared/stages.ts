/** Lists the checks of each stage. A stage repeats the earlier ones' checks, on the largest cluster so far. */
import { diagnoseWith, scenariosOn } from 'splitbrain/checks'
import { storeProtocol } from './cluster.ts'
import { boundedDisk, catchingUp, diskFreeReads, speed } from './costs.ts'
import { diagnose } from './diagnose.ts'
import { randomRuns } from './randomRuns.ts'
import { failover, majorityOnDisk, missingFollowers, takeover } from './replication.ts'
import { everyRequest, powerCuts, retries } from './requests.ts'

/** `declareOwn` adds checks before the random runs, which are slow, and may replace the cluster and the diagnosis. */
export function declareStage(stage: number, id: string, declareOwn = (): void => {}): void {
  scenariosOn(() => [storeProtocol(id, stage < 3 ? 1 : 3)])
  diagnoseWith(diagnose)
  const sizes = stage < 3 ? [1] : [1, 3]
  everyRequest(sizes)
  // The first milestone of stage 4 asks for a part of `failover`, and takes one of its points.
  if (stage === 4) takeover()
  powerCuts(sizes)
  if (stage >= 2) retries(sizes)
  if (stage >= 3) majorityOnDisk()
  if (stage >= 3) missingFollowers()
  if (stage >= 4) failover(stage === 4 ? 1 : 2)
  if (stage >= 5) diskFreeReads()
  if (stage >= 6) boundedDisk()
  if (stage >= 6) catchingUp()
  if (stage >= 7) speed()
  declareOwn()
  randomRuns(stage)
}
