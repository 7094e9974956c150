/** Shows the result of an application check. */
import {
  type AppResult,
  type AppVerdict,
  isExpected,
  type PlacedText,
  prefixPlace,
} from '../../base/app/appResult.ts'
import type { Race } from '../../base/app/race.ts'
import {
  counted,
  data,
  joined,
  type LocalizableText,
  label,
  listed,
  sentence,
} from '../../base/text/localizableText.ts'
import { linesView, type TableCell, type Tone, toned, type View } from '../../base/views/view.ts'
import { drawRace } from './drawRace.ts'

/** Returns views that follow each other without a gap. */
export function showResult(result: AppResult): View[] {
  const { verdict } = result
  const [mark, tone] = chooseMark(result)
  const headline = linesView(toned(tone, joined([`${mark} ${result.name}`, describeVerdict(result)], ': ')))
  switch (verdict.kind) {
    case 'held':
      return [headline, showPass(verdict)]
    case 'violated': {
      const warnings = verdict.warnings === undefined ? [] : [tabulate(listWarnings(verdict.warnings))]
      return [headline, ...showRace(verdict.race), ...warnings]
    }
    case 'gaveUp': {
      const rows = [
        ...listUnder('!', label('gap'), 'warn', (verdict.gaps ?? []).map(prefixPlace)),
        ...listUnder(' ', label('advice'), 'dim', verdict.advice),
      ]
      return [headline, ...showRace(verdict.race), ...(rows.length === 0 ? [] : [tabulate(rows)])]
    }
    case 'error':
      return [headline, ...showRace(verdict.race), showError(verdict)]
  }
}

/** A violation never looks like a pass, even if the check expects it. */
function chooseMark(result: AppResult): [mark: string, tone: Tone] {
  const { kind } = result.verdict
  if (kind === 'gaveUp') return ['?', 'warn']
  if (!isExpected(result)) return ['✗', 'bad']
  return kind === 'held' ? ['✓', 'good'] : ['✗', 'warn']
}

export function showError(error: PlacedText): View {
  return linesView(toned('plain', prefixPlace(error)))
}

export function describeVerdict(result: AppResult): LocalizableText {
  const { verdict, coverage } = result
  switch (verdict.kind) {
    case 'held': {
      const held = describeHeld(listed(verdict.invariants), result)
      if (!isExpected(result)) return sentence`${held}, but a violation was expected`
      const { length } = verdict.warnings
      if (length === 0) return held
      return length === 1 ? sentence`${held}, with 1 warning` : sentence`${held}, with ${length} warnings`
    }
    case 'violated': {
      const violated = describeViolated(data(verdict.invariant), result)
      return coverage?.servers.length ? sentence`${violated} (on ${listed(coverage.servers)})` : violated
    }
    case 'gaveUp':
      return verdict.gaps === undefined
        ? sentence`the search gave up, because ${verdict.reason}`
        : sentence`no verdict, because ${verdict.reason}`
    case 'error':
      if (!verdict.isUnsupported) return sentence`there is an error in the code`
      return coverage === undefined
        ? sentence`this code is beyond the simulation`
        : sentence`this code can't be checked on real servers`
  }
}

function describeHeld(invariants: LocalizableText, { states, coverage }: AppResult): LocalizableText {
  if (coverage === undefined) return sentence`${invariants} held in all ${counted(states, 'state')}`
  const schedules = counted(coverage.schedules, 'schedule')
  return coverage.preemptions === null
    ? sentence`${invariants} held in all ${schedules}`
    : sentence`${invariants} held in the ${schedules} with up to ${counted(coverage.preemptions, 'preemption')}`
}

function describeViolated(invariant: LocalizableText, result: AppResult): LocalizableText {
  if (isExpected(result)) return sentence`${invariant} is violated, as expected`
  return result.expect === 'held'
    ? sentence`${invariant} is violated`
    : sentence`${invariant} is violated, but ${data(result.expect)} was expected to be`
}

function showPass({ tried, results, assumptions, warnings }: AppVerdict & { kind: 'held' }): View {
  return tabulate([
    ...listUnder(' ', label('tried'), 'dim', [tried]),
    ...listUnder(' ', label('results'), 'dim', results),
    ...listUnder(' ', label('assumed'), 'dim', assumptions.length === 0 ? [] : [joined(assumptions, '; ')]),
    ...listWarnings(warnings),
  ])
}

function listWarnings(warnings: readonly PlacedText[]): ReturnType<typeof listUnder> {
  return listUnder('!', label('warning'), 'warn', warnings.map(prefixPlace))
}

/** Only a warning repeats its heading, so that each one stands out. */
function listUnder(
  mark: string,
  heading: LocalizableText,
  tone: Tone,
  texts: readonly LocalizableText[],
): TableCell[][] {
  return texts.map((text, i) => [
    { ...(i === 0 || tone === 'warn' ? joined([mark, heading], ' ') : data('')), tone },
    text,
  ])
}

function showRace(race: Race | null): View[] {
  return race === null ? [] : [drawRace(race, true)]
}

function tabulate(rows: readonly (readonly TableCell[])[]): View {
  return { kind: 'table', columns: ['', ''], rows }
}
