/** Tests `show code`, `show flaw`, and the marks on the lines that a step ran. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { newSession, SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { handlersOf } from '../../../src/core/node/step.ts'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { stripWithEsbuild } from '../../../src/host/protocolLoader/nodeSourcePlatform.ts'
import { parseModule } from '../../../src/host/protocolLoader/parseModule.ts'
import { outlineOf, summaryOf } from '../../../src/lessons/code/outline.ts'
import { markedListing, stepCode } from '../../../src/lessons/code/stepCode.ts'

const { library } = SESSION_INPUT.code

function shown(...lines: string[]): string {
  const session = newSession()
  return viewText(lines.map((line) => session.execute(line)).at(-1)!.view!)
}

describe('show code', { timeout: 60_000 }, () => {
  test.each(['coordinator.on.inquire', 'coordinator.inquire', 'on.inquire'])(
    'finds a handler as %s',
    (name) => {
      const text = shown('cluster two-phase-commit', `show code ${name}`)
      expect(text).toMatch(/^coordinator\.on\.inquire {2}commit\/twoPhaseCommit\.ts\n/)
      expect(text).toContain('inquire(state, { from, body: { tx } }, ctx) {')
    },
  )

  test('shows the rule that is in effect, with the comment from its interface', () => {
    expect(shown('cluster two-phase-commit', 'show code forceVote')).toContain(
      '// Forces the Yes vote to disk before it is sent.\nforceVote: (disk) => disk.sync()',
    )
    expect(shown('cluster two-phase-commit rule.forceVote=never', 'show code forceVote')).toContain(
      'forceVote: () => {}',
    )
  })

  test('leaves out the handler of the simpler protocol that this one builds on', () => {
    const text = shown('cluster raft-log', 'show code AppendEntries')
    expect(text).toContain('raft/raftReplication.ts')
    expect(text).not.toContain('raft/raftElection.ts')
  })

  test('suggests a name for a typo', () => {
    expect(() => shown('cluster two-phase-commit', 'show code forceVot')).toThrow(
      expect.objectContaining({ column: 10, suggestion: 'forceVote' }),
    )
  })
})

describe('show flaw', { timeout: 60_000 }, () => {
  test('shows the diff and the call', () => {
    const text = shown('cluster two-phase-commit rule.forceVote=never', 'show flaw')
    expect(text).toContain(
      '- forceVote: (disk) => disk.sync()\n+ forceVote: () => {}\ncalled in participant.vote:',
    )
    expect(text).toContain('rule.forceVote(ctx.disk)')
  })

  test('lists the variants if the cluster has none, and shows one by name', () => {
    expect(shown('cluster two-phase-commit', 'show flaw')).toContain('mayCommit=majority')
    expect(shown('cluster two-phase-commit', 'show flaw rule.unknown=commit')).toContain(
      "+ unknown: () => 'commit'",
    )
  })
})

test('every handler and faulty variant has source', { timeout: 120_000 }, () => {
  const missing = protocols.flatMap(({ name, roles, rules }) => {
    const source = library.of({ program: name, rules: [] })
    const handlers = Object.entries(roles(rules)).flatMap(([role, node]) =>
      handlersOf(node).flatMap(([path]) => (source.handler(role, path) ? [] : [`${name} ${role}.${path}`])),
    )
    const variants = alternatives.filter(
      (one) => one.protocol === name && !(source.rule(one.rule) && source.rule(one.rule, one.name)),
    )
    return [...handlers, ...variants.map((one) => `${name} ${one.rule}=${one.name}`)]
  })
  expect(missing).toEqual([])
})

test('a step marks the lines that ran, and the branches that it did not take', { timeout: 60_000 }, () => {
  const session = newSession()
  for (const line of ['cluster two-phase-commit tm rm1', 'request ann tm begin', 'step 3', 'crash tm'])
    session.execute(line)
  const { functions, ran } = stepCode(library, session.current, 4)
  expect(functions.map(({ name }) => name).slice(0, 4)).toEqual([
    'coordinator.on.vote',
    'coordinator.decided',
    'mayCommit',
    'coordinator.decide',
  ])
  const listing = markedListing(functions[0]!, ran, 200).map(lineText).join('\n')
  expect(listing).toMatch(/○ +if \(!yes\) return/)
  expect(listing).toMatch(/● +if \(rule\.mayCommit/)
  expect(stepCode(library, session.current, 5).functions).toEqual([])
})

test.each([
  ['Node', undefined],
  ['esbuild, as for an enum', stripWithEsbuild],
])('finds functions and numbered comments on their lines, with types stripped by %s', (_, strip) => {
  const source = [
    'interface State {',
    '  n: number',
    '}',
    '/** Counts. */',
    'export function count(',
    '  state: State,',
    '): void {',
    '  // 1. Stop at ten, which is',
    '  // enough.',
    '  if (state.n === 10) return',
    '  state.n++',
    '}',
  ].join('\n')
  const [code] = outlineOf(parseModule('count.ts', source, strip)).functions
  expect(code).toMatchObject({ name: 'count', first: 5, last: 12, doc: 'Counts.' })
  expect(code!.statements.map(({ first }) => first)).toEqual([10, 10, 11])
  expect(summaryOf(code!)).toEqual([{ text: '1. Stop at ten, which is enough.', line: 10 }])
})
