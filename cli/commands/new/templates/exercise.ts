/**
 * The file templates for a new exercise. They form a working ticket server example for the author to adapt.
 */

export interface Subject {
  /** The full name, in the form `NN-slug`. */
  readonly name: string
  readonly slug: string
  readonly title: string
}

const MESSAGES = "{ type: 'take' }"

/** Returns the contents of each file, keyed by its path relative to the exercise folder. */
export function exerciseFiles({ slug, title }: Subject): { readonly [path: string]: string } {
  return {
    'task.md': `---
lesson: ${slug}
---

# ${title}

Implement a **server** that issues numbered tickets. It must never issue a number twice, even after a crash.

A client sends \`take\`. The server picks a number, emits it with \`ctx.output({ type: 'ticket', number })\`,
and replies with \`ctx.reply(message, { type: 'take_ok', number })\`.

## Limits

- A node can lose power at any moment. A write is durable only after \`ctx.disk.sync()\`.

## What is not checked

How you organize your state, in memory and on disk, and whether there are gaps between the numbers.
`,
    'start.ts': `/** ${title}: your answer. The task is in task.md. */
import { defineNode } from 'splitbrain'

export const server = defineNode<{ given: number }, ${MESSAGES}>({
  /** Runs at the first boot and after every restart. Recover durable state from ctx.disk here. */
  start: () => ({ given: 0 }),

  on: {
    take(_state, _message, _ctx) {
      // Choose a number, emit it, and reply. The fields of a request are in message.body.
    },
  },
})
`,
    'first.scenario': `# Your own scenario. The check command runs it on your answer, but it earns no points.
# Edit it or add more: every .scenario file in this folder is run.
cluster ${slug} n1
request ann n1 take
request bob n1 take
run 100ms
expect announced ticket
expect sent take_ok to bob
expect Unique
`,
    'picture.ts': PICTURE,
    'hidden/solution.ts': SOLUTION,
    'hidden/right.md': RIGHT,
    'hidden/wrong.md': WRONG,
    'hidden/checks.test.ts': checks(slug, title),
  }
}

const PICTURE = `/** What repl --answer draws. Students receive this file. Without it, they see their nodes' own state. */
import type { AnswerPicture } from 'splitbrain/checks'

export const picture: AnswerPicture = {
  outputs: {
    ticket: ({ number }) => ({ status: \`issued \${number}\`, values: { 'last ticket': number } }),
  },
}
`

const SOLUTION = `/** The server writes a number to disk, emits it, and replies. */
import { defineNode } from 'splitbrain'

export const server = defineNode<{ given: number }, ${MESSAGES}>({
  start: (ctx) => ({ given: ctx.disk.read<number>('given') ?? 0 }),
  on: {
    take(state, message, ctx) {
      state.given += 1
      ctx.disk.write('given', state.given)
      ctx.disk.sync()
      ctx.output({ type: 'ticket', number: state.given })
      ctx.reply(message, { type: 'take_ok', number: state.given })
    },
  },
})
`

const RIGHT = `# Right answers

### skips-numbers

Leaves gaps between its numbers.

\`\`\`diff
- state.given += 1
+ state.given += 2
\`\`\`
`

/** A wrong answer for each check. */
const WRONG = `# Wrong answers

### silent

Doesn't reply.

Fails: gives a ticket

\`\`\`diff
- ctx.reply(message, { type: 'take_ok', number: state.given })
\`\`\`

### always-one

Gives every client the number 1.

Fails: gives the next client another number

\`\`\`diff
- state.given += 1
+ state.given = 1
\`\`\`

### not-forced

Writes the number but does not sync it.

Fails: gives no number twice after crashes

\`\`\`diff
- ctx.disk.sync()
\`\`\`

### announced-first

Emits a number before it is on disk.

Fails: gives no number twice in any schedule

\`\`\`diff
+ ctx.output({ type: 'ticket', number: state.given })
  ctx.disk.write('given', state.given)
  ctx.disk.sync()
- ctx.output({ type: 'ticket', number: state.given })
\`\`\`
`

function checks(slug: string, title: string): string {
  return `/** The hidden checks of ${title.toLowerCase()}, from the simplest to the hardest. */
import {
  answer,
  byHand,
  defineProtocol,
  explored,
  makeModel,
  property,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'

scenariosOn(() => [protocol()])

/** A property sees the server's outputs, never its state. */
const unique = property<{ readonly given: readonly number[]; readonly twice: number | null }>({
  name: 'Unique',
  says: 'no number is given twice',
  first: { given: [], twice: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'ticket') return fold
    const number = Number(seen.body['number'])
    return fold.given.includes(number) ? { ...fold, twice: number } : { ...fold, given: [...fold.given, number] }
  },
  judge: { kind: 'always', broken: ({ twice }) => (twice === null ? null : \`\${twice} was given twice\`) },
})

/** One server, which runs the answer. */
function protocol() {
  const nodes = answer('server')
  return defineProtocol({
    name: '${slug}',
    cluster: ['n1'],
    roles: () => nodes,
    requests: { take: { to: 'server', fields: {}, says: 'takes a ticket' } },
    properties: [unique],
  })
}

const cluster = () => makeModel(protocol())

const firstRequest = () => byHand(cluster()).request('n1', { type: 'take' }, 'c1')

describe('one message', () => {
  test('gives a ticket', {
    meta: {
      rung: 1,
      points: 1,
      expected: 'when a client sends take, n1 emits a ticket and replies with take_ok',
      why: 'the client waits for the reply, and properties see only outputs',
      hints: ['What are the two ways in which a number leaves the server?'],
    },
  }, () => {
    const run = firstRequest().deliver({ to: 'n1', type: 'take' })
    expect(run).toAnnounce({ node: 'n1', type: 'ticket' })
    expect(run).toSend({ from: 'n1', to: 'c1', type: 'take_ok' })
  })
})

describe('one scenario', () => {
  test('gives the next client another number', {
    meta: {
      rung: 2,
      points: 1,
      expected: 'two clients get different numbers',
      why: 'two people with the same ticket cannot both use it',
      hints: ['What changes between the first request and the second?'],
    },
  }, () => {
    const run = firstRequest().deliverAll().request('n1', { type: 'take' }, 'c2').deliverAll()
    const numbers = run.outputs.map(({ body }) => body['number'])
    expect(new Set(numbers).size).toBe(2)
  })
})

describe('chaos', () => {
  test('gives no number twice after crashes', {
    meta: {
      rung: 3,
      points: 2,
      expected: 'in 30 random runs with crashes and lost writes, no number is given twice',
      why: 'a crash loses the memory and every write that was not synced',
      hints: ['What is on disk when the server replies?'],
    },
  }, () => {
    const requests = [1, 2, 3, 4].map((n) => ({ atMs: n * 200, client: \`c\${n}\`, to: 'n1', body: { type: 'take' } }))
    const faults = { untilMs: 900, sparesClients: true, crashes: 2, downMs: 50 }
    expect(
      simulated(cluster, {
        runs: 30,
        run: () => ({ untilMs: 2000, requests, faults }),
        faults: ['crashes', 'lost writes'],
        sometimes: { type: 'ticket' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test('gives no number twice in any schedule', {
    meta: {
      rung: 4,
      points: 3,
      expected: 'with a crash at any point, even between two lines of the handler, no number is given twice',
      why: 'even a rare schedule will occur if the server runs long enough',
      hints: ['Which two lines of your handler must stay in this order?'],
    },
  }, () => {
    const run = firstRequest().request('n1', { type: 'take' }, 'c2')
    expect(run.branch().deliverAll()).toAnnounce({ type: 'ticket' })
    expect(explored(run, { budgets: { crashes: 1 } })).toHold()
  })
})
`
}
