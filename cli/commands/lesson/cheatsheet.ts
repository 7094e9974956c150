/** The `cheatsheet` command, which prints the takeaways of a path or a lesson. */
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { markdownForScreenReader } from '../../../src/core/draw/markdown/screenReader.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import {
  type CheatSheet,
  cheatSheetDocument,
  cheatSheetMarkdown,
  cheatSheetOf,
  cheatSheetPage,
  shortSheet,
} from '../../../src/teaching/export/cheatSheet.ts'
import { UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT, type Io, print, writeOutput } from '../command.ts'
import { formatOfFile, refuseOtherFormat, withFormat } from '../formatOfFile.ts'
import { selectLessons } from '../selectLessons.ts'

type Format = 'md' | 'html'

const MAX_WIDTH = 100

export const cheatsheet: CliCommand = {
  usage: 'cheatsheet [path|lesson]',
  says: 'print the takeaways, comparison tables and interview questions of a path or a lesson; default: your current path',
  summary: 'print takeaways and interview questions',
  options: [
    ['--short', 'keep only the main takeaways, so that the HTML copy prints on two pages'],
    ['--to <format>', 'md or html, for a printable copy'],
    ['-o, --output <file>', 'write to a file; its extension, .md or .html, selects the format'],
  ],
  run(io, [word], { to, output, short }) {
    const file = typeof output === 'string' && output !== '-' ? output : null
    const format = formatOf(to, file)
    const { name, lessons } = selectLessons(io, word)
    const whole = cheatSheetOf(name, lessons)
    const sheet = short === true ? shortSheet(whole) : whole
    if (sheet.sections.length === 0)
      throw new UsageProblem(
        `"${name}" has no takeaways`,
        `they come from a lesson's section "## Takeaways"; to practice without them: ${programName()} review --interview`,
      )
    if (format === null) print(io, sheetLines(sheet, io))
    else {
      const text = format === 'html' ? cheatSheetPage(sheet) : cheatSheetDocument(sheet)
      writeOutput(io, file, text, (name) => withFormat(name, format))
    }
    const without = lessons.filter((lesson) => !sheet.sections.some((one) => one.lesson === lesson))
    if (without.length > 0) io.err(`Lessons without takeaways: ${without.map(lessonNumber).join(', ')}.\n`)
    return EXIT.good
  },
}

/** Returns the format of the copy, or null to print for the terminal. */
function formatOf(to: string | boolean | undefined, file: string | null): Format | null {
  refuseOtherFormat(
    file,
    ['md', 'html'],
    'end it with .md or .html. For a PDF, print the HTML from a browser',
  )
  if (to === 'md' || to === 'html') return to
  if (to !== undefined) throw new UsageProblem(`a cheat sheet has no format "${to}"`, 'choose md or html')
  if (file === null) return null
  const format = formatOfFile(file)
  if (format === 'md' || format === 'html') return format
  throw new UsageProblem(
    `the name ${file} doesn't select a format`,
    'end it with .md or .html, or add --to md or --to html',
  )
}

function sheetLines(sheet: CheatSheet, { aloud, columns }: Io): readonly Line[] {
  const width = Math.min(columns, MAX_WIDTH)
  const blocks = cheatSheetMarkdown(sheet)
  if (aloud) return blocks.flatMap((block) => markdownForScreenReader(block, width))
  return blocks.flatMap((block, i) => [
    ...(i > 1 && sheet.isShort !== true ? [[], toned('dim', '─'.repeat(width))] : []),
    ...(i > 0 ? [[]] : []),
    ...renderMarkdown(block, width),
  ])
}
