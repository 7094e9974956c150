/** Runs built-in lessons in full, compares them with the output in their text, and checks their stages' layout. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, inject, test } from 'vitest'
import { SESSION_INPUT as input } from '../../../cli/course/kernels/newSession.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { filesIn } from '../../../src/lessons/format/course/courseFolder.ts'
import { changedFiles, readLessonSource, readVersions } from '../../../src/lessons/format/lessonSource.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { auditLesson } from '../../../src/lessons/run/auditLesson.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { CellRunner } from '../../../src/lessons/run/claims/cellRunner.ts'
import type { FigureVariants } from '../../../src/lessons/run/figure/recordFigure.ts'
import { Kernel } from '../../../src/lessons/run/kernel/kernel.ts'
import { documentWriter } from '../../../src/teaching/export/documentWriter.ts'
import { partsOf, partsWithPicture } from '../../../src/teaching/export/exportInput.ts'
import { lessonHtml } from '../../../src/teaching/export/lessonHtml.ts'
import { lessonTimeFlaws } from '../../core/draw/timeFlaws.ts'
import { tileDiagramFlaws } from '../../teaching/html/tileDiagramFlaws.ts'
import { CI_LESSONS } from '../ciSample.ts'
import { partOf } from '../parts.ts'
import { linkFlaws } from './linkFlaws.ts'

/** A lesson's page stays below 1.8 MB, with the website's frame around this. */
const MAX_PAGE_BYTES = 1_750_000

/** Narration describes a particular run, so the runs that a lesson's text doesn't record are recorded here. */
function unrecordedRuns(cells: readonly CellState[]): string {
  return cells
    .filter((state) => partsWithPicture(state).length > partsOf(state.output).length)
    .map((state) => `${state.cell.id}\n${viewText(state.figure!.timeline ?? partsWithPicture(state)[0]!)}\n`)
    .join('\n')
}

/** Returns the closing sentences that a figure has both for a setting that holds and for one that is violated. */
function sharedEndings(variants: FigureVariants): string[] {
  const endings = (isViolated: boolean): string[] =>
    Object.values(variants)
      .filter(
        ({ verdicts, checks }) =>
          [...verdicts, ...checks].some(({ kind }) => kind === 'broken') === isViolated,
      )
      .flatMap(({ steps }) => steps.at(-1)?.written ?? [])
  return endings(true).filter((ending) => endings(false).includes(ending))
}

/** Returns whether a figure's votes mark a violation before the step that its verdict names. */
function marksTooEarly({ steps, scenes, checks }: FigureRun): boolean {
  const marked = steps.findIndex(({ scene }) => scenes[scene]!.votes?.rounds.some(({ isWrong }) => isWrong))
  const named = checks.flatMap(({ violatedAt }) => violatedAt ?? [])
  return marked >= 0 && named.length > 0 && marked < Math.min(...named)
}

export function auditLessons(part: string): void {
  const folder = join(packageRoot(), 'lessons')
  const entry = kitFile('kernel.js')
  // Runs the cells of a claim again with faulty variants. Nothing is cached.
  const runner = new CellRunner((lesson) => new Kernel(lesson, input, entry), 1)
  afterAll(() => runner.close())

  for (const { file } of partOf(part, filesIn(folder)))
    test(`${file}: every cell prints the expected output, every claim is proven, and every challenge is solvable`, {
      timeout: 600_000,
      tags: CI_LESSONS.includes(file) ? ['ci'] : [],
    }, async () => {
      const source = readLessonSource(folder, file)
      const lesson = { ...parseLesson(file, source, readVersions(folder, file)), isBuiltIn: true }
      const updates = inject('update')
      const { issues, text, cells, variants } = await auditLesson(lesson, source, {
        input,
        entry,
        run: (lesson, cell) => runner.run(lesson, cell),
        updates,
      })
      for (const changed of updates ? changedFiles(file, source, text) : [])
        writeFileSync(join(folder, changed.file), changed.text)
      expect(
        updates ? issues.filter((one) => !one.message.includes('printed something else')) : issues,
      ).toEqual([])
      expect([...variants.values()].flatMap(sharedEndings)).toEqual([])
      const stages = cells.filter(({ figure }) => figure?.picture === 'stage' && !figure.spaceTime)
      const flaws = stages.flatMap(({ cell, figure }) => {
        const shown = figure!.steps.map(({ scene }) => scene)
        return tileDiagramFlaws(figure!.scenes, shown).map((flaw) => `${cell.id}: ${flaw}`)
      })
      expect(flaws).toEqual([])
      expect(lessonTimeFlaws(lesson, cells, variants)).toEqual([])
      expect.soft(linkFlaws(lesson, cells, variants)).toEqual([])
      expect(
        cells.filter(({ figure }) => figure && marksTooEarly(figure)).map(({ cell }) => cell.id),
      ).toEqual([])
      const page = lessonHtml({ lesson, cells, variants, isLive: true }, documentWriter())
      expect(Buffer.byteLength(page.join('\n'))).toBeLessThan(MAX_PAGE_BYTES)
      if (!updates) expect(text).toBe(source)
      const runs = unrecordedRuns(cells)
      if (runs !== '') await expect(runs).toMatchFileSnapshot(`runs/${file.replace(/md$/, 'txt')}`)
    })
}
