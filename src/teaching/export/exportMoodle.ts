/** Exports predictions and claims as multiple-choice questions for Moodle's importer, `qformat_xml`. */

import { t } from '../../core/base/text/language.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { everyVersion, FLASHCARD_TITLES, type Flashcard } from '../../learner/review/flashcards.ts'
import { lessonNumber } from '../../lessons/format/course/currentCourse.ts'
import type { ShownOption } from '../../lessons/format/optionOrder.ts'
import { feedbackBeforeRule } from '../../lessons/format/problem/feedback.ts'
import { excerptWriter } from './documentWriter.ts'
import { portableView } from './portableView.ts'

/**
 * Writes a question bank with one category per lesson. The versions of a problem get a category below it, from which
 * a quiz can draw one at random. Every flashcard must have options.
 */
export function exportMoodle(flashcards: readonly Flashcard[], courseTitle: string): string {
  const categories = Map.groupBy(flashcards, (flashcard) => categoryOf(courseTitle, flashcard))
  const questions = [...categories].flatMap(([path, members]) => [
    '<question type="category">',
    `  <category>${nameXml(path)}</category>`,
    '</question>',
    ...members.flatMap(everyVersion).flatMap(questionXml),
  ])
  const body = questions.map((line) => `  ${line}`)
  return `${['<?xml version="1.0" encoding="UTF-8"?>', '<quiz>', ...body, '</quiz>'].join('\n')}\n`
}

function categoryOf(courseTitle: string, { lesson, generated }: Flashcard): string {
  // A slash separates categories unless it is doubled. A space keeps it apart from an adjacent separator.
  const names = [
    courseTitle,
    `${lessonNumber(lesson)} ${lesson.title}`,
    ...(generated ? [generated.family.id] : []),
  ].map((name) => name.replaceAll('/', '//').replace(/^\//, ' /').replace(/\/$/, '/ '))
  return ['$course$', 'top', ...names].join('/')
}

function questionXml({
  kind,
  lesson,
  cell,
  question,
  options,
  isShuffled,
  answer,
  generated,
}: Flashcard): readonly string[] {
  const suffix = generated ? ` #${generated.version.seed}` : ''
  // Moodle shows only the chosen option's feedback, so the explanation goes into the general one.
  const reasons = options.filter(({ right }) => right).map(({ reason }) => reason)
  const explanation = generated?.family.rule ?? (kind === 'predict' ? reasons.join('\n\n') : answer)
  const { prose, inline } = excerptWriter()
  const asked =
    kind === 'claim'
      ? `<p>${escapeXml(t(FLASHCARD_TITLES.claim))}</p><blockquote>${prose(question)}</blockquote>`
      : prose(question) + portableView(generated?.version.picture, lesson.title)
  const feedback = prose(explanation) + portableView(generated?.version.witness, lesson.title)
  const optionFeedback = (option: ShownOption): string =>
    feedbackBeforeRule({ generated }, option)
      .filter((paragraph) => paragraph !== explanation)
      .map((paragraph) => inline(paragraph))
      .join('<br>')
  return [
    '<question type="multichoice">',
    `  <name>${nameXml(`${lessonNumber(lesson)} ${summaryOf(question)}${suffix}`)}</name>`,
    `  <questiontext format="html">${textXml(asked)}</questiontext>`,
    `  <generalfeedback format="html">${textXml(feedback)}</generalfeedback>`,
    '  <defaultgrade>1</defaultgrade>',
    `  <idnumber>${escapeXml((generated?.family.id ?? cell).slice(0, 100 - suffix.length) + suffix)}</idnumber>`,
    '  <single>true</single>',
    `  <shuffleanswers>${isShuffled}</shuffleanswers>`,
    '  <answernumbering>123</answernumbering>',
    ...options.flatMap((option) => [
      `  <answer fraction="${option.right ? 100 : 0}" format="html">`,
      `    ${textXml(inline(option.text))}`,
      `    <feedback format="html">${textXml(optionFeedback(option))}</feedback>`,
      '  </answer>',
    ]),
    '</question>',
  ]
}

function summaryOf(markdown: string): string {
  const text = markdown
    .replace(/!?\[([^[\]]*)\]\([^()\s]*\)/g, '$1')
    .replace(/[`*"]/g, '')
    .trim()
  // Chinese has no spaces to count words by.
  if (/\p{sc=Han}/u.test(text)) return text.replace(/\s+/g, ' ').replace(/^(.{30}).+/u, '$1 ...')
  const words = text.split(/\s+/)
  return words.length > 10 ? `${words.slice(0, 10).join(' ')} ...` : words.join(' ')
}

/** Moodle treats a name as HTML, and removes anything in it that resembles a tag. */
function nameXml(name: string): string {
  return textXml(name.replaceAll('<', '&lt;'))
}

function textXml(text: string): string {
  return `<text>${escapeXml(text)}</text>`
}
