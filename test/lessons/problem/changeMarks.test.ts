/** Tests that the marks of `show state` neither appear in a problem nor tell its versions apart. */
// @module-tag full
// isolated: it adds a protocol to the built-in ones
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { viewText } from '../../../src/core/draw/text.ts'
import { addProtocols } from '../../../src/core/protocols/index.ts'
import { parseVersions } from '../../../src/lessons/format/problem/versionsFile.ts'
import { termination } from '../../exercises/generate/termination.ts'
import { audit, SOURCE, versionsIn } from './sampleProblem.ts'

addProtocols([termination], [])

const LESSON = SOURCE.replace(
  /```problem.*/s,
  `\`\`\`problem id=who-is-parent draws=90
Can worker1 still receive work? Can worker2?
----
cluster termination
request ann root compute hops=2
run {11..24}ms
scatter {0..3}
expect no sent compute_ok
show state
show messages
each worker1|worker2
can got@{?} with timeouts=7
mistake count>=2 :: A worker can be woken again.
----
Work may be in flight.
\`\`\`
`,
)

/** Recorded by 1.2.0. The seeds 1, 13 and 16 have the same state. */
const MARKED = readFileSync(new URL('markedVersions.txt', import.meta.url), 'utf8')
const MARK = /^[-+~] |\(gone\)/m

test('new versions have different states, and no marks', () => {
  const { issues, text } = audit(LESSON.replace('can got@{?}', 'can got'))
  expect(issues).toEqual([])
  const pictures = versionsIn(text).map(({ picture }) => viewText(picture))
  expect(pictures.join('\n')).not.toMatch(MARK)
  expect(new Set(pictures).size).toBe(pictures.length)
})

test.each([false, true])('recorded twins keep their seeds, and are only advice (update: %s)', (updates) => {
  const { issues, text } = audit(LESSON, MARKED, updates)
  expect(issues.filter(({ isAdvice }) => !isAdvice)).toEqual([])
  expect(issues.map(({ message }) => message)).toContain(
    'the problem who-is-parent shows the same picture for the seeds 1, 13 and 16',
  )
  expect(versionsIn(text).map(({ seed }) => seed)).toEqual([1, 13, 3, 8, 16, 28, 9, 11])
})

test('recorded versions are shown without their marks', () => {
  expect(viewText(versionsIn(MARKED)[1].picture)).toMatch(MARK)
  expect(viewText(parseVersions(MARKED)![0]!.versions[1]!.picture)).not.toMatch(MARK)
})
