/** Changes every label and status, and tests that our lessons, tours and stored notebooks reach the same states and verdicts. */
// @module-tag full
// @module-tag long
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { newSession } from '../../cli/course/kernels/newSession.ts'
import KNOWN from '../../lessons/known-violations.json' with { type: 'json' }
import { catchError } from '../../src/core/base/errors.ts'
import { stateHash } from '../../src/core/run/trace/stateHash.ts'
import { storyOf } from '../../src/core/run/trace/token.ts'
import { ScenarioProblem } from '../../src/core/scenario/problem.ts'
import { effectOf, Session } from '../../src/core/scenario/session.ts'
import type { Protocol } from '../../src/core/world/model.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { readDocument } from '../../src/learner/workspace/notebooks/markdownFile.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { type Cell, cellsOf } from '../../src/lessons/format/lesson.ts'
import { galleryFile } from '../../src/lessons/gallery/galleryFile.ts'
import { typeRandomLines } from '../core/scenario/language/randomLines.ts'
import { readText } from '../house/source.ts'

const OTHER = 'other words'

function relabel(protocol: Protocol): Protocol {
  const roles: Protocol['roles'] = (rules) =>
    Object.fromEntries(
      Object.entries(protocol.roles(rules)).map(([role, node]) => [
        role,
        node.picture
          ? { ...node, picture: (...args) => ({ ...node.picture!(...args), status: OTHER }) }
          : node,
      ]),
    )
  return { ...protocol, roles, label: () => OTHER, longLabel: () => OTHER }
}

/** Searches never call a label, and would take minutes. A line that fails must fail in both sessions. */
function trace(session: Session, lines: readonly string[]) {
  return lines.flatMap((line) => {
    if (!['changes', 'asserts'].includes(effectOf(line, session) ?? '')) return []
    const result = catchError(ScenarioProblem, () => session.execute(line))
    if (result instanceof ScenarioProblem) return `${line}: failed`
    const verdicts = result.verdicts.map(({ kind }) => kind).join()
    return `${line}: ${verdicts} ${session.run && stateHash(session.world)}`
  })
}

function expectSame(lines: readonly string[]): void {
  const usual = newSession()
  const other = new Session({ ...newSession(), protocols: usual.protocols.map(relabel) })
  const expected = trace(usual, lines)
  expect(trace(other, lines)).toEqual(expected)
  expect(other.run && storyOf(other.token()).trace).toEqual(usual.run && storyOf(usual.token()).trace)
}

function listLines(cells: readonly Cell[]): string[] {
  return cells.flatMap((cell) => {
    if (cell.kind !== 'scenario' && cell.kind !== 'challenge') return []
    return [...cell.commands.map(({ text }) => text), ...(cell.kind === 'challenge' ? cell.solution : [])]
  })
}

const root = packageRoot()

test.each(loadCourse(join(root, 'lessons')).lessons)('the lesson $id', (lesson) => {
  expectSame(listLines(cellsOf(lesson)))
})

test.each(globSync('lessons/evidence/*.md', { cwd: root }))('%s', (file) => {
  expectSame(
    readText(file)
      .split('\n')
      .filter((line) => /^[a-z]/.test(line)),
  )
})

test.each(Object.entries(galleryFile()))('the tour of %s', (name, { cluster, steps }) => {
  const lines = steps.flatMap(({ with: settings, setup, play }, i) => [
    ...(i === 0 || settings !== undefined ? [`cluster ${name} ${cluster} ${settings ?? ''}`] : []),
    ...setup,
    ...play.flatMap((part) => part.do),
  ])
  expectSame(lines)
})

test('the known violations', () => {
  for (const lines of Object.values(KNOWN)) expectSame(lines)
})

test.each(globSync('test/compatible/v1.5.0/workspace/notebooks/*.md', { cwd: root }))(
  '%s',
  { tags: 'ci' },
  (file) => {
    expectSame(listLines(cellsOf(readDocument(join(root, file)))))
  },
)

test.each(newSession().protocols.map(({ name }) => name))('the lines that a prompt saves on %s', (name) => {
  expectSame(
    typeRandomLines(newSession(), name, 3, 10).flatMap(({ line, result }) => result.commands ?? line),
  )
})

test('a typed label is saved by its type and fields', { tags: 'ci' }, () => {
  const session = newSession()
  const own = { ...session.protocols.find(({ name }) => name === 'deposit')!, label: () => 'parcel o1' }
  const labeled = new Session({ ...session, protocols: [own] })
  for (const line of ['cluster deposit', 'send pay o1']) labeled.execute(line)
  expect(labeled.execute('deliver parcel').commands).toEqual(['deliver pay to shop from client'])

  for (const line of ['cluster signed-messages', 'step']) session.execute(line)
  expect(session.execute('byzantine l1 tells l2 saying="retreat :c!:l1"').commands).toEqual([
    expect.stringMatching(/^byzantine l1 tells l2 order value=retreat\b/),
  ])
})
