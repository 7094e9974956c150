/** Checks the list of claims: none is missing or duplicated, and each names its proof. */
// @module-tag full
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { claimRows } from '../../cli/commands/lesson/claims.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { type ClaimCell, cellsOf } from '../../src/lessons/format/lesson.ts'
import type { RunOneCell } from '../../src/lessons/run/claims/proveClaim.ts'

/**
 * The last released claim of each series. Workspaces and lessons refer to claims by id, so a released claim
 * must stay. Add new claims and series here when they are released.
 */
const LAST: { readonly [series: string]: string } = {
  MS: '9',
  MQ: '5',
  INT: '5',
  CAP: '11',
  BASE: '5',
  '2PC': '4',
  '3PC': '5',
  XA: '5',
  TCC: '3',
  SAGA: '5',
  LEA: '11',
  GOS: '5',
  FD: '4',
  CH: '5',
  PAX: '24',
  RAFT: '19',
  MEMBERS: '2',
  ZAB: '16',
  ZK: '3',
  PERC: '1',
  BYZ: '4',
}

const { lessons } = loadCourse(join(packageRoot(), 'lessons'))

/** A stub that lists the claims without running them. `auditLessons` runs them. */
const notRun: RunOneCell = async () => ({
  status: 'idle',
  matches: null,
  verdicts: [],
  problem: null,
  limit: null,
})
const ledger = (await Promise.all(lessons.map((lesson) => claimRows(lesson, lessons, notRun)))).flat()
const ids = ledger.map(({ id }) => id)

test('each claim id is unique', () => {
  const again = ledger.filter(({ id }, i) => ids.indexOf(id) < i).map(({ id, at }) => `${at}: ${id}`)
  expect(again).toEqual([])
})

test('no series has a gap or has lost a released claim', () => {
  const series = new Map(Object.entries(LAST).map(([name, last]) => [name, [last]]))
  for (const id of ids) {
    const [, name, number] = /^(.+)-(\d+)[a-z]?$/.exec(id) ?? [null, id, '']
    series.set(name!, [...(series.get(name!) ?? []), number!])
  }
  const missing = [...series].flatMap(([name, numbers]) =>
    Array.from({ length: Math.max(...numbers.map(Number)) }, (_, i) => `${name}-${i + 1}`).filter(
      (id) => !ids.some((one) => one.replace(/[a-z]$/, '') === id),
    ),
  )
  expect(missing).toEqual([])
})

test('each claim has a quotation, and names cells of its lesson as its proof', () => {
  const bare = ledger.filter(({ statement, cells }) => !/^["“].+["”]$/.test(statement) || cells.length === 0)
  expect(bare.map(({ id, at }) => `${at}: ${id}`)).toEqual([])
})

test('a text names only claims that exist', () => {
  const named = new RegExp(`(?<![\\w-])(?:${Object.keys(LAST).join('|')})-\\d+[a-z]?(?![\\w-])`, 'g')
  const unknown = lessons.flatMap(({ file, parts }) =>
    parts.flatMap((part) =>
      part.kind === 'prose'
        ? [...part.markdown.matchAll(named)].flatMap(([id]) => (ids.includes(id) ? [] : [`${file}: ${id}`]))
        : [],
    ),
  )
  expect(unknown).toEqual([])
})

test.each([
  ['MS-8', 'false', 'more instances never remove the need to shed load'],
  ['MQ-3', 'false', 'a broker guarantees delivery and not processing'],
  ['MS-9', 'false', 'metrics cannot name a request'],
  ['3PC-4', 'false', 'timeouts alone do not end the blocking'],
  ['INT-5', 'true', 'a queue decouples in time only'],
  ['TCC-1', 'false', 'TCC has no isolation'],
  ['FD-3', 'false', 'only the first detection takes constant time'],
  ['ZAB-12', 'false', 'the epoch is compared before the zxid'],
  ['ZK-2', 'false', 'a server can lag'],
  ['BYZ-2', 'false', 'three nodes need bounded delays'],
  ['LEA-1', 'true', 'it names the bound on clock drift'],
  ['MQ-2', 'false', 'a rollback does not recall a message'],
  ['PERC-0', 'true', 'it only describes the design'],
  ['KAFKA-2', 'cond', 'operators choose whether to allow unclean elections'],
  ['PAX-21', 'true', 'some quorum always has to grow'],
  ['ZK-1', 'true', 'every server holds the whole tree in memory'],
])('the verdict on %s is %s, because %s', (id, verdict) => {
  expect(ledger.find((row) => row.id === id)?.verdict).toBe(verdict)
})

test.each([
  ['BYZ-1', 'fast-clock'],
  ['BYZ-2', 'slow-clock'],
])('%s states its assumption about clocks, and cites the run %s that lacks it', (id, run) => {
  const claim = lessons.flatMap(cellsOf).find((cell): cell is ClaimCell => cell.id === id)!
  expect(claim.conclusion).toMatch(/\bclocks\b/)
  expect(claim.proof.filter(({ part }) => part === 'literal').map(({ cell }) => cell)).toContain(run)
})
