/** Writes the pictures or the data of an exported lesson as files of their own. */
import { basename, dirname, extname, join } from 'node:path'
import { say } from '../../../src/core/base/text/language.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { adviceIn } from '../../../src/core/draw/records/advice.ts'
import { readPublicFile } from '../../../src/lessons/format/comments/fileComments.ts'
import type { Image } from '../../../src/lessons/format/media/findImage.ts'
import {
  dataFiles,
  type ExportInput,
  exportPictures,
  pictureFiles,
} from '../../../src/teaching/export/index.ts'
import { UsageProblem } from '../../errors.ts'
import { type Io, writeOutput } from '../command.ts'
import { formatOfFile } from '../formatOfFile.ts'

export function writePictures(io: Io, whole: ExportInput, images: readonly Image[], folder: string): void {
  const pictures = [
    ...exportPictures(whole).map(({ name, svg }) => [name, svg] as const),
    ...images.map(({ path, file }) => [path, readPublicFile(file)] as const),
  ]
  for (const [name, contents] of pictures) io.writeFile(`${folder}/${name}`, contents)
  io.err(
    pictures.length === 0
      ? 'this lesson has no pictures\n'
      : `wrote ${pictures.length} ${pictures.length === 1 ? 'picture' : 'pictures'} to ${folder}/\n`,
  )
}

export function isOneTable(output: string): boolean {
  return output === '-' || formatOfFile(output) === 'table'
}

/** `output` is a folder, unless it names one table. */
export function writeData(io: Io, { cells }: ExportInput, output: string): void {
  const files = cells.flatMap(dataFiles)
  const [first] = files
  if (first === undefined) return io.err('there is no chart or table, so no data was written\n')
  const names = files.map(({ name }) => name).join(', ')
  if (isOneTable(output) && files.length > 1)
    throw new UsageProblem(
      `each chart and table needs a file of its own: ${names}`,
      'name a folder: --to csv -o FOLDER',
    )
  if (isOneTable(output)) return writeOutput(io, output, first.text, (file) => file)
  for (const { name, text } of files) io.writeFile(`${output}/${name}`, text)
  io.err(`wrote ${names} to ${output}/\n`)
}

/** Writes the files that a Markdown document links to, and returns the name of their folder, which is beside it. */
export function writeFigures(io: Io, { lesson, cells }: ExportInput, document: string): string {
  const name = `${basename(document, extname(document))}-figures`
  const folder = join(dirname(document), name)
  const files = cells.flatMap((state) => [
    ...pictureFiles(state, lesson),
    ...(state.cell.kind === 'ts' ? dataFiles(state) : []),
  ])
  for (const file of files) io.writeFile(join(folder, file.name), file.text)
  if (files.length > 0) io.err(`wrote the figures and their data to ${folder}/\n`)
  return name
}

/** An export leaves the warnings about a notebook's experiments out, so its author gets them here. */
export function warnOfAdvice(io: Io, { lesson, cells }: ExportInput): void {
  for (const { cell, output } of lesson.isNotebook ? cells : [])
    for (const line of adviceIn(output).filter(([start]) => start?.tone === 'warn'))
      io.err(`${lesson.file}:${cell.line}: ${lineText(line.map((span) => ({ ...span, text: say(span) })))}\n`)
}
