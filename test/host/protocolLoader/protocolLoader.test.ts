/** Tests loading the reference protocols from source, with and without changes. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import * as builtIn from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { linkModule } from '../../../src/host/protocolLoader/linkModule.ts'
import { stripWithEsbuild } from '../../../src/host/protocolLoader/nodeSourcePlatform.ts'
import { ProtocolLoader, type Registry } from '../../../src/host/protocolLoader/protocolLoader.ts'

const sources = JSON.parse(readFileSync(kitFile('protocolSources.json'), 'utf8'))

function verdictOf(registry: Registry): string {
  const session = new Session({ ...registry, commands })
  session.execute('cluster two-phase-commit tm rm1 rm2')
  session.execute('request ann tm begin')
  return session.execute('explore AC1 crashes=1 timeouts=2').verdicts[0]!.kind
}

test.each([
  ['Node', linkModule],
  [
    'esbuild, as for an enum',
    (file: string, text: string) => linkModule(file, text, { strip: stripWithEsbuild }),
  ],
])(
  'loads every protocol and one changed file, with types stripped by %s',
  { tags: 'full', timeout: 120_000 },
  (_, link) => {
    const loader = new ProtocolLoader(sources, link)
    const original = loader.load()
    expect(original.protocols.map(({ name }) => name)).toEqual(builtIn.protocols.map(({ name }) => name))
    expect(original.alternatives.length).toBe(builtIn.alternatives.length)
    const file = 'commit/twoPhaseCommitRules.ts'
    const changed = loader.load({
      [file]: sources[file].replace('forceDecision: (disk) => disk.sync()', 'forceDecision: () => {}'),
    })
    expect([original, changed, loader.load()].map(verdictOf)).toEqual(['held', 'broken', 'held'])
    const paxosOf = ({ protocols }: Registry) => protocols.find(({ name }) => name === 'paxos')
    expect(paxosOf(changed)).toBe(paxosOf(original))
    expect(loader.filesByProtocol()['two-phase-commit']).toContain(file)
  },
)

test('an endless loop throws, and names its line', () => {
  const { evaluate } = linkModule('spin.ts', 'const limit: number = 1\nwhile (limit > 0) {}')
  expect(() => evaluate(() => ({}), null)).toThrow('the loop at spin.ts:2 does not end')
})

test('a protocol can import only the listed modules', () => {
  const loader = new ProtocolLoader({
    'index.ts': "import { x } from '../sandbox/limits.ts'\nexport const y = x",
  })
  expect(() => loader.load()).toThrow('can\'t import "../sandbox/limits.ts"')
})
