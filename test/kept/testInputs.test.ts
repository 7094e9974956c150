/** A test runs again after a change of what it names, and of what everybody uses. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { TestInputs } from './testInputs.ts'

const root = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))

function write(file: string, text: string): void {
  mkdirSync(join(root, dirname(file)), { recursive: true })
  writeFileSync(join(root, file), text)
}

const protocol = (name: string, says: string, first = '') =>
  `${first}export const it = defineProtocol({\n  name: '${name}',\n  says: '${says}',\n})\n`

const TREE = {
  'package-lock.json': '{}',
  'README.md': 'Read me.',
  'lessons/17-gossip.md': 'Rumours.',
  'lessons/20-paxos.md': 'Ballots.',
  'exercises/17-gossip/start.ts': '// Fill in.',
  'src/base/sum.ts': 'export const sum = (a: number, b: number) => a + b\n',
  'src/protocols/gossip/gossip.ts': protocol('gossip', 'tells'),
  'src/protocols/gossip/rumor.ts': protocol(
    'rumor',
    'tells once',
    "import './gossip.ts'\nimport { it as told } from './gossip.ts'\nexport { told }\n",
  ),
  'test/cli/one.test.ts': "learn('17')",
  'test/cli/other.test.ts': "run('paxos')",
  'test/cli/all.test.ts': "readdirSync('lessons')",
  'test/cli/protocol.test.ts': "run('rumor')",
  'test/cli/page.test.ts': "read('README.md')",
  'test/course/far.test.ts': '',
}
for (const [file, text] of Object.entries(TREE)) write(file, text)
const tests = Object.keys(TREE).filter((file) => file.endsWith('.test.ts'))

async function hashes(): Promise<ReadonlyMap<string, string>> {
  const inputs = await TestInputs.read(root)
  return new Map(tests.map((file) => [file, inputs.usedBy(file, [file])]))
}

const before = await hashes()

test.each<[file: string, text: string, runsAgain: readonly string[]]>([
  ['lessons/17-gossip.md', 'More rumours.', ['one', 'all']],
  ['exercises/17-gossip/start.ts', '// Fill this in.', ['one']],
  ['README.md', 'Read me twice.', ['page']],
  ['src/protocols/gossip/gossip.ts', protocol('gossip', 'tells all'), ['protocol']],
  ['src/protocols/gossip/gossip.ts', `// Only a comment.\n${TREE['src/protocols/gossip/gossip.ts']}`, []],
  ['src/base/sum.ts', 'export const sum = 0\n', ['one', 'other', 'all', 'protocol', 'page', 'far']],
  ['test/cli/answer.txt', 'a fixture', ['one', 'other', 'all', 'protocol', 'page']],
])('after a change of %s to %j', async (file, text, runsAgain) => {
  write(file, text)
  const after = await hashes()
  if (file in TREE) write(file, TREE[file as keyof typeof TREE])
  else rmSync(join(root, file))
  const changed = tests.filter((one) => before.get(one) !== after.get(one))
  expect(changed).toEqual(
    runsAgain.map((name) => `test/${name === 'far' ? 'course' : 'cli'}/${name}.test.ts`),
  )
})

test('a test that reads nothing depends on the protocols that it names', async () => {
  const before = await TestInputs.read(root)
  write('src/protocols/gossip/gossip.ts', protocol('gossip', 'tells nobody'))
  const after = await TestInputs.read(root)
  const changed = tests.filter((file) => before.namedIn([file]) !== after.namedIn([file]))
  expect(changed).toEqual(['test/cli/protocol.test.ts'])
  expect(['src/protocols/gossip/gossip.ts', 'src/base/sum.ts'].map((file) => before.isNamed(file))).toEqual([
    true,
    false,
  ])
})
