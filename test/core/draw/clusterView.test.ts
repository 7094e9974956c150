/** Tests the cluster picture as text, SVG and speech, and the Mermaid export. */
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { isValidView } from '../../../src/core/base/views/validateView.ts'
import { svgFile } from '../../../src/core/draw/svg/svg.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { mermaidParts } from '../../../src/core/draw/timeline/mermaid.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import { checkedPicture } from '../../../src/host/protocolLoader/checkedPicture.ts'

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
  'crash n3',
]

describe('show cluster', () => {
  const view = after(...SPLIT).execute('show cluster').view!

  test('aligns the logs, and marks the leader, the partition and what a crashed node has on disk', () => {
    expect(viewText(view).split('\n').slice(0, 5)).toEqual([
      '                        1    2',
      '★ n1 leader, term 1    [1 a](1 b)',
      '╌╌ partition ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌',
      '● n2 follower, term 1  [1 a]',
      '✗ n3 down              (1 a)',
    ])
  })

  test('says the same in words', () => {
    const spoken = viewText(view, { width: 200, sentences: true })
    expect(spoken).toContain(
      'n1: leader, term 1; entry 1 is a from term 1, committed; entry 2 is b from term 1, not known to be committed.',
    )
    expect(spoken).toContain('A partition separates n1 from n2, n3.')
  })

  test('draws a box for each entry in SVG, dashed if it is not committed', () => {
    const svg = svgFile(view, 'cluster')
    expect(svg.match(/rx="4" stroke-width/g)).toHaveLength(2)
    expect(svg.match(/rx="4" stroke-dasharray/g)).toHaveLength(2)
  })

  test('names a link that is cut in one direction', () => {
    const session = after('cluster raft-log')
    session.take({ kind: 'cut', links: ['n1>n2'] })
    const text = viewText(session.execute('show cluster').view!)
    expect(text).toContain("n1 can't reach n2")
    expect(text).not.toContain('partition')
  })

  test('shows the end of a long log', () => {
    const writes = Array.from({ length: 30 }, (_, i) => [`request ann n1 submit command=c${i}`, 'run 5ms'])
    const text = viewText(after(...SPLIT.slice(0, 3), ...writes.flat()).execute('show cluster').view!)
    expect(text).toContain('[1 c29]')
    expect(text).not.toContain('[1 c0]')
  })

  test('becomes a grid for a large cluster', () => {
    const names = Array.from({ length: 20 }, (_, i) => `n${i + 1}`)
    const text = viewText(
      after(`cluster raft-log ${names.join(' ')}`, 'crash n2').execute('show cluster').view!,
    )
    expect(text).toMatch(/^● ✗ ● ●/)
    expect(text).toContain('● 19: follower, term 0')
  })

  test.each(protocols.map(({ name }) => name))('fits a narrow screen and can be saved: %s', (name) => {
    const shown = after(`cluster ${name}`).execute('show cluster').view!
    expect(isValidView(JSON.parse(JSON.stringify(shown)))).toBe(true)
    const text = viewText(shown, { width: 50 })
    expect(text).not.toContain('no picture')
    expect(Math.max(...text.split('\n').map(textWidth))).toBeLessThanOrEqual(50)
  })

  test("names the invalid field of an instructor's picture", () => {
    expect(() => checkedPicture({ log: [{ text: 1 }] })).toThrow('invalid field "log.0.text"')
    expect(() => checkedPicture({ stauts: 'x' })).toThrow('invalid field "stauts"')
  })
})

describe('watch with a time', () => {
  test('describes each change, and draws the options of ctx.pick from the seed', () => {
    const sites = Array.from({ length: 24 }, (_, i) => `s${i + 1}`).join(' ')
    const picks = after(
      `cluster gossip ${sites}`,
      'request ann s1 put',
      'watch 500ms',
    ).current.moments.flatMap(({ choice }) => ('picks' in choice ? choice.picks! : []))
    expect(new Set(picks).size).toBeGreaterThan(10)
    expect(viewText(after('cluster raft-log').execute('watch 400ms').view!)).toMatch(
      /At [\d.]+ ms, n\d: leader, term 1\./,
    )
  })

  test('stops at the step that violates a property', () => {
    const session = after(
      'cluster raft-election n1 n2 n3 n4 rule.isMajority=half',
      'partition n1 n2 | n3 n4',
      'fire n1 election',
      'fire n3 election',
    )
    expect(viewText(session.execute('watch 1s').view!)).toContain('ElectionSafety is violated')
    expect(session.current.moments.at(-1)!.outputs).toMatchObject([{ body: { type: 'elected' } }])
  })
})

describe('a timeline that is too long for Mermaid', () => {
  const partsOf = (texts: readonly string[], token: string) =>
    mermaidParts(
      {
        kind: 'timeline',
        lanes: ['a', 'b'],
        rows: texts.map((text, step) => ({
          label: '',
          step,
          what: { kind: 'mark', lane: 'a', mark: 'log', text },
        })),
      },
      token,
    ).map(({ source }) => source)

  test.each([10, 20_000, 60_000])(
    'is split without losing a row, given a token of %i characters',
    (length) => {
      const texts = Array.from({ length: 5000 }, (_, i) => `row ${i}`)
      const parts = partsOf(texts, 'x'.repeat(length))
      expect(parts.flatMap((source) => source.match(/row \d+/g))).toEqual(texts)
      for (const [i, source] of parts.entries()) {
        expect(source.length).toBeLessThanOrEqual(50_000)
        expect(source).toMatch(length > 50_000 ? /%% The token is too long/ : /%% splitbrain debug x/)
        expect(source).toContain(`participant p2 as b\n  Note over p1,p2: Part ${i + 1} of ${parts.length}\n`)
        expect(source.includes('Continued in part')).toBe(i + 1 < parts.length)
      }
    },
  )

  test('says how much of a huge label is left out', () => {
    expect(partsOf([';'.repeat(60_000)], 'sb1')).toEqual([
      expect.stringMatching(/^.{0,9000}\(58,000 more characters\)\n$/s),
    ])
  })
})

test('Mermaid gets arrows by fate, aliases for names, and escaped text', () => {
  const rows = [
    { kind: 'message', from: 'end', to: 'b', text: 'a;b#c', fate: 'received' },
    { kind: 'message', from: 'b', to: 'end', text: 'ok', fate: 'lost' },
    { kind: 'mark', lane: 'b', mark: 'crash', text: 'crash' },
    { kind: 'note', text: 'cut: a\nb' },
  ] as const
  const view = {
    kind: 'timeline',
    lanes: ['end', 'b'],
    rows: rows.map((what, step) => ({ label: '', step, what })),
  } as const
  expect(mermaidParts(view, 'sb1')[0]!.source.split('\n')).toEqual([
    'sequenceDiagram',
    '  %% splitbrain debug sb1',
    '  participant p1 as end',
    '  participant p2 as b',
    '  p1->>p2: a#59;b#35;c',
    '  p2--xp1: ok',
    '  Note over p2: crash',
    '  Note over p1,p2: cut#58; a b',
    '',
  ])
})
