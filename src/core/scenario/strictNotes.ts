/** Words the warnings that only strict protocols and properties over states get from the commands that judge. */

import { sameCanonical } from '../base/canonical.ts'
import { data, prose, sentence } from '../base/text/localizableText.ts'
import type { Verdict } from '../base/verdict.ts'
import { NO_THROW } from '../run/judgeRun.ts'
import { Occurrences } from '../run/occurrences.ts'
import { markDoubts, type Note, passNotes, propertyNotes } from '../run/passNotes.ts'
import { replay } from '../run/replay.ts'
import type { Budgets } from '../world/budgets.ts'
import type { Choice } from '../world/choice.ts'
import type { Model } from '../world/model.ts'
import type { NodeSlot, World } from '../world/world.ts'
import { describeOmissions, describeSlips } from './designNotes.ts'
import type { RunVerdict } from './judgeSoFar.ts'
import type { Run } from './session.ts'

/** Returns the notes on the passes of a search, or of random runs, that began at the end of `run`. */
export function notesOfPasses(run: Run, verdicts: readonly Verdict[]): Note[] {
  const { model, moments } = run
  const earlier = model.protocol.strict ? moments.map(({ choice }) => choice) : []
  return [
    ...earlierError(run),
    ...describeSlips(model, verdicts),
    ...passNotes(model, verdicts, earlier),
    ...describeOmissions(run, verdicts),
  ]
}

/** Returns the notes on the properties that hold in the run so far. */
export function notesOfChecks(run: Run, verdicts: readonly RunVerdict[]): Note[] {
  const { model, worlds } = run
  const held = model.properties.filter(
    ({ name, readState }) =>
      readState && verdicts.some(({ property, kind }) => property === name && kind === 'held'),
  )
  const ofRun = [...earlierError(run), ...describeSlips(model)]
  if (held.length === 0) return ofRun
  const occurrences = new Occurrences(model)
  for (const { folds } of worlds) occurrences.addFolds(folds, held)
  return [...ofRun, ...propertyNotes(held, occurrences.field.occurred ?? [], 'by hand')]
}

/** A handler that throws changes nothing, so the properties hold afterward. */
function earlierError({ model, moments }: Run): Note[] {
  const at = model.protocol.strict ? moments.findIndex(({ threw }) => threw !== null) : -1
  return at < 0
    ? []
    : markDoubts(
        'thrown',
        sentence`step ${at + 1} had no effect, because ${prose(moments[at]!.threw!.message)}`,
      )
}

export function notesOfBudgets({ mayCrash, crashes, processCrashes, pauses }: Budgets): Note[] {
  if (mayCrash === undefined || crashes + processCrashes + pauses > 0) return []
  return markDoubts(
    'idle-option',
    sentence`no node crashed, because may-crash= only limits a budget; add crashes=1`,
  )
}

/**
 * Names the nodes that lose their state in a counterexample, because they have nothing on their disks. Such a
 * crash is no surprise if the command has `chosen` the nodes that may crash.
 */
export function notesOfRestarts(
  model: Model,
  from: World,
  { property, trace }: { readonly property: string; readonly trace: readonly Choice[] },
  chosen: readonly string[] | undefined,
): Note[] {
  if (!model.protocol.strict || chosen !== undefined || property === NO_THROW) return []
  const { worlds } = replay(model, from, trace)
  return model.cluster.names
    .filter((name) => forgetsState(worlds.map(({ nodes }) => nodes[name]!)))
    .flatMap((name) =>
      markDoubts(
        'no-recovery',
        sentence`${data(name)} restarted with empty memory; if the real one has a disk, write its state to ctx.disk, or leave it out of may-crash=`,
      ),
    )
}

function forgetsState(slots: readonly NodeSlot[]): boolean {
  return slots.some((slot, i) => {
    if (!slot.up || slots[i - 1]?.up !== false) return false
    const { keys, logs } = slots[i - 1]!.disk.current
    const isDiskEmpty =
      Object.keys(keys).length === 0 && Object.values(logs).every(({ length }) => length === 0)
    const beforeCrash = slots.slice(0, i).findLast(({ up }) => up)
    return isDiskEmpty && !sameCanonical(beforeCrash?.state, slot.state)
  })
}
