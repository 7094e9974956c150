/** Checks the tables and numbers in the lessons' prose against the runs that they describe. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { cellsOf, isRun, type Lesson, type RunCell } from '../../src/lessons/format/lesson.ts'

const { lessons } = loadCourse(join(packageRoot(), 'lessons'))

function lessonOf(id: string): Lesson {
  return lessons.find((lesson) => lesson.id === id)!
}

function proseOf(id: string): string {
  return lessonOf(id)
    .parts.map((part) => (part.kind === 'prose' ? part.markdown : ''))
    .join('')
}

/** Returns the body rows of the table whose header starts with `header`. */
function tableOf(id: string, header: string): string[][] {
  const table = proseOf(id)
    .split('\n\n')
    .find((block) => block.startsWith(`| ${header} |`))!
  return table
    .trim()
    .split('\n')
    .slice(2)
    .map((row) => row.slice(2, -2).split(' | '))
}

function runOf(id: string, cell: string): RunCell {
  return cellsOf(lessonOf(id))
    .filter(isRun)
    .find((run) => run.id === cell)!
}

/** Returns the totals of each `show costs` in a cell's recorded output, which `lessons/` verifies. */
function costsOf(id: string, cell: string): { messages: number; writes: number }[] {
  return [...runOf(id, cell).expected!.matchAll(/^all +(\d+) +(\d+)$/gm)].map(([, messages, writes]) => ({
    messages: Number(messages),
    writes: Number(writes),
  }))
}

function sentencesOf(id: string): string {
  return proseOf(id).replace(/\s+/g, ' ')
}

test('the table of presumptions has the measured costs', () => {
  const measured = [
    costsOf('recovery', 'cost-nothing')[0]!,
    costsOf('recovery', 'cost-abort')[0]!,
    costsOf('recovery', 'cost-of-an-abort')[1]!,
    costsOf('recovery', 'cost-commit')[0]!,
    costsOf('recovery', 'cost-of-an-abort-presuming-commit')[0]!,
  ]
  expect(tableOf('recovery', 'Convention').map((row) => row.slice(-2).map(Number))).toEqual(
    measured.map(({ messages, writes }) => [messages, writes]),
  )
})

test('Paxos Commit with one acceptor costs what 2PC does, apart from three acknowledgments', () => {
  const { messages, writes } = costsOf('recovery', 'cost-abort')[0]!
  expect(costsOf('paxos-commit', 'costs-of-one')[0]).toMatchObject({ messages: messages - 3, writes })
  expect(sentencesOf('paxos-commit')).toContain('Paxos Commit is just 2PC')
})

test('the table of read modes has the costs that each read adds', () => {
  const base = costsOf('raft-reads', 'no-read')[0]!
  const added = ['log-read', 'index-read', 'follower-read', 'lease-read']
    .map((cell) => costsOf('raft-reads', cell)[0]!)
    .map(({ messages, writes }) => [messages - base.messages, writes - base.writes])
  const table = tableOf('raft-reads', 'Mode | Messages between servers')
  expect(table.map(([, messages, , fsyncs]) => [Number(messages), Number(fsyncs)])).toEqual(added)
})
