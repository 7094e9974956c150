/** Exports flashcards in Anki's text format, as described in the chapter "Text Files" of the Anki manual. */

import { escapeJsonControls, stripControls } from '../../core/draw/controlCharacters.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import type { Flashcard } from '../../learner/review/flashcards.ts'
import type { CourseFolder } from '../../lessons/format/course/courseFolder.ts'
import { feedbackOn } from '../../lessons/format/problem/feedback.ts'
import { excerptWriter } from './documentWriter.ts'
import { portableView } from './portableView.ts'

/**
 * Anki has read these headers since 2.1.54. A deck column, unlike `#deck`, creates a missing deck. There is no
 * `#columns`, because Anki would match it against the translated names of the fields, and not by position.
 */
const HEADERS = [
  '#separator:Tab',
  '#html:true',
  '#notetype:Basic',
  '#guid column:1',
  '#deck column:4',
  '#tags column:5',
]

/** Anki centers each line of a card, which would misalign code and tables. */
const CODE_STYLE = 'display:inline-block;text-align:left'

/** A note's GUID depends only on ids, so importing a later export updates the note and keeps its schedule. */
export function exportAnki(
  flashcards: readonly Flashcard[],
  course: Pick<CourseFolder, 'id' | 'title'>,
): string {
  const deck = deckName(course.title)
  const rows = flashcards.map((flashcard) => {
    const guid = escapeJsonControls(`splitbrain:${course.id ?? ''}:${flashcard.id}`)
    const fields = [
      guid,
      literal(frontOf(flashcard)),
      literal(backOf(flashcard)),
      deck,
      `${flashcard.lesson.id} ${flashcard.kind}`,
    ]
    return fields.map(quoteField).join('\t')
  })
  return `${[...HEADERS, ...rows].join('\n')}\n`
}

/**
 * Returns a name that Anki stores unchanged, as one deck. If Anki has to normalize a name, it no longer finds
 * the deck, and creates another one for each note.
 */
function deckName(title: string): string {
  const name = stripControls(title.replace(/\s/g, ' '))
    .normalize('NFC')
    // Two colons separate a deck from its subdeck, and a flashcard's template may insert the name as HTML.
    .replaceAll('::', '∷')
    .replace(/<(?=[a-z/!])/gi, '‹')
    .replace(/^[ :]+|[ :]+$/g, '')
  // A number would be taken for the id of a deck.
  return /^(?:[+-]?\d+)?$/.test(name) ? `Course ${name}`.trim() : name
}

/** Keeps Anki from interpreting its own markup, such as `[sound:x.mp3]`, `[latex]`, `{{c1::x}}` and `\(x\)`. */
function literal(html: string): string {
  return (
    html
      // MathJax reads the rendered text, so its delimiters have to be split by an element.
      .replace(/<[^>]*>|\\(?=[([])/g, (found) => (found === '\\' ? '<span>\\</span>' : found))
      .replace(/\[|\{(?=\{)/g, (sign) => `&#${sign.charCodeAt(0)};`)
  )
}

function frontOf({ title: kind, lesson, question, options, generated }: Flashcard): string {
  const { prose, inline } = excerptWriter()
  const items = options.map(({ text }) => `<li>${inline(text)}</li>`).join('')
  const title = `<p><small>${escapeXml(lesson.title)} · ${escapeXml(kind)}</small></p>`
  return `${title}${prose(question)}${portableView(generated?.version.picture, lesson.title)}${items === '' ? '' : `<ol>${items}</ol>`}`
}

function backOf({ kind, lesson, options, answer, generated }: Flashcard): string {
  const { prose, inline } = excerptWriter()
  if (kind !== 'predict') return prose(answer)
  const answers = options.flatMap((option, i) => {
    if (!option.right) return []
    const feedback = feedbackOn({ generated }, option).map((paragraph) => inline(paragraph))
    return `<p><b>${i + 1}. ${inline(option.text)}</b></p><p>${feedback.join('<br>')}</p>`
  })
  return answers.join('') + portableView(generated?.version.witness, lesson.title)
}

/** Quotes a field and puts it on one line. Line breaks matter only in code blocks. */
function quoteField(field: string): string {
  const line = field
    .replace(
      /<pre[\s\S]*?<\/pre>/g,
      (code) => `<div style="${CODE_STYLE}">${code.replaceAll('\n', '<br>')}</div>`,
    )
    .replace(/[\t\r\n]/g, ' ')
  return `"${line.replaceAll('"', '""')}"`
}
