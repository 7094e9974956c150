/** Tests `show code NAME inline` and `show code NAME steps`. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { newSession, SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { raftFigure } from '../../../src/core/protocols/raft/raftFigure.ts'
import { completeCode } from '../../../src/core/scenario/commands/showCode.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { SourceViewer } from '../../../src/lessons/code/codeViews.ts'
import { RoleCode } from '../../../src/lessons/code/inline/roleCode.ts'
import { nodesIn, type Tree } from '../../../src/lessons/code/inline/tree.ts'
import { builtInSources, SourceLibrary } from '../../../src/lessons/code/protocolSource.ts'
import { bothRuns } from './bothRuns.ts'

const { library } = SESSION_INPUT.code

function started(cluster: string, session = newSession()): Session {
  session.execute(`cluster ${cluster}`)
  return session
}

function shown(cluster: string, words: string, session = newSession()): string {
  return viewText(started(cluster, session).execute(`show code ${words}`).view!)
}

describe('Raft beside Figure 2', { timeout: 60_000 }, () => {
  test.each([
    [
      'RequestVote',
      [/1\. Reply false/, /body\.term === state\.currentTerm/, /2\. Grant/, /state\.votedFor === null/],
    ],
    [
      'server.on.AppendEntries',
      [
        /1\. Reply false/,
        /if \(term < state\.currentTerm\) return false/,
        /2\. Reply false/,
        /│ +if \(own === prevLogTerm\) return null/,
        /3\. If an entry conflicts/,
        /4\. Append/,
        /│ +const firstNew/,
        /5\. If `leaderCommit`/,
        /Math\.min\(leaderCommit, answered\)/,
      ],
    ],
  ])('%s has the numbers of the paper, each above its code', (name, parts) => {
    const text = shown('raft-log', `${name} inline`)
    expect(text).toMatch(new RegExp(parts.map(({ source }) => source).join('[^]*')))
    expect(text.match(/\/\/ \d\./g)).toHaveLength(name === 'RequestVote' ? 2 : 5)
  })

  test.each(['raft-election', 'raft-log', 'raft-key-value'])(
    '%s shows no extension, in 72 columns',
    (cluster) => {
      const text = shown(cluster, 'server inline')
      expect(text).not.toMatch(
        /snapshot|included|stamp|quorum\.|checkQuorum|pre-?vot|transfer|groups|heard|hears/i,
      )
      expect(Math.max(...text.split('\n').map((row) => row.length))).toBeLessThanOrEqual(72)
    },
  )

  test.each([
    ['raft-log checkQuorum=true', 'RequestVote inline', 'quorum.listens(state)'],
    ['raft-log n1 n2 n3 n2.checkQuorum=true', 'RequestVote inline', 'ctx.config.checkQuorum === true'],
    ['raft-log preVote=true', 'server steps', 'server.on.PreVoteResult'],
    ['raft-at-scale snapshotEvery=3', 'AppendEntries steps', '+ Skip the entries that the snapshot covers'],
    ['raft-reads', 'AppendEntries inline', 'stamp'],
    ['raft-members', 'commitMajority inline', 'groups(state, ctx)'],
  ])('%s shows its extension in %s', (cluster, words, text) => {
    expect(shown(cluster, words)).toContain(text)
    expect(shown('raft-log', words)).not.toContain(text)
  })

  test('every step of the figure is found in the code, at each place that it names', () => {
    const clusters = [
      'raft-election',
      'raft-election-watched',
      'raft-complete preVote=true checkQuorum=true',
      'raft-log',
    ]
    const live = clusters.flatMap((cluster) => {
      const { model, origin } = started(cluster).current
      return [...new RoleCode(library.of(origin), model, origin, 'server').live]
    })
    const missing = raftFigure.sections
      .flatMap(({ steps }) => steps)
      .flatMap(({ says, at }) =>
        Object.keys(at)
          .filter((scope) => !live.some(({ name, tree }) => name === scope && hasNote(tree, says)))
          .map((scope) => `${scope}: ${says}`),
      )
    expect(missing).toEqual([])
  })

  test('a faulty variant replaces the rule, and is named even if a helper calls it', () => {
    const text = shown('raft-log rule.mayCommit=any-term', 'leaders inline')
    expect(text).toMatch(/✗ \/\/ rule\.mayCommit=any-term: a leader[\s\S]*✗ rule\.mayCommit\(\) => true/)
    expect(text).not.toContain('termOf(state, index) !== state.currentTerm')
    for (const form of ['inline', 'steps'])
      expect(shown('raft-log rule.forceVote=never', `RequestVote ${form}`)).toContain(
        '✗ rule.forceVote=never',
      )
  })

  test("a learner's edit shows", () => {
    const file = 'raft/raftElection.ts'
    const edits = { [file]: builtInSources()[file]!.replace('term < currentTerm', 'term <= currentTerm') }
    const session = new Session({ ...SESSION_INPUT, code: new SourceViewer(new SourceLibrary(edits)) })
    expect(shown('raft-log', 'AppendEntries inline', session)).toContain('if (term <= state.currentTerm)')
  })

  test('a section is completed, suggested for a typo, and needs no form', () => {
    expect(completeCode(started('raft-log'))).toEqual(expect.arrayContaining(['server', 'leaders']))
    expect(() => shown('raft-log', 'leadres steps')).toThrow(
      expect.objectContaining({ suggestion: 'leaders' }),
    )
    expect(shown('raft-log', 'leaders')).toBe(shown('raft-log', 'leaders inline'))
  })
})

describe('the printed code', { timeout: 60_000 }, () => {
  test('has the rules of a protocol without a figure inlined, and keeps its numbers', () => {
    const text = shown('two-phase-commit', 'coordinator.on.vote inline')
    expect(text).toContain('// 1. ')
    expect(text).not.toContain('rule.mayCommit')
  })

  test.each([
    'two-phase-commit',
    'saga',
    'paxos-lamport',
    'raft-election',
    'raft-log',
    'raft-key-value',
    'raft-at-scale',
    'raft-log preVote=true',
    'raft-log checkQuorum=true rule.merge=replace rule.backtrack=one',
    'raft-at-scale snapshotEvery=2 pipeline=true parallel=true applyMs=5 batchMs=2',
    'raft-complete snapshotEvery=2 checkQuorum=true',
  ])('behaves like %s when it is run', (cluster) => {
    const { original, printed } = bothRuns(cluster)
    expect(printed).toEqual(original)
  })
})

function hasNote(tree: Tree, says: string): boolean {
  return nodesIn(tree).some(({ notes }) => notes?.some(({ text }) => text === says))
}
