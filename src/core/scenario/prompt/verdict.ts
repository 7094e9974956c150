/** Answers `check quick`: in one line if all is well, and otherwise with what is violated. */
import { type LocalizableText, listed, prose, sentence } from '../../base/text/localizableText.ts'
import { type Line, linesView, plain, toned, type View } from '../../base/views/view.ts'
import { judgeState } from '../../run/explore/evaluateProperties.ts'
import type { AnyProperty } from '../../world/property.ts'
import { defaultProperties } from '../../world/protocol.ts'
import { listUnpromised } from '../faultModel.ts'
import { type RunVerdict, verdictSoFar } from '../judgeSoFar.ts'
import { isCutShort } from '../replayRun.ts'
import { NOTHING, type Result, type Run } from '../session.ts'
import { notesOfChecks } from '../strictNotes.ts'
import { untestedField } from '../untested.ts'
import { withholdRunPasses } from '../withholdPasses.ts'

/** A liveness property takes a search of what can still happen. `check NAME` goes much further, but may take a minute. */
const MAX_STATES = 3000
/** Further names are only counted, so that the verdict keeps to one row. */
const MAX_NAMES_LENGTH = 48

/** Leaves out a property that only asks whether something can happen, because a run can't violate it. */
export function checkQuickly(run: Run): Result {
  const requirements = defaultProperties(run.model).filter(({ judge }) => judge.kind !== 'sometimes')
  const judged = requirements.map((property) => judgeQuickly(run, property))
  const notes = notesOfChecks(run, judged)
  const verdicts = withholdRunPasses(judged, notes)
  const isLeftOut = (i: number): boolean =>
    judged[i]!.kind === 'gaveUp' && !isCutShort(run) && needsSearch(requirements[i]!)
  return {
    ...NOTHING,
    ...untestedField(notes),
    view: showVerdicts(run, verdicts),
    verdicts: verdicts.flatMap(({ property, kind }, i) =>
      isLeftOut(i) ? [] : { property, kind, steps: null },
    ),
  }
}

function needsSearch({ judge }: AnyProperty): boolean {
  return judge.kind !== 'always' && judge.kind !== 'atRest'
}

function showVerdicts(run: Run, verdicts: readonly RunVerdict[]): View {
  if (verdicts.length === 0) return linesView(plain(sentence`This protocol has no property to check.`))
  const listNames = (kind: RunVerdict['kind']): string[] =>
    verdicts.flatMap((one) => (one.kind === kind ? one.property : []))
  const [held, undecided] = [listNames('held'), listNames('gaveUp')]
  const unpromised = listUnpromised(run.model)
  const violations = verdicts.flatMap(({ property, kind, why }): Line[] => {
    if (kind !== 'broken') return []
    if (unpromised.includes(property))
      return [
        toned(
          'warn',
          sentence`! ${property} doesn't hold, but this protocol doesn't promise it: ${prose(why!)}`,
        ),
      ]
    return [toned('bad', sentence`✗ ${property} is violated: ${prose(why!)}`)]
  })
  if (violations.length > 0) return linesView(...violations)
  const rest =
    undecided.length > 0 ? sentence`This leaves out a longer search: ${`check ${undecided.join(' ')}`}` : null
  return linesView(
    ...(held.length > 0 ? [toned('good', describePass(held))] : []),
    ...(rest ? [toned('dim', rest)] : []),
  )
}

export function describePass(held: readonly string[]): LocalizableText {
  if (held.length === 1) return sentence`✓ ${held[0]!} holds so far.`
  const named = held.filter((_, i) => i === 0 || held.slice(0, i + 1).join(', ').length <= MAX_NAMES_LENGTH)
  return named.length === held.length
    ? sentence`✓ ${listed(held)} hold so far.`
    : sentence`✓ ${named.join(', ')} and ${held.length - named.length} more hold so far.`
}

function judgeQuickly(run: Run, property: AnyProperty): RunVerdict {
  if (!needsSearch(property) || isCutShort(run)) return verdictSoFar(run, property)
  return { property: property.name, ...judgeState(run.model, run.worlds.at(-1)!, property, MAX_STATES) }
}
