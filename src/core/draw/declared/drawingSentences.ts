/** Describes a declared drawing in sentences, for a reader who can't see it. */

import { currentLanguage, t } from '../../base/text/language.ts'
import { sentences } from '../../base/text/phrasing.ts'
import type { SpansPicture } from '../../base/views/statePicture.ts'
import { punctuateSentence } from '../translate/typography.ts'
import type { DeclaredDrawing, Flow, FlowLabel } from './declaredDrawing.ts'

/** Returns a name such as `Figure 9.4`, or an empty string if the drawing has no number. */
export function figureName({ number }: DeclaredDrawing): string {
  return number === null ? '' : t('Figure {number}', { number })
}

export function drawingSentences({ picture }: DeclaredDrawing): string[] {
  return picture.shape === 'flow' ? flowSentences(picture) : laneSentences(picture)
}

function flowSentences({ boxes, arrows, groups }: Flow): string[] {
  const wordsOf = ({ title, details }: FlowLabel): string => [title, ...details].filter(Boolean).join(', ')
  const isLinked = (i: number): boolean => arrows.some(({ from, to }) => from === i || to === i)
  const nameOf = (i: number): string => boxes[i]!.title || t('outside')
  return [
    ...boxes.flatMap((box, i) =>
      box.details.length > 0 || !isLinked(i) ? [sentence(box.title, box.details.join(', '))] : [],
    ),
    ...groups.map((group) => sentence(wordsOf(group), group.members.map(nameOf).join(', '))),
    ...arrows.map((arrow) => {
      const ends = { from: nameOf(arrow.from), to: nameOf(arrow.to) }
      if (arrow.sign === '-x') return sentence(t('Lost between {from} and {to}', ends), wordsOf(arrow))
      return sentence(
        arrow.sign === '->' ? t('From {from} to {to}', ends) : t('Between {from} and {to}', ends),
        wordsOf(arrow),
      )
    }),
  ]
}

function laneSentences({ timesMs, lanes, marks = [] }: SpansPicture): string[] {
  const timeOf = (at: number): string => {
    const mark = marks.find((one) => one.at === at)?.text ?? String(timesMs[at])
    return mark.startsWith(String(timesMs[at])) ? mark : `${timesMs[at]} (${mark})`
  }
  // Numbered lanes are steps, which are read in their own order.
  const isNumbered = lanes.every(({ name }) => /^\d+[.)、]/.test(name))
  const all = lanes.flatMap(({ name, spans, events }, lane) =>
    [
      ...spans.map(({ from, to, text }) => {
        const times = { from: timeOf(from), to: to === null ? '' : timeOf(to) }
        return {
          at: from,
          text,
          when: to === null ? t('From {from} on', times) : t('From {from} to {to}', times),
        }
      }),
      ...events.map(({ at, text }) => ({ at, text, when: t('At {time}', { time: timeOf(at) }) })),
    ].map(({ at, when, text }) => ({
      at,
      lane,
      text: sentence(isNumbered ? when : [when, name].filter(Boolean).join(', '), text),
    })),
  )
  // A tick without a label says nothing, and one at either end of a span has been read with it.
  const used = [...all.map(({ at }) => at), ...lanes.flatMap(({ spans }) => spans.map(({ to }) => to))]
  for (const { at, text } of marks)
    if (!used.includes(at) && text !== String(timesMs[at]))
      all.push({ at, lane: lanes.length, text: sentence(t('At {time}', { time: timeOf(at) }), '') })
  all.sort((a, b) => a.at - b.at)
  if (!isNumbered) return all.map(({ text }) => text)
  const textsOf = (lane: number): string[] => all.filter((one) => one.lane === lane).map(({ text }) => text)
  return [
    ...lanes.map(({ name }, i) => sentences([sentence(name, ''), ...textsOf(i)])),
    ...textsOf(lanes.length),
  ]
}

export function sentence(subject: string, detail: string): string {
  const text = t('{text}.', { text: [subject, detail].filter(Boolean).join(': ') })
  return currentLanguage() === 'en' ? text : punctuateSentence(text)
}
