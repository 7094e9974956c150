/** Renders the end of a notebook's page, which says how to fill an empty one. */
import { phrase, t } from '../../../src/core/base/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/view.ts'
import { wrapAfter } from '../wrapAfter.ts'

const KEY_GUIDE = [
  [':', phrase('Type commands or TypeScript. The lines that work become cells.')],
  ['#', phrase('Write text.')],
  ['v', phrase('Open the file in your editor. This page follows each save.')],
  ['?', phrase('Add or delete a cell, change the title, or publish a web page.')],
] as const

export function notebookEnd(isEmpty: boolean, width: number): Line[] {
  if (!isEmpty) return [toned('dim', ` ${t('End of the notebook: new cells go here')}`)]
  const guide = KEY_GUIDE.flatMap(([key, says]) =>
    wrapAfter(toned('code', `   ${key}   `), plain(t(says)), width),
  )
  const paragraph = (text: string): Line[] => wrapAfter(' ', plain(text), width)
  return [
    ...paragraph(t('This notebook is empty. It is a Markdown file, saved after every change.')),
    [],
    ...guide,
    [],
    ...paragraph(t('To start from a figure of a lesson, press ? there and choose "Add to a notebook".')),
  ]
}
