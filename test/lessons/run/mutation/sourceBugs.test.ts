/** Tests which bugs are generated for a protocol's source, and that their ids are stable. */
import { expect, test } from 'vitest'
import { probedSource, sourceBugs } from '../../../../src/lessons/run/mutation/sourceBugs.ts'

const handler = (body: string) =>
  `const node = defineNode({ on: { vote(state, message, ctx) {\n${body}\n} } })`
const bugsIn = (body: string) =>
  sourceBugs('node.ts', handler(body)).map(({ change, text }) => `${change}: ${text.split('\n')[1]}`)

test.each([
  ['ctx.disk.sync()', ['skip-sync: undefined']],
  ["ctx.disk.append('log', entry)", ['skip-write: undefined']],
  ["ctx.arm('retry', 10)", ['no-timer: undefined']],
  ['if (yes.length >= quorum) go()', ['small-quorum: if (yes.length + 1 >= quorum) go()']],
  ['if (yes.size === ctx.peers.length) go()', ['small-quorum: if (yes.size + 1 >= ctx.peers.length) go()']],
  [
    'if (ballot < promised) return',
    [
      'off-by-one: if (ballot <= promised) return',
      'reversed: if (ballot > promised) return',
      'unchecked: if (false) return',
    ],
  ],
  ['if (term !== state.term) return', ['unchecked: if (false) return']],
  ['state.term = Math.max(state.term, term)', ['reversed: state.term = Math.min(state.term, term)']],
  ['votes.sort((a, b) => b.ballot - a.ballot)', ['reversed: votes.sort((a, b) => a.ballot - b.ballot)']],
  ['if (ctx.now() < untilMs) use()', ['no-expiry: if (true) use()']],
  ['if (untilMs <= ctx.now()) drop()', ['no-expiry: if (false) drop()']],
  ['if (done.has(id)) return', ['no-dedup: if (false) return']],
  ['if (!done.has(id)) apply()', ['no-dedup: if (!false) apply()']],
  ['if (open.has(id)) finish()', ['no-dedup: if (true) finish()']],
  ['if (name < other || term >= ctx.config.terms) return', []],
])('%s', (body, expected) => expect(bugsIn(body)).toEqual(expected))

test('a timer gets a bug that empties its handler', () => {
  const [bug] = sourceBugs(
    'node.ts',
    'const node = defineNode({ timers: { expire(state) { state.lease = null } } })',
  )
  expect(bug!.id).toMatch(/^node:node\.timers\.expire:idle-timer:\w{4}$/)
  expect(bug!.text).toContain('expire(state) {} }')
})

test('properties are never mutated, because they are the judge', () => {
  const judge = 'const safe = property({ see(last, seen) { return seen.term > last.term ? seen : last } })'
  expect(sourceBugs('node.ts', `${handler('')}\n${judge}`)).toEqual([])
})

test('an id survives an edit elsewhere, but not an edit of its own line', () => {
  const idOf = (body: string) => sourceBugs('node.ts', handler(body)).at(-1)!.id
  expect(idOf("log('first')\nctx.arm('retry', 10)")).toBe(idOf("ctx.arm('retry', 10)"))
  expect(idOf("ctx.arm('retry', 20)")).not.toBe(idOf("ctx.arm('retry', 10)"))
})

test('a probe reports a bug only for inputs on which the bug makes a difference', () => {
  const text = 'const accepts = (ballot, promised) => ballot >= promised'
  const probed = probedSource(text, sourceBugs('node.ts', text))
  const kindsFor = (ballot: number) => {
    const kinds: string[] = []
    const compare = (id: string, mutated: () => boolean, value: boolean) => {
      if (mutated() !== value) kinds.push(id.split(':')[2]!)
      return value
    }
    expect(new Function('$probe', `${probed}; return accepts(${ballot}, 2)`)({ compare })).toBe(ballot >= 2)
    return kinds
  }
  expect([1, 2].map(kindsFor)).toEqual([['reversed'], ['off-by-one']])
})
