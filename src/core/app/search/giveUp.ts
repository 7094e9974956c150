/** Reports a search that has reached a limit: the bound that it completed, and a smaller check that we have seen finish. */
import type { AppVerdict } from '../../base/app/appResult.ts'
import { sum } from '../../base/collections.ts'
import { counted, data, type LocalizableText, listed, sentence } from '../../base/text/localizableText.ts'
import type { SearchLimit } from '../../run/explore/searchLimit.ts'
import { FAULT_KINDS } from '../check/checkOptions.ts'
import { AppModel, retryAfterRefinement } from '../model/appModel.ts'
import { LEAST_OVERLAP } from './overlap.ts'
import { explainSize, findEndlessLoop } from './scope.ts'
import { AppSearch } from './searchApp.ts'

type Check = AppModel['check']

/** A change of the check's options, and how to tell the user about it. */
type Variant = readonly [change: Partial<Check>, text: LocalizableText]

/** A variant gets this share of the states that the search has visited, within the two limits. */
const VARIANT_SHARE = 0.1
const MIN_VARIANT_STATES = 2000
const MAX_VARIANT_STATES = 50_000
const NO_FAULTS = { crashes: 0, timeouts: 0, pauses: 0, duplicates: 0 }

export function reportLimit(search: AppSearch, { reason }: SearchLimit): AppVerdict {
  const giveUp = (why: LocalizableText, ...advice: LocalizableText[]): AppVerdict => ({
    kind: 'gaveUp',
    reason: why,
    advice: [describeBound(search), ...advice],
    race: null,
  })
  if (reason === 'interrupted') return giveUp(sentence`it was stopped by hand`)
  const { maxStates, requests, faults } = search.model.check
  const [why, more] =
    reason === 'memory'
      ? [
          sentence`it ran out of memory after ${counted(search.states, 'state')}`,
          sentence`"run" uses more memory with ${data('NODE_OPTIONS=--max-old-space-size=16000')}`,
        ]
      : [
          sentence`it reached the limit of ${counted(maxStates, 'state')}`,
          sentence`to raise the limit, add ${data(`maxStates: ${4 * maxStates}`)} to the check`,
        ]
  // Each further fault, or request that may overlap, multiplies the states by more than a higher limit would add.
  const isFarOff =
    findEndlessLoop(search) !== undefined ||
    (search.level.overlap ?? Infinity) < requests.length ||
    search.level.faults < sum(FAULT_KINDS.map((kind) => faults[kind]))
  return giveUp(why, ...suggestVariant(search), ...explainSize(search), ...(isFarOff ? [] : [more]))
}

/** The search was in the middle of its `level`, so only the levels below that are complete. */
function describeBound({ level: { overlap, faults }, model }: AppSearch): LocalizableText {
  const isBounded = overlap !== null && overlap < model.requests.length
  if (overlap !== null && overlap > LEAST_OVERLAP)
    return sentence`no invariant was violated in any run in which at most ${overlap - 1} requests overlap`
  if (faults === 0) return sentence`not even the runs without a fault were all tried`
  const runs = faults === 1 ? sentence`without a fault` : sentence`with up to ${counted(faults - 1, 'fault')}`
  return isBounded
    ? sentence`no invariant was violated in any run ${runs} in which at most ${overlap} requests overlap`
    : sentence`no invariant was violated in any run ${runs}`
}

function suggestVariant(search: AppSearch): LocalizableText[] {
  if (search.model.check.stage !== undefined) return []
  for (const [change, text] of listVariants(search)) {
    const states = measure(search, change)
    if (states !== null) return [sentence`${text}, the search needs about ${counted(states, 'state')}`]
  }
  return []
}

/** Those that keep the most of the check come first. */
function listVariants({ model: { check, isTimed, isWide }, evidence }: AppSearch): Variant[] {
  const { faults, requests, workers } = check
  const kinds = FAULT_KINDS.filter((kind) => faults[kind] > 0)
  const hasSeveralFaults = kinds.length > 1 || kinds.some((kind) => faults[kind] > 1)
  const sleeps = evidence.edges.keys().some(({ to }) => to.operations.some(({ kind }) => kind === 'timeout'))
  const variants: (Variant | false)[] = [
    // A worker is often needed to finish a request's work, so only requests are left out.
    ...[LEAST_OVERLAP, ...(workers.length > 0 ? [1] : [])].map(
      (count) => count < requests.length && keepRequests(check, count),
    ),
    ...kinds.map(
      (kind): Variant | false =>
        hasSeveralFaults && [
          { faults: { ...NO_FAULTS, [kind]: 1 } },
          sentence`with only ${data(`${kind}: 1`)}`,
        ],
    ),
    sleeps && !check.fastCalls && [{ fastCalls: true }, sentence`if you add ${data('fastCalls: true')}`],
    isTimed &&
      check.startWithinMs === null && [
        { startWithinMs: 0 },
        sentence`if you add ${data('startWithinMs: 0')}`,
      ],
    isTimed &&
      isWide && [{ accept: [...check.accept, 'timing'] }, sentence`if you add ${data("accept: ['timing']")}`],
    kinds.length > 0 && [{ faults: NO_FAULTS }, sentence`without faults`],
    kinds.length > 0 && requests.length > LEAST_OVERLAP && dropFaults(keepRequests(check, LEAST_OVERLAP)),
  ]
  return variants.filter((variant) => variant !== false)
}

function keepRequests({ requests, workers, mayCrash }: Check, count: number): Variant {
  const kept = requests.slice(0, count)
  const isKept = (name: string): boolean => kept.includes(name) || !requests.includes(name)
  return [
    { requests: kept, mayCrash: mayCrash?.filter(isKept) ?? null },
    sentence`with only ${listed([...kept, ...workers])}`,
  ]
}

function dropFaults([change, text]: Variant): Variant {
  return [{ ...change, faults: NO_FAULTS }, sentence`${text}, and no faults`]
}

/** Returns the size of a variant, or null if it is too large as well. The invariants may not suit it, so it has none. */
function measure(search: AppSearch, change: Partial<Check>): number | null {
  const { app, check, observables } = search.model
  const share = Math.max(MIN_VARIANT_STATES, Math.min(MAX_VARIANT_STATES, search.states * VARIANT_SHARE))
  const maxStates = Math.min(check.maxStates, share)
  const variant = { ...check, always: [], atEnd: [], expect: 'held', maxStates, ...change }
  const model = new AppModel(app, variant, [...observables])
  return retryAfterRefinement(() => {
    const smaller = new AppSearch(model, search.options)
    return smaller.run().kind === 'held' ? smaller.states : null
  })
}
