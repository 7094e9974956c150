/**
 * Makes sure that CI runs every faulty variant. A lesson or a protocol's own test covers most of them, so only
 * the others are searched for here. `npm run bench -- --bugs` searches for them all.
 */
// @module-tag long
// @module-tag full
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { alternatives } from '../../src/core/protocols/index.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { cellsOf, type Lesson } from '../../src/lessons/format/lesson.ts'
import { clusterOf } from '../../src/lessons/run/claims/claimFlaws.ts'
import { codeFiles, readText } from '../house/source.ts'
import { rowOf } from './bugRows.ts'

/** Returns the words of each command in the lesson, and of each `cluster` line with a flaw that a claim adds. */
function commandsIn(lesson: Lesson): (readonly string[])[] {
  return cellsOf(lesson).flatMap((cell) => {
    if (cell.kind === 'scenario') return cell.commands.map(({ text }) => text.trim().split(/\s+/))
    if (cell.kind !== 'claim') return []
    return (cell.flaws ?? []).map((variant) => [...clusterOf(lesson, variant.cell), ...variant.words])
  })
}

const inLessons = new Set(
  loadCourse(join(packageRoot(), 'lessons'))
    .lessons.flatMap(commandsIn)
    .filter(([command]) => command === 'cluster')
    .flatMap(([, protocol, ...words]) => words.map((word) => `${protocol} ${word}`)),
)
const inProtocolTests = new Set(
  codeFiles('test/core/protocols').flatMap((file) => readText(file).match(/\w+=[\w-]+/g) ?? []),
)

const uncovered = alternatives.filter(
  ({ protocol, rule, name }) =>
    !inLessons.has(`${protocol} rule.${rule}=${name}`) && !inProtocolTests.has(`${rule}=${name}`),
)

test.each(uncovered.map(rowOf))(
  '$name, which nothing else runs, is found or is as safe as it says',
  { timeout: 300_000 },
  (row) => {
    const { kind, how } = row.search()
    expect(kind, how).not.toBe('not found')
  },
)
