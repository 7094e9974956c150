/** Tests `ts app` blocks on a kernel, and the audit of a lesson that has them. */
// @module-tag full
import { expect, onTestFinished, test } from 'vitest'
import { SESSION_INPUT as input } from '../../../cli/course/kernels/newSession.ts'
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

test.each([
  ['a bug beside its fix', 'literal=both:OneWinner fixed=both:OneWinner', true],
  ['a bug and a fix in two blocks', 'literal=bug:OneWinner fixed=fix:OneWinner', true],
  ['a block without a fix', 'literal=bug:OneWinner fixed=bug:OneWinner', false],
  ['a block without a bug', 'literal=fix:OneWinner fixed=fix:OneWinner', false],
  ['a block in which one fix fails', 'literal=bug:OneWinner fixed=failing:OneWinner', false],
  ['an invariant that nothing violates', 'literal=bug:OneWinner fixed=other:Answered', false],
  ['no invariant', 'literal=bug fixed=fix', false],
])('a claim that cites %s (%s) is proven: %s', async (_, proof, isProven) => {
  const blocks = {
    both: [BUG, FIX],
    bug: [BUG],
    fix: [FIX],
    failing: [FIX, "checkApp('failing', race(unsafe))"],
    other: ["checkApp('other', { ...race(safe), atEnd: { Answered: ({ ann }) => ann !== undefined } })"],
  }
  const cited = Object.entries(blocks).filter(([id]) => proof.includes(`=${id}`))
  const claim = fence(`claim id=C-1 verdict=false ${proof}`, 'A read makes a write safe.')
  const { issues } = await audit(
    FRONT + cited.map(([id, checks]) => appBlock(id, ...checks)).join('') + claim,
  )
  expect(issues.filter(({ rule }) => rule === 'claim')).toHaveLength(isProven ? 0 : 1)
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
