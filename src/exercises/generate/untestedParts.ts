/** Says what the generated checks leave untested, so that their author knows what to add. */
import { canonicalText, type Json } from '../../core/base/canonical.ts'
import { englishList } from '../../core/base/text/text.ts'
import { count } from '../../core/base/verdict.ts'
import type { Body } from '../../core/node/node.ts'
import type { Model } from '../../core/world/model.ts'
import type { Call } from './guidance.ts'
import type { ProtocolBehavior } from './probeProtocol.ts'

/** Returns a sentence for each kind of gap. */
export function untestedParts(behavior: ProtocolBehavior): readonly string[] {
  const { names, traffic, searches } = behavior
  const unreached = [...new Set(traffic.flatMap(({ outputs }) => Object.keys(outputs)))].filter(
    (type) => !searches.some(({ reached }) => reached.has(type)),
  )
  const outputs = `${unreached.length > 1 ? 'outputs' : 'output'} ${englishList(unreached)}`
  const fields = fixedFields(behavior)
  const unsearched = unreached.length === 0 ? [] : [`No search reaches the ${outputs}.`]
  return [
    ...(searches.length === 0 ? ['No check searches every schedule.'] : unsearched),
    ...(fields.length === 0 ? [] : [`No check varies ${englishList(fields)}.`]),
    `Every check uses a cluster of ${count(names.length, 'node')}.`,
  ]
}

/** Names the fields that have the same value in every request of their type, as in `hops=2 in compute`. */
function fixedFields(behavior: ProtocolBehavior): readonly string[] {
  const sent = sentRequests(behavior)
  return behavior.requests.flatMap(({ type }) => {
    const [first, ...others] = sent.filter((body) => body.type === type)
    const fixed = Object.entries(first ?? {})
      .filter(([field]) => field !== 'type')
      .filter(([field, value]) => others.every((body) => textOf(body[field]) === textOf(value)))
      .map(([field, value]) => `${field}=${textOf(value)}`)
    return fixed.length === 0 ? [] : `${fixed.join(' ')} in ${type}`
  })
}

function textOf(value: Json | undefined): string {
  return canonicalText(value ?? null)
}

function sentRequests({ requests, contests, progress, randomRuns, searches }: ProtocolBehavior): Body[] {
  const loads = randomRuns.flatMap((series) => series.loads ?? [])
  const workloads: readonly (Model['clients'] | undefined)[] = [
    ...(progress.length === 0 ? [] : contests),
    ...[...loads, ...searches].map(({ clients }) => clients),
  ]
  const listed = [
    ...requests.filter(({ eventually }) => eventually.length > 0),
    ...loads.flatMap((load) => load.requests ?? []),
    ...workloads.flatMap((clients) => Object.values(clients ?? {}).flat()),
  ]
  // Random runs draw every one of a request's inputs.
  const drawn = (randomRuns.length === 0 ? [] : requests).flatMap(({ body, inputs = [] }) =>
    inputs.map((input) => ({ ...body, ...input })),
  )
  const scripted = [...randomRuns, ...searches].flatMap(({ calls = [] }) => calls.flatMap(requestIn))
  return [...listed.map(({ body }) => body), ...drawn, ...scripted]
}

function requestIn([method, ...args]: Call): readonly Body[] {
  if (method === 'request') return [args[1] as Body]
  return method === 'receive' ? [args[2] as Body] : []
}
