/** Renders the parts of an incident, for its screen and for plain output. */
import { sayLabel, t } from '../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../src/core/draw/markdown/markdown.ts'
import { safeLine, wrapSpans } from '../../src/core/draw/wrap.ts'
import type { Incident } from '../../src/lessons/format/incident/incident.ts'
import type { Feedback, Investigation, Item } from '../../src/lessons/incident/investigation.ts'
import { type LogLine, RESTART_LINE } from '../../src/lessons/incident/mystery.ts'
import { wrapAfter } from './wrapAfter.ts'

const SIGNS = { good: '✓ ', bad: '✗ ', plain: '' } as const

export function feedbackLine({ tone, text }: Feedback): Line {
  return toned(tone === 'plain' ? 'accent' : tone, SIGNS[tone] + safeLine(text))
}

export function itemLines(items: readonly Item[], width: number): Line[] {
  return items.flatMap(({ name, says, status }) => [
    ...wrapAfter(toned('strong', `${name}  `), plain(safeLine(says)), width),
    ...(status === null ? [] : wrapAfter('   ', feedbackLine(status), width)),
  ])
}

export function ticketLines({ evidence, task, suspects }: Investigation, width: number): Line[] {
  return [
    ...renderMarkdown(evidence.ticket, width),
    [],
    ...itemLines(suspects, width),
    [],
    ...wrapSpans(toned('dim', task), width),
  ]
}

/** Shows the line's whole place, or only its number. The letters of the suspects that it is cited for follow. */
export function logLine(
  { place, time, text }: LogLine,
  { alibis }: Pick<Investigation, 'alibis'>,
  placeWidth: number | null,
): Line {
  const shown = placeWidth === null ? place.split(':')[1] : place.padEnd(placeWidth)
  const cleared = Object.keys(alibis).filter((name) => alibis[name] === place)
  return [
    ...toned('dim', `${[shown, time].filter(Boolean).join(' ')} `),
    ...toned(text === RESTART_LINE ? 'fault' : 'plain', safeLine(sayLabel(text))),
    ...toned('accent', cleared.length === 0 ? '' : `  ◀ ${cleared.sort().join(' ')}`),
  ]
}

/** Renders what follows the logs: the verdict, the cause, the next task, and the fixes once they are due. */
export function findingsLines(investigation: Investigation, width: number): Line[] {
  const { suspects, cause, verdict, phase, task, fixes, isAssigned } = investigation
  const next = isAssigned ? t('Choose a fix. Your answers are saved, and submit packs them.') : task
  return [
    ...(phase === 'reproduce' ? verdict : []).flatMap((one) => [...wrapSpans(feedbackLine(one), width), []]),
    ...itemLines(cause === null ? suspects : [cause], width),
    [],
    ...wrapSpans(toned('strong', next), width),
    ...(phase === 'reproduce' ? [] : [[], ...itemLines(fixes, width)]),
  ]
}

export function debriefLines({ debrief, source }: Incident, width: number): Line[] {
  const report =
    source === null
      ? []
      : [[], plain(t('The real report:')), ...wrapSpans(toned('code', safeLine(source)), width)]
  return [toned('strong', t('Debrief')), ...renderMarkdown(debrief, width), ...report]
}
