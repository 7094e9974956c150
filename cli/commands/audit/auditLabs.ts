/** Plays the labs of lessons on real servers for `audit --labs`, and compares or records their output. */

import { join } from 'node:path'
import { LineProblem } from '../../../src/core/scenario/play.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { changedFiles } from '../../../src/lessons/format/lessonSource.ts'
import type { LessonIssue } from '../../../src/lessons/format/rules/lessonIssue.ts'
import { type LabRecording, labMatch, withRecordings } from '../../../src/lessons/run/labOutput.ts'
import { lessonFolder, readLessons } from '../../course/readLessons.ts'
import type { Io } from '../command.ts'
import { rewriteFile } from '../rewriteFile.ts'
import { withLabRunner } from '../run/withLabRunner.ts'

/** Returns the issues by lesson file. If `updates` is set, writes each lab's output and version into its file. */
export function playLabs(
  io: Io,
  lessons: readonly Lesson[],
  updates: boolean,
): Promise<ReadonlyMap<string, readonly LessonIssue[]>> {
  const { texts } = readLessons()
  return withLabRunner(io, true, async (runner, isStopped) => {
    const found = new Map<string, LessonIssue[]>()
    for (const lesson of lessons) {
      const { file } = lesson
      const issues: LessonIssue[] = []
      const recordings: LabRecording[] = []
      found.set(file, issues)
      for (const cell of cellsOf(lesson).filter((one) => one.kind === 'lab')) {
        try {
          const played = await runner.play(cell.commands)
          io.err(`${lesson.id}  ${cell.id}  ${played.version}\n`)
          recordings.push({ cell, ...played })
          const match = labMatch(lesson, cell, played.views)
          if (updates || match.kind === 'exact') continue
          const what =
            match.kind === 'different'
              ? `prints "${match.printed?.trim() ?? ''}" where the recording has "${match.expected?.trim() ?? ''}"`
              : 'prints the recorded results in different words'
          issues.push({
            file,
            line: cell.line,
            rule: 'lab',
            message: `on ${played.version}, the lab ${cell.id} ${what}`,
            remedy: `"audit ${lesson.id} --labs --update" records the new output`,
            isAdvice: match.kind === 'outdated',
          })
        } catch (error) {
          if (!(error instanceof LineProblem)) throw error
          const message = `the lab ${cell.id} cannot run: ${error.problem.message}`
          issues.push({ file, line: error.line, rule: 'lab', message, remedy: 'fix this and try again' })
        }
        if (isStopped()) return found
      }
      if (!updates || recordings.length === 0) continue
      const source = texts[file]!
      for (const changed of changedFiles(file, source, withRecordings(source, lesson, recordings))) {
        rewriteFile(io, join(lessonFolder(file), changed.file), changed.text)
        io.err(`wrote the output of its labs into ${changed.file}\n`)
      }
    }
    return found
  })
}
