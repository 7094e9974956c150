/** Tests that the kernel stops TypeScript at its limits and keeps working. */
// @module-tag full

import { expect, onTestFinished, test } from 'vitest'
import { NO_LESSON, SESSION_INPUT } from '../../../../cli/course/kernels/newSession.ts'
import { kitFile } from '../../../../src/host/files/kitFile.ts'
import { GUEST_LIMITS } from '../../../../src/host/sandbox/limits.ts'
import { parseNotebook } from '../../../../src/lessons/notebook/parseNotebook.ts'
import { Kernel, type Outcome } from '../../../../src/lessons/run/kernel/kernel.ts'

test.each([
  [`/^(a+)+$/.test('a'.repeat(50) + '!')`, { cellMs: 200 }, 'had not returned after 0.2 s of CPU time'],
  ['const all = []; for (;;) all.push(new Array(1e6).fill(1))', { growthMb: 100 }, 'more than 100 MB'],
])('%s is stopped, and the cluster survives', async (source, limits, says) => {
  const kernel = new Kernel(NO_LESSON, SESSION_INPUT, kitFile('kernel.js'), null, {
    ...GUEST_LIMITS,
    ...limits,
  })
  onTestFinished(() => kernel.close())
  const ask = (line: string): Promise<Outcome> =>
    new Promise((done) => kernel.ask({ kind: 'line', line }, { done }))
  await ask('cluster two-phase-commit tm rm1 rm2')
  expect(await ask(source)).toEqual({ kind: 'ended', cause: 'limit', says: expect.stringContaining(says) })
  expect((await ask('crash tm')).kind).toBe('done')
})

test.each([{ kind: 'all' }, { kind: 'cell', id: 'after' }])(
  'in a notebook, a limit stops only its own cell, after %j',
  async (request) => {
    const cells = [
      ['ts id=before', '1'],
      ['ts id=greedy', 'const all = []; for (;;) all.push(new Array(1e6).fill(1))'],
      ['ts id=after', 'all.length'],
      ['scenario id=other', 'cluster zab'],
    ]
    const notebook = parseNotebook(
      'a.md',
      cells.map(([info, text]) => `\`\`\`${info}\n${text}\n\`\`\`\n`).join(''),
    )
    const kernel = new Kernel(notebook, SESSION_INPUT, kitFile('kernel.js'), null, {
      ...GUEST_LIMITS,
      growthMb: 100,
    })
    onTestFinished(() => kernel.close())
    expect(await new Promise((done) => kernel.ask(request, { done }))).toMatchObject({ kind: 'done' })
    expect(kernel.notebook.cells).toMatchObject([
      { status: 'done' },
      { status: 'failed', problem: expect.stringContaining('more than 100 MB') },
      { status: 'failed', problem: expect.stringContaining('continues a cell above') },
      { status: request.kind === 'all' ? 'done' : 'idle' },
    ])
  },
)
