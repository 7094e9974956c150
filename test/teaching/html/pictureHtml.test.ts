/** Tests the HTML of logs, quorums and tables on real runs. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { logTable } from '../../../cli/lines/figure/sceneLines.ts'
import { type Scene, valueHue } from '../../../src/core/base/views/scene.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { sceneAt } from '../../../src/core/draw/figure/sceneAt.ts'
import { votesPicture } from '../../../src/core/draw/pictures/votesPicture.ts'
import { logKeyHtml } from '../../../src/teaching/html/figure/logGrid.ts'
import { logsHtml } from '../../../src/teaching/html/figure/logsHtml.ts'
import { quorumsHtml, votesHtml } from '../../../src/teaching/html/figure/quorumsHtml.ts'
import { htmlWriter } from '../../../src/teaching/html/htmlWriter.ts'
import { viewHtml } from '../../../src/teaching/html/viewHtml.ts'

function after(...lines: string[]) {
  const session = newSession()
  for (const line of lines) session.execute(line)
  return session
}

function scenesOf(...lines: string[]): Scene[] {
  const run = after(...lines).current
  return run.worlds.map((_, at) => sceneAt(run, at))
}

const textOf = (html: string): string => html.replace(/(<[^>]*>|\s)+/g, ' ').trim()
const ELECTED = ['cluster raft-log n1 n2 n3', 'fire n1 election', 'run 10ms']

describe('logs', () => {
  const DIVERGED = [
    ...ELECTED,
    'partition n1 | n2 n3',
    'request ann n1 submit command=a',
    'fire n2 election',
    'run 10ms',
    'request bob n2 submit command=x',
    'run 10ms',
    'fire n3 election',
    'run 10ms',
    'request bob n3 submit command=y',
    'run 10ms',
  ]
  const scenes = scenesOf(...DIVERGED, 'heal', 'run 120ms')
  const steps = scenes.map((_, at) => logsHtml(scenes, at))

  test('a repair shows the failed probe, the entries that follow, and the entry that they replace', () => {
    const first = (text: string): number => steps.findIndex((html) => textOf(html).includes(text))
    const order = ['n3 → n1 in flight after T2 ≠ y T3', 'in flight x T2 y T3', 'x T2 a y T3'].map(first)
    expect(order[0]).toBeGreaterThan(0)
    expect(order).toEqual(order.toSorted((a, b) => a - b))
    expect(first('in flight after T2 = y T3')).toBeGreaterThan(0)
  })

  test('an overwritten entry stays in view, and one row serves all messages', () => {
    expect(steps.at(-1)).toContain('T2 <s>a</s>')
    expect(new Set(steps.map((html) => html.match(/log-lane/g)!.length))).toEqual(new Set([1]))
  })

  test('a message that was refused stays in view', () => {
    const at = steps.findIndex((html) => html.includes('log-differs'))
    const quiet = { ...scenes[at]!, messages: [] }
    expect(textOf(logsHtml([scenes[at]!, quiet], 1))).toContain('n3 → n1 refused')
  })

  test('the rows are grouped by partition, with one wall between the sides', () => {
    const split = scenesOf(...ELECTED, 'partition n1 n3 | n2')
    const rows = logsHtml(split, split.length - 1).match(/<b>n\d<|div class="log-wall/g)
    expect(rows).toEqual(['<b>n1<', '<b>n3<', 'div class="log-wall', '<b>n2<'])
  })

  test('different entries that are committed at one index are marked, in the terminal too', () => {
    const withLogs = (...texts: string[]): Scene => ({
      ...scenes[0]!,
      nodes: scenes[0]!.nodes.map((node, i) => ({ ...node, log: [{ text: texts[i]!, committed: i < 2 }] })),
    })
    expect(textOf(logsHtml([withLogs('A', 'B', 'C')], 0))).toMatch(/A ≠ n2 .* B ≠ n3 [^≠]*C index/)
    expect(logsHtml([withLogs('A', 'A', 'C')], 0)).not.toContain('log-conflict')
    expect(
      logTable(withLogs('A', 'B', 'C'), false, 80)
        .map(lineText)
        .join(),
    ).toContain('conflicting commits at index 1')
  })

  test('a long log is cut to the indexes around its change, and says so', () => {
    const requests = Array.from({ length: 12 }, (_, i) => `request c${i} n1 submit command=${i}`)
    const long = scenesOf(...ELECTED, ...requests, 'deliver all')
    expect(textOf(logsHtml(long, long.length - 1))).toContain('9–12 of 12')
    expect(textOf(logsHtml(long, 0))).toContain('1–4 of 12')
    expect(textOf(logsHtml(long, 0, 0, 7))).toContain('6 ▼7 8')
    expect(logsHtml(long, 0)).not.toContain('▼')
  })

  test.each([
    ['multi-paxos', /accept n\d → n\d in flight pay B\d/],
    ['zab', /NEWLEADER.* n\d → n\d in flight pay E\d/],
  ])('%s declares the entries in its messages', (protocol, packet) => {
    const submits = ['n1', 'n2', 'n3'].map((to) => `request ${to}c ${to} submit command=pay`)
    const run = scenesOf(
      `cluster ${protocol}`,
      'run 400ms',
      ...submits,
      'run 10ms',
      'crash n1',
      'restart n1',
      'run 400ms',
    )
    expect(run.map((_, at) => textOf(logsHtml(run, at))).join('\n')).toMatch(packet)
  })

  test('text from a run is escaped', () => {
    const session = after(...ELECTED, 'request ann n1 submit command="<img>"', 'deliver submit')
    const html = logsHtml([sceneAt(session.current, session.current.moments.length)], 0)
    for (const one of [html, viewHtml(session.execute('show log at now').view!, '')]) {
      expect(one).toContain('&lt;img&gt;')
      expect(one).not.toContain('<img')
    }
  })
})

describe('quorums', () => {
  const ballots =
    (rule: string, ...lines: string[]) =>
    () => {
      const first = ['fire p1 attempt', 'drop prepare a3', 'deliver prepare a1', 'deliver prepare a2']
      const proposal = ['deliver promise p1', 'deliver promise p1', 'drop accept a3', 'deliver accept a1']
      const cluster = `cluster paxos ballots=2 p1.value=W p2.value=E rule.${rule}`
      const start = [cluster, ...first, ...proposal, 'fire p2 attempt', 'drop prepare a1']
      return votesHtml(votesPicture(after(...start, ...lines, 'deliver all').current))
    }
  const IGNORED = ballots('chooseValue=own', 'deliver accept a2')
  const BROKEN = ballots('mayAccept=always', 'deliver prepare a2')

  const steps = (cluster: string, ...lines: string[]): string[] =>
    stepsOf(cluster, 'client ann s1 put value=A then s3 get', ...lines)

  function stepsOf(...lines: string[]): string[] {
    const session = after(...lines)
    const { worlds, moments, ...run } = session.current
    const scenes = worlds.map((_, at) => ({
      ...sceneAt(session.current, at),
      votes: votesPicture({ ...run, worlds: worlds.slice(0, at + 1), moments: moments.slice(0, at) }),
    }))
    return scenes.map((_, at) => quorumsHtml(scenes, at))
  }

  test('the grid has all its rows from the start, and fills in', () => {
    const all = steps('cluster abd r=1 w=3 rule.writeBack=never', 'deliver all')
    expect(new Set(all.map((html) => html.match(/quorum-round/g)!.length))).toEqual(new Set([2]))
    expect(all[0]).not.toMatch(/in both|quorum-band" style/)
    expect(textOf(all.at(-1)!)).toMatch(/A stored .*read A .*s3 in both quorums/)
  })

  test('the legend explains a promise that a vote later replaces', () => {
    const all = stepsOf('cluster paxos p1 a1 a2 a3', 'fire p1 attempt', 'deliver all')
    const promising = all.filter((html) => /quorum-cell[^>]*><i class="quorum-hollow/.test(html))
    expect(promising.length).toBeGreaterThan(0)
    for (const html of promising) expect(textOf(html)).toContain('only promised')
  })

  test('a stale read is marked, and its quorum shares no replica with the write', () => {
    const stale = ['deliver put', 'deliver put_ok', 'deliver get', 'deliver get_ok']
    expect(textOf(steps('cluster abd r=1 w=1 rule.writeBack=never', ...stale).at(-1)!)).toMatch(
      /violates Linearizable .*read \(empty\) ! violation .*no replica is in both quorums/,
    )
  })

  test('a value has its own color, whichever round chooses it and whether or not that is wrong', () => {
    const colors = [IGNORED, BROKEN].map((html) => new Set(html().match(/h-c\d">[EW]</g)))
    expect(colors[0]).toEqual(new Set([`h-${valueHue('W')}">W<`, `h-${valueHue('E')}">E<`]))
    expect(colors[1]).toEqual(colors[0])
    expect(new Set([...'ABCDE'].map(valueHue)).size).toBe(5)
  })

  test('an ignored report and a broken promise give different pictures', () => {
    const remarks = [IGNORED, BROKEN].map((html) => html().match(/reported W|broke its promise/g))
    expect(remarks).toEqual([['reported W'], ['broke its promise']])
  })
})

test('a Markdown table keeps its alignment, and marks a short bold cell', () => {
  expect(htmlWriter().prose('| | a1 |\n|---|:-:|\n| **or** | **W** |')).toContain(
    '<tr><td><strong>or</strong></td><td align="center" class="marked"><strong>W</strong></td></tr>',
  )
})

test('the legend of a log gives no kind of entry the color of one term', () => {
  const entries = [1, 2, 3].map((term) => ({ text: 'x', term, committed: term < 3, mark: 'fresh' as const }))
  const swatches = logKeyHtml(entries, 'T').match(/<i class="[^"]*"/g)
  expect(swatches).toEqual(
    ['h-plain', 'log-open h-plain', 'log-fresh h-plain'].map((look) => `<i class="${look}"`),
  )
})
