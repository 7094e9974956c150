/** Tests `ts app` blocks on a kernel, and the audit of a lesson that has them. */
// @module-tag full
import { expect, onTestFinished, test } from 'vitest'
import { SESSION_INPUT as input } from '../../../cli/course/newSession.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { auditLesson } from '../../../src/lessons/run/auditLesson.ts'
import { Kernel } from '../../../src/lessons/run/kernel/kernel.ts'
import { appBlock, BUG, ENDLESS, FIX, fence } from './appBlocks.ts'

const entry = kitFile('kernel.js')
/** The text after it begins on line 6. */
const FRONT = '---\ntitle: T\nunit: U\n---\n\n'

function audit(source: string, updates = false) {
  const run = () => Promise.reject(new Error('no claim has a flaw'))
  return auditLesson(parseLesson('07-t.md', source), source, { input, entry, run, updates })
}

test('a recording survives new text above its block, but not a change of the run', async () => {
  const claim = fence(
    'claim id=C-1 verdict=false literal=bug:OneWinner fixed=fix:OneWinner flaw=none',
    'A read makes a write safe.\n\nNo flaw: the other cell is the bug.',
  )
  const { text, issues } = await audit(FRONT + appBlock('bug', BUG) + appBlock('fix', FIX) + claim, true)
  expect(issues).toEqual([])
  const edited = text.replace(FRONT, '$&Text.\n\n').replace("checkApp('fix'", "checkApp('renamed'")
  expect((await audit(edited)).issues).toMatchObject([
    { rule: 'output', message: expect.stringContaining('fix') },
  ])
})

test('the audit reports a wrong verdict and an error at their lines, even while it records', async () => {
  const wrong = appBlock('wrong', "checkApp('bug', race(unsafe))")
  const source = FRONT + wrong + fence('ts app id=typo', 'const a = 1\nconst b = )')
  expect((await audit(source, true)).issues).toMatchObject([
    { line: 20, rule: 'run' },
    { line: 25, rule: 'run' },
  ])
})

test('a long search reports its progress, and gives up when it is stopped', async () => {
  const kernel = new Kernel(parseLesson('07-t.md', FRONT + fence('ts app id=a', ENDLESS)), input, entry)
  onTestFinished(() => kernel.close())
  await new Promise((done) =>
    kernel.ask({ kind: 'cell', id: 'a' }, { done, seen: () => kernel.stop(60_000) }),
  )
  expect(kernel.notebook.state('a').verdicts).toMatchObject([{ kind: 'gaveUp' }])
})
