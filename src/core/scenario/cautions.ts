/** Says what the verdicts of `check` and `explore` leave undecided, so that a pass isn't taken for more than it is. */

import { sentence } from '../base/text/localizableText.ts'
import { pendingNow } from '../run/explore/evaluateProperties.ts'
import { NO_THROW } from '../run/judgeRun.ts'
import type { Model } from '../world/model.ts'
import type { AnyProperty } from '../world/property.ts'
import type { RunVerdict } from './judgeSoFar.ts'
import type { Result, Run } from './session.ts'

type Cautions = Pick<Result, 'cautions'>
type Verdicts = readonly Pick<RunVerdict, 'property' | 'kind'>[]

/** Names the properties that hold only because what they promise may still happen. */
export function checkCautions({ model, worlds }: Run, verdicts: Verdicts): Cautions {
  const open = propertiesWith('held', model, verdicts).filter(
    (property) => pendingNow(model, worlds.at(-1)!, property) !== null,
  )
  if (open.length === 0) return {}
  return { cautions: [sentence`not violated, but still open at this step: ${namesOf(open)}`.text] }
}

/** Names the properties that a search without names has skipped, unless it has found a violation anyway. */
export function defaultSearchCautions(model: Model, verdicts: Verdicts): Cautions {
  const skipped = model.properties.filter(({ name }) => !verdicts.some(({ property }) => property === name))
  if (skipped.length === 0 || verdicts.some(({ kind }) => kind === 'broken')) return {}
  return { cautions: [sentence`not searched unless you name them after explore: ${namesOf(skipped)}`.text] }
}

/** A search of future states usually gives up because retries fill the network. */
export function namedSearchCautions(model: Model, verdicts: Verdicts): Cautions {
  const undecided = propertiesWith('gaveUp', model, verdicts)
  const hasThrown = verdicts.some(({ property }) => property === NO_THROW)
  if (
    hasThrown ||
    model.options.wire !== 'bag' ||
    undecided.every(({ judge }) => judge.kind !== 'afterRepair')
  )
    return {}
  return { cautions: [sentence`to try network=set, add it to the cluster command and start again`.text] }
}

function propertiesWith(kind: RunVerdict['kind'], model: Model, verdicts: Verdicts): AnyProperty[] {
  return model.properties.filter(({ name }) =>
    verdicts.some((one) => one.property === name && one.kind === kind),
  )
}

function namesOf(properties: readonly AnyProperty[]): string {
  return properties.map(({ name }) => name).join(', ')
}
