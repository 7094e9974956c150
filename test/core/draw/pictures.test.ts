/** Tests the commands that draw pictures of state, and how the pictures are laid out. */
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { asciiText } from '../../../cli/terminal/theme.ts'
import { isValidView } from '../../../src/core/base/views/validateView.ts'
import { pictureKinds, runPicture } from '../../../src/core/draw/pictures/runPicture.ts'
import { timeAxis } from '../../../src/core/draw/pictures/timeAxis.ts'
import { isPicture, svgFile } from '../../../src/core/draw/svg/svg.ts'
import { renderView, viewText } from '../../../src/core/draw/text.ts'
import { protocols } from '../../../src/core/protocols/index.ts'

function after(...lines: string[]) {
  const session = newSession()
  for (const line of lines) session.execute(line)
  return session
}

const SPLIT = [
  'cluster raft-log n1 n2 n3',
  'fire n1 election',
  'run 10ms',
  'request ann n1 submit command=a',
  'run 100ms',
  'partition n1 | n2 n3',
  'request bob n1 submit command=b',
  'run 10ms',
  'save split',
  'run until elected',
  'request carl n3 submit command=c',
  'run 10ms',
  'heal',
  'run 120ms',
]
const split = after(...SPLIT)
const shown = (line: string, width = 80): string => viewText(split.execute(line).view!, { width })

describe('layout', () => {
  test('logs stand side by side, and are stacked on a narrow screen', () => {
    expect(shown('show log at split now')).toMatchInlineSnapshot(`
      "      split                 now
             1     2               1     2
      ★ n1  [1 a] (1 b)~      n1  [1 a] [2 c]
        n2  [1 a]             n2  [1 a] [2 c]
        n3  [1 a]           ★ n3  [1 a] [2 c]

      ~ later replaced   [term entry] committed
      (term entry) not known to be committed"
    `)
    expect(shown('show log at split now', 30)).toMatch(/^ +split\n[\s\S]*\n\n +now\n/)
  })

  test("the legend of a log doesn't take the color of a term", () => {
    const spans = renderView(split.execute('show log at split now').view!, { width: 80 }).flat()
    const samples = spans.filter(({ text }) => text.includes('term entry'))
    expect(samples.map(({ tone }) => tone)).toEqual(['strong', 'plain'])
  })

  test('a field is marked where it changes', () => {
    expect(shown('show state role term at start split now')).toMatchInlineSnapshot(`
      "           start      split        now
      n1  role   follower ~ leader     ~ follows n3
          term   0        ~ 1          ~ 2
      n2  role   follower ~ follows n1 ~ follows n3
          term   0        ~ 1          ~ 2
      n3  role   follower ~ follows n1 ~ leader
          term   0        ~ 1          ~ 2"
    `)
  })

  test('a rail joins each quorum, and their overlap is marked', () => {
    const session = after(
      'cluster raft-election',
      'partition n1 n2 | n3',
      'fire n1 election',
      'run 5ms',
      'heal',
    )
    for (const line of ['partition n1 | n2 n3', 'fire n2 election', 'run 5ms']) session.execute(line)
    expect(viewText(session.execute('show votes').view!)).toMatchInlineSnapshot(`
      "            n1            n2            n3
      term 1 n1   ● ━━━━━━━━━━━ ●             ·             majority for n1
      term 1 n3   ·             –             ●             no quorum
      term 2 n2   ·             ● ━━━━━━━━━━━ ●             majority for n2
                                ▲ in both quorums

      ● voted   – refused   ━ quorum"
    `)
  })

  test('a deadline on a slow clock is drawn in true time', () => {
    const session = after('cluster leases server a', 'clock a rate=1/2', 'request ann a get', 'run 10ms')
    expect(viewText(session.execute('show spans').view!)).toMatchInlineSnapshot(`
      "ann       ┣━━━━━┫ get: returns (empty)
      server      ┣━ lease for a, until 42 ms ━━━━━━━━━━━━━━┫
      a             ┣━ trusts its copy, until 66.5 ms (clock at 1/2) ━━━━━━━━━━━━━━━┫
              ┬───────────────────────┬───────────────────┬───────────────────┬───────
              0                       20                  40                  60 ms"
    `)
  })

  test('spans can start at a later time', () => {
    expect(shown('show spans')).toContain('ann')
    expect(shown('show spans from 300ms')).not.toContain('ann')
  })

  test('"all" unfolds a tree', () => {
    const session = after('cluster oral-messages c l1 l2 l3 l4 m=2', 'run 100ms')
    expect(viewText(session.execute('show tree l1').view!)).toMatchInlineSnapshot(`
      "l1 decides   attack   4 attack, 0 retreat
      ├─ c said    attack
      ├─ l2 said   attack   all 3 agree
      ├─ l3 said   attack   all 3 agree
      └─ l4 said   attack   all 3 agree"
    `)
    expect(viewText(session.execute('show tree l1 all').view!)).toContain('│  └─ via l4')
  })

  test('the time axis is to scale, but keeps simultaneous steps apart', () => {
    expect(timeAxis([0, 10, 40], 41).columns).toEqual([0, 10, 40])
    expect(timeAxis([0, 0, 0, 100], 41).columns).toEqual([0, 2, 4, 40])
  })

  test.each(['log at split now', 'state at start now', 'votes', 'spans'])(
    '%s has an ASCII form and an SVG',
    (what) => {
      const { view } = split.execute(`show ${what}`)
      expect(asciiText(viewText(view!))).toMatch(/^[\n -~]+$/)
      expect(isPicture(view!)).toBe(true)
      expect(svgFile(view!, what)).toMatch(/>(?:★ )?n1</)
      expect(svgFile(view!, what)).not.toMatch(/[━┣●]/)
    },
  )
})

describe('the quorums of a register with R and W', () => {
  test.each([
    [1, 1],
    [1, 3],
    [2, 2],
    [3, 1],
  ])('have R = %i and W = %i members, although every replica stores the value', (r, w) => {
    const cluster = `cluster abd r=${r} w=${w} rule.writeBack=never`
    const session = after(cluster, 'client ann s1 put value=A then s3 get', 'deliver all')
    const stored = { kind: 'stored', value: 'A' }
    const ofSize = (size: number) => Array.from({ length: size }, () => expect.any(String))
    expect(session.execute('show votes').view).toMatchObject({
      picture: {
        rounds: [
          { label: 'put A', cells: [stored, stored, stored], quorum: ofSize(w), result: 'A stored' },
          { label: 'get', quorum: ofSize(r), result: 'read A' },
        ],
      },
    })
  })
})

describe('the commands', () => {
  test.each([
    ['show log at', 'expected the points to compare: start, split, now'],
    ['show log at splt', 'no point is called "splt"'],
    ['show log at 9999', /this run has \d+ steps/],
    ['show state rol at now', 'no field is called "rol"'],
    ['show tree', 'raft-log has no tree to draw; its pictures are votes, log, spans, state'],
    ['show spans from 9s', /this run ends at [\d.]+ ms/],
    ['explore ElectionSafety show=vots', 'no picture is called "vots"'],
    ['explore ElectionSafety show=tree', 'raft-log has no tree to draw'],
  ])('%s is rejected', (line, message) => {
    expect(() => split.execute(line)).toThrow(message)
  })

  test('completion offers the fields, the points and the pictures that exist', () => {
    expect(split.complete('show state role ')).toEqual(expect.arrayContaining(['term', 'at']))
    expect(split.complete('show log at start ')).toEqual(['split', 'now'])
    expect(split.complete('explore ElectionSafety show=')).toEqual([
      'show=levels',
      'show=votes',
      'show=log',
      'show=spans',
      'show=state',
    ])
  })

  test('explore adds the picture to a counterexample, and nothing to a pass', () => {
    const session = after('cluster raft-election rule.isMajority=half n1 n2 terms=1')
    const search = 'explore ElectionSafety timeouts=2'
    const [bare, drawn] = [session.execute(search), session.execute(`${search} show=votes`)]
    expect(drawn.view).toMatchObject({ kind: 'stack', views: [bare.view, { kind: 'picture' }] })
    expect(viewText(drawn.view!)).toContain('no node is in both quorums')
    expect(session.current.moments).toEqual([])
    expect(after('cluster raft-election n1 n2 terms=1').execute(`${search} show=votes`).view?.kind).toBe(
      'verdict',
    )
  })
})

test('a stored picture that points outside its own axis is invalid', () => {
  const stored = JSON.parse(JSON.stringify(split.execute('show spans').view))
  expect(isValidView(stored)).toBe(true)
  stored.picture.timesMs.length = 1
  expect(isValidView(stored)).toBe(false)
})

// With network=set, a run never comes to rest.
test.each(protocols.flatMap(({ name, wire }) => (wire === 'set' ? [] : [name])))(
  'every picture of %s can be drawn under faults',
  { tags: 'full' },
  (name) => {
    const session = after(`cluster ${name}`)
    const [first] = session.current.model.cluster.names
    for (const line of ['', 'run 30ms', `crash ${first}`, 'run 300ms', `restart ${first}`, 'run 100ms']) {
      session.execute(line)
      for (const kind of pictureKinds(session.current)) {
        const view = runPicture(kind, session.current)
        expect(isValidView(JSON.parse(JSON.stringify(view))), kind).toBe(true)
        expect(viewText(view), kind).not.toMatch(/undefined|NaN|\[object/)
      }
    }
  },
)

test('an SVG shows every value that was voted for, whatever its color', () => {
  const values = [...'ABCDEFGH']
  const cells = values.map((value) => ({ kind: 'voted', value }))
  const round = { label: 'ballot 0', by: '', cells, quorum: [], result: null, isWrong: false }
  const voters = values.map((_, i) => `a${i}`)
  const picture = { shape: 'votes', voters, rounds: [round], omitted: 0, overlap: null, violates: null }
  const svg = svgFile({ kind: 'picture', picture }, 'votes')
  expect(values.filter((value) => !svg.includes(`>${value}</text>`))).toEqual([])
})
