/** The cost of `learn --plain` for each lesson beside the program's start-up. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { renderMarkdown } from '../../src/core/draw/markdown/markdown.ts'
import { besideRelease } from './besideRelease.ts'
import { type Figures, quantile, timed } from './measure.ts'
import { programCost } from './programCost.ts'

const LESSONS = readdirSync(join(import.meta.dirname, '../lessons'))
  .flatMap((file) => /^(\d\d-.+)\.md$/.exec(file)?.[1] ?? [])
  .sort()

const SLOWEST = ['17', '19', '20', '23', '28', '29', '31']

function lessonRow(lesson: string): Figures {
  const baseline = programCost(['--version'])
  const { seconds, megabytes } = programCost(['learn', lesson.slice(0, 2), '--plain'])
  return { 'CPU s [< 10]': seconds, 'peak MB': megabytes, 'splitbrain --version: CPU s': baseline.seconds }
}

/** Returns the median time until the program first writes to its standard output. */
async function secondsToFirstLine(args: readonly string[]): Promise<number> {
  const all: number[] = []
  for (let i = 0; i < 5; i++) {
    const start = performance.now()
    const program = spawn(process.execPath, [join(import.meta.dirname, '../cli/splitbrain.cjs'), ...args])
    const closed = once(program, 'close')
    await once(program.stdout, 'data')
    all.push((performance.now() - start) / 1000)
    program.kill()
    await closed
  }
  return quantile(all, 0.5)
}

async function longLessonRow(number: string): Promise<Figures> {
  const args = ['learn', number, '--plain']
  return {
    'CPU s': programCost(args).seconds,
    'seconds to the first line [< 1]': await secondsToFirstLine(args),
    'splitbrain --version: seconds': await secondsToFirstLine(['--version']),
  }
}

function searchRow(language: string): Promise<Figures> {
  const args = ['--language', language, 'search', 'quorum', '--json']
  return besideRelease({ target: 0.5 }, (root) => programCost(args, '', root).seconds)
}

export const lessonRows: { readonly [name: string]: () => Figures | Promise<Figures> } = {
  ...Object.fromEntries(LESSONS.map((lesson) => [`learn --plain: ${lesson}`, () => lessonRow(lesson)])),
  'beside the release: course search in English': () => searchRow('en'),
  'beside the release: course search in Chinese': () => searchRow('zh-CN'),
  'printing lesson 20': () => longLessonRow('20'),
  'printing lesson 24': () => longLessonRow('24'),
  'a paragraph with 100,000 dollar signs': () => {
    const seconds = (word: string) =>
      timed(() => renderMarkdown(`${word.repeat(100)}\n`.repeat(1000), 80)).seconds
    return { 'seconds [< 2]': seconds('$a '), 'without them: seconds': seconds('aa ') }
  },
  'beside the release: the seven slowest lessons': () =>
    besideRelease({}, (root) =>
      SLOWEST.reduce((sum, lesson) => sum + programCost(['learn', lesson, '--plain'], '', root).seconds, 0),
    ),
}
