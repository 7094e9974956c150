/** Control sequences in other people's files are never written to the terminal. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { PROGRAM } from './terminal.ts'

/** Sets the window title and the background color, written with the escapes that YAML and JavaScript share. */
const SEQUENCES = String.raw`\u001b]0;MARK\u0007\u001b[41m\u009b41m`
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-controls-'))
afterAll(() => rmSync(folder, { recursive: true }))

beforeAll(() => {
  for (const name of ['lessons', 'protocols']) mkdirSync(join(folder, name))
  const files = {
    'course.yaml': 'title: A course\nid: controls\nlessons:\n  - loud\n',
    'lessons/40-loud.md': `---\ntitle: "A ${SEQUENCES}"\nunit: "B ${SEQUENCES}"\n---\n\n\`\`\`scenario\ncluster loud\nshow state\nshow timeline\n\`\`\`\n`,
    'protocols/loud.ts': `import { defineNode, defineProtocol } from 'splitbrain'
      const node = defineNode({ start: () => ({ text: '${SEQUENCES}' }), on: {} })
      export const loud = defineProtocol({ name: 'loud', cluster: ['n1'], roles: () => ({ node }), properties: [] })`,
    'answer.ts': `import { defineNode } from 'splitbrain'
      export const process = defineNode({ start: () => ({}), on: { write(_state, _message, ctx) { ctx.log('${SEQUENCES}') } } })`,
    'bad.scenario': `cluster ${JSON.parse(`"${SEQUENCES}"`)}\n`,
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
})

test.each([
  'lessons --course .',
  'learn loud --course .',
  'export --all -o site --course .',
  'export loud --to ipynb --course .',
  'check vector-clock answer.ts',
  'run bad.scenario',
])('%s', (command) => {
  const env = { ...process.env, SPLITBRAIN_WORKSPACE: join(folder, 'workspace'), FORCE_COLOR: '0' }
  const run = spawnSync(process.execPath, [PROGRAM, ...command.split(' ')], {
    cwd: folder,
    env,
    encoding: 'utf8',
  })
  expect(run.stdout + run.stderr).toContain('MARK')
  expect(run.stdout + run.stderr).not.toMatch(/[\u001b\u0007\u009b]/)
})
