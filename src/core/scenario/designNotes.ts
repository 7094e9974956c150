/** Words the reasons why a verdict on a design may not carry over to the system that it models. */

import type { DesignGap } from '../base/doubts.ts'
import { data, type LocalizableText, sentence } from '../base/text/localizableText.ts'
import type { Slip, Verdict } from '../base/verdict.ts'
import { hasSpentTimeouts, listSlips, occurrencesIn } from '../run/occurrences.ts'
import { markAssumption, markDoubts, type Note } from '../run/passNotes.ts'
import type { Model } from '../world/model.ts'
import type { Run } from './session.ts'

const SLIP_NOTES: { readonly [kind in Slip['kind']]: (name: string) => LocalizableText } = {
  mutated: (name) =>
    sentence`the variable "${data(name)}" changed outside any node's state, so it leaks between schedules and the verdict may be wrong; move it into a node's state`,
  weak: (name) =>
    sentence`the variable "${data(name)}" holds a WeakMap or WeakSet, but each handler gets new copies of its objects, so the verdict may be wrong; keep their ids in a node's state`,
  iterator: (name) =>
    sentence`the variable "${data(name)}" holds a generator or an iterator, whose position leaks between schedules, so the verdict may be wrong; keep an index in a node's state`,
  orderDependent: (name) =>
    sentence`${data(name)} depends on the order of a Map, a Set or an object's keys, which is sorted here but not in JavaScript, so the verdict may be wrong; use an array, or sort explicitly`,
  shared: (name) =>
    sentence`${data(name)} holds an object that is also referenced elsewhere, but later handlers get a separate copy, so the verdict may be wrong; store a copy or an id`,
  unusual: (name) =>
    sentence`${data(name)} holds more than plain data, such as a frozen object, a hidden or extra property, a null prototype or -0, which is lost between handlers, so the verdict may be wrong`,
  undefined: (name) =>
    sentence`${data(name)} contains undefined, which is dropped between handlers, so the verdict may be wrong; use null`,
}

const SLIP_GAPS: { readonly [kind in Slip['kind']]: DesignGap } = {
  mutated: 'variable',
  weak: 'variable',
  iterator: 'variable',
  orderDependent: 'key-order',
  shared: 'shared-object',
  unusual: 'plain-data',
  undefined: 'plain-data',
}

/** These slips can cause a false counterexample as well as a false pass. */
export function describeSlips(model: Model, verdicts: readonly Verdict[] = []): Note[] {
  const { slips } = model.protocol
  if (slips === undefined) return []
  slips.refresh()
  const occurred = [...listSlips(model), ...occurrencesIn(verdicts)]
  // A handler whose variables leak may give another result each time, whatever the order.
  const hasLeak = occurred.some(({ kind }) => kind === 'mutated' || kind === 'iterator')
  const notes = occurred
    .filter(({ kind }) => !(hasLeak && kind === 'orderDependent'))
    .flatMap((one) =>
      'name' in one ? describeGap(model, SLIP_GAPS[one.kind], SLIP_NOTES[one.kind](one.name)) : [],
    )
  return [
    // The order in which threads find them varies.
    ...notes.sort((a, b) => (a.text < b.text ? -1 : 1)),
    ...slips.repeatedKeys.flatMap(({ key, place }) =>
      markDoubts(
        'repeated-key',
        sentence`the key "${data(key)}" is repeated at ${data(place)}, so its earlier value is ignored`,
      ),
    ),
  ]
}

/** Says what the passes among `verdicts` have left out, whatever their budgets. */
export function describeOmissions({ model, worlds }: Run, verdicts: readonly Verdict[]): Note[] {
  if (!verdicts.some(({ kind }) => kind === 'held')) return []
  const hasRestarted = occurrencesIn(verdicts).some((one) => one.kind === 'ran' && one.handler === 'start')
  const hasRequests = Object.keys({ ...model.protocol.requests, ...worlds.at(-1)!.clients }).length > 0
  const notes: Note[] = []
  if (worlds[0]!.hasOpenPicks && !worlds.at(-1)!.hasOpenPicks)
    notes.push(
      ...describeGap(
        model,
        'start-picks',
        sentence`the earlier steps fixed the options of ctx.pick in start; to try every option, send only requests before this command`,
      ),
    )
  if (hasRestarted && hasRequests)
    notes.push(
      markAssumption(
        sentence`a request that a crash interrupts is never sent again, so a client's retries are untested`,
      ),
    )
  return notes
}

export function describeSpentTimeouts(verdicts: readonly Verdict[], budget: number): Note[] {
  return hasSpentTimeouts(verdicts)
    ? [markAssumption(sentence`the search stopped at timeouts=${budget} with a timer still set`)]
    : []
}

/** A gap that the protocol accepts is an assumption. */
function describeGap({ protocol }: Model, gap: DesignGap, text: LocalizableText): Note[] {
  return protocol.accept?.includes(gap)
    ? [markAssumption(sentence`accepted: ${text}`)]
    : markDoubts(gap, text)
}
