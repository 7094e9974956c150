/** Plays the recorded cells of every released lesson, and accepts only the differences that the manual lists. */
import { basename } from 'node:path'
import { describe, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../cli/course/newSession.ts'
import { goldenText } from '../../src/core/scenario/play.ts'
import { kitFile } from '../../src/host/files/kitFile.ts'
import { evidenceFile, joinSource } from '../../src/lessons/format/evidence.ts'
import { cellsOf, chainTo, isRun } from '../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { runLesson } from '../../src/lessons/run/kernel/runLesson.ts'
import { CORRECTED_CELLS } from '../compatible/corrections.ts'
import { RELEASES, releasedFiles, releasedText } from '../compatible/releases.ts'
import { shardOf } from '../content/parts.ts'

const corrected = Object.values(CORRECTED_CELLS).flat()

function releasedLesson(release: string, path: string) {
  const file = basename(path)
  const [evidence] = releasedFiles(release, new RegExp(`^lessons/${evidenceFile(file)}$`))
  const source = joinSource(releasedText(release, path), evidence ? releasedText(release, evidence) : null)
  return parseLesson(file, source)
}

test.each(Object.entries(CORRECTED_CELLS))('every cell listed under %s uses it', (key, names) => {
  for (const name of names) {
    const [release = '', id, cellId] = name.split(' ')
    const [path = ''] = releasedFiles(release, new RegExp(`^lessons/\\d\\d-${id}\\.md$`))
    const lesson = releasedLesson(release, path)
    const cell = cellsOf(lesson)
      .filter(isRun)
      .find((one) => one.id === cellId)!
    const commands = chainTo(lesson, cell).map(({ source }) => source)
    expect(commands.join('\n'), name).toMatch(new RegExp(`^(cluster )?${key}( |$)`, 'm'))
  }
})

describe.each(RELEASES)('%s', (release) => {
  const paths = releasedFiles(release, /^lessons\/\d\d-.*\.md$/)
  test.each(shardOf(paths))('%s', { timeout: 1_800_000 }, async (path) => {
    const lesson = releasedLesson(release, path)
    const { cells } = await runLesson(lesson, SESSION_INPUT, kitFile('kernel.js'))
    const prefix = `${release} ${lesson.id} `
    const differences = cells
      .filter(
        ({ cell, status, matches, absent }) =>
          isRun(cell) && (status !== 'done' || matches === false || absent),
      )
      .map(({ cell, output, problem }) => ({
        name: prefix + cell.id,
        details: `${cell.source}\n==== now\n${problem ?? (output && goldenText([output]))}`,
      }))
    const unlisted = differences.filter(({ name }) => !corrected.includes(name))
    expect(
      unlisted.length,
      unlisted.map(({ name, details }) => `\n#### ${name}\n${details}`).join('\n'),
    ).toBe(0)
    const names = differences.map(({ name }) => name)
    const unneeded = corrected.filter((name) => name.startsWith(prefix) && !names.includes(name))
    expect(unneeded, 'these cells match their recordings').toEqual([])
  })
})
