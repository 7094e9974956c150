/** Tests input, pasting, stopping, exiting and the debugger on the REPL screen. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { Repl } from '../../../cli/screens/Repl.tsx'
import { ReplModel } from '../../../cli/screens/replModel.ts'
import { withKnownKeyCodes } from '../../../cli/terminal/keyPresses.ts'
import { linesView } from '../../../src/core/base/views/view.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { withIndentedValues } from '../../../src/lessons/notebook/indentedValues.ts'
import type { KernelClient } from '../../../src/lessons/run/kernel/kernel.ts'
import { fakeCourse, LESSON } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

async function typing(first: string | null = null, kernel?: KernelClient): Promise<Mounted> {
  const course = fakeCourse()
  const repl = new ReplModel(kernel ?? course.kernel(LESSON), course)
  if (first !== null) repl.type([first])
  return Mounted.open(<Repl repl={repl} saveStory={course.saveStory} />)
}

const GREETING = 'Start a simulated cluster'
const BEGUN = 'cluster dual-write orders inventory<enter>request client orders place tx=t1<enter>'

describe('input', () => {
  test('starts with the requested cluster and shows each line with its result', async () => {
    const host = await typing('cluster two-phase-commit')
    expect(host.text).toContain('> cluster two-phase-commit')
    expect(host.text).toContain(' two-phase-commit')
    await host.type('request client tm begin<enter>deliver begin<enter>')
    expect(host.text).toContain('step 2 · 1 ms')
    await host.type('crsh tm<enter>')
    expect(host.text).toMatch(/> crsh tm\n.*"crsh tm".*\n +crash tm /)
    await host.type('<up><up>')
    expect(host.text).toContain(' › deliver begin')
  })

  test('an erasure acts on the line of the cursor, and can be inserted again or undone', async () => {
    const host = await typing()
    await host.type('g({<enter>one two<ctrl-u>')
    expect(host.text).toMatch(/ › g\(\{\n ·\s*\n/)
    await host.type('<ctrl-y><ctrl-w>')
    expect(host.text).toMatch(/ · +one\s*\n/)
    await host.type('<undo>')
    expect(host.text).toMatch(/ · +one two/)
  })

  test("the history goes on from a search's result", async () => {
    const host = await typing('cluster two-phase-commit')
    await host.type('crash tm<enter>crash rm1<enter>step<enter>heal<enter><ctrl-r>rm1<enter>')
    expect(host.text).toContain(' › crash rm1')
    await host.type('<down>')
    expect(host.text).toContain(' › step')
  })

  test("xterm's code for Shift-Enter is read as kitty's", () => {
    expect(withKnownKeyCodes('a\u001b[27;2;13~')).toBe('a\u001b[13;2u')
  })

  test('scrolls by pages, and a new line jumps back to the end', async () => {
    const host = await typing('cluster two-phase-commit')
    await host.type('help all<enter>')
    expect(host.text).not.toContain(GREETING)
    await host.type('<pgup>'.repeat(20))
    expect(host.text).toContain(GREETING)
    expect(host.text).toContain('more lines below: PgDn')
    await host.type('step<enter>')
    expect(host.text).toContain('> step')
  })

  test('paging back to the end restores the cluster, which stays when the terminal grows', async () => {
    const host = await typing('cluster two-phase-commit')
    await host.type('help all<enter>crash tm<enter><pgup>')
    expect(host.text).not.toContain('╌╌╌')
    await host.type('<pgdn>')
    expect(host.text).toContain('╌╌╌')
    await host.resize(140, 45)
    expect(host.text).toContain('╌╌╌')
  })

  test('check quick counts the properties that hold', async () => {
    const host = await typing('cluster raft-log')
    await host.type('check quick<enter>')
    expect(host.text).toMatch(/> check quick\n +✓ ElectionSafety, .* 3 more/)
  })

  test('an error in pasted lines stops the remaining ones', async () => {
    const host = await typing()
    await host.paste('cluster two-phase-commit\nheal-all\ncrash tm\ndeli')
    expect(host.text).toMatch(/> heal-all\n.*"heal-all".*\n +heal /)
    expect(host.text).toContain('one line after it did not run')
    expect(host.text).toContain(' › deli')
    expect(host.text).toContain('step 0')
  })

  test('lines inside unclosed brackets are submitted together, whether pasted or typed', async () => {
    const course = fakeCourse()
    const asked: string[] = []
    const kernel = course.kernel(LESSON)
    const listening: KernelClient = {
      ...kernel,
      ask: (ask, { done }) => {
        if (ask.kind === 'line') asked.push(ask.line)
        done({ kind: 'done', result: null, challenge: null })
      },
    }
    const host = await typing(null, listening)
    await host.paste('const f = (x) => {\n  return "("\n}\ncrash tm\n')
    await host.type('g({<enter>')
    expect(host.text).toContain(' › g({\n ·')
    await host.type('})<enter>')
    expect(asked).toEqual(['const f = (x) => {\n  return "("\n}', 'crash tm', 'g({\n})'])
  })
})

describe('offers', () => {
  test('one row lists them, and Down and Enter run the first', async () => {
    const host = await typing('cluster raft-kv')
    const [, first] = /Try ↓ {2}(write .+?) · /.exec(host.text)!
    await host.type('<down>')
    expect(host.text).toContain(` › ${first}`)
    await host.type('<enter>')
    expect(host.text).toMatch(new RegExp(`> ${first}\\n.*✓ write ok.*Try ↓`, 's'))
  })

  test("typing a verb replaces them with the verb's arguments", async () => {
    const host = await typing('cluster raft-kv')
    await host.type('write ')
    expect(host.text).toMatch(/› write *\n +write KEY VALUE \[at n1\]/)
    expect(host.text).not.toContain('Try ↓')
  })
})

describe('output', () => {
  test('the offers follow the cluster, which stays on top', async () => {
    const host = await typing()
    await host.type('<down><enter>'.repeat(2))
    expect(host.text).toMatch(/★ n1 leader, term 1 .*\[1 x=1\].*> write x 1.*Try ↓ +write x 2/s)
    await host.type(`${'<down>'.repeat(4)}<enter>`)
    expect(host.text).toMatch(/n1 +down.*Try ↓.*restart n1/s)
    await host.type('<down><up><up>')
    expect(host.text).toContain(' › crash n1')
  })

  test("help and errors use the protocol's own messages and fields", async () => {
    const host = await typing('cluster leases')
    await host.type('request bob server put B<enter>')
    expect(host.text).toMatch(/put B\n +\^\n.*Try ↓ +request bob server put value=B · put A /s)
    await host.type('request bob server put value=B<enter>help drop<enter>')
    expect(host.text).toContain('For example: drop put server')
    await host.type('help<enter>')
    expect(host.text).toMatch(/> help\n +Requests +put VALUE.*help all/s)
    expect(host.text).not.toContain('more lines below')
  })

  test('a long help is shown from its start', async () => {
    const host = await typing('help all')
    expect(host.text).toMatch(/> help all\n +command +does\n +cluster/)
    expect(host.text).toContain('more lines below: PgDn')
  })

  test('a long timeline folds heartbeats, but no reply, and keeps its lane names', async () => {
    const host = await typing('cluster raft-kv')
    const read = 'request ann leader read key=x\nrun 1s\n'
    await host.paste(`run 1s\n${read}${read}show timeline\n`)
    expect(host.lines[2]).toMatch(/^ +ann +n1 +n2 +n3$/)
    await host.resize(80, 100)
    expect(host.text).toContain('leader of term 1')
    expect(host.text).toMatch(/… \d+ repeated steps \(heartbeat\) until 29\d\d/)
    expect(host.text.match(/ms +│◀.*error: there is no x/g)).toHaveLength(2)
  })

  test('long JSON wraps between its values', async () => {
    const keys = Array.from({ length: 12 }, (_, i) => `someLongField${i}`)
    const view = {
      ...linesView(JSON.stringify(Object.fromEntries(keys.map((key) => [key, 'a,b'])))),
      values: [0],
    }
    const host = await typing('nodes.n1', {
      ...fakeCourse().kernel(LESSON),
      ask: (_, { done }) =>
        done({ kind: 'done', result: { view, note: null, verdicts: [] }, challenge: null }),
    })
    await host.resize(80, 30)
    for (const key of keys) expect(host.text).toContain(`${key}: `)
    expect(host.text.match(/"a,b"/g)).toHaveLength(12)
  })
})

describe('the habits of IPython', () => {
  test('Up filters by the typed prefix, and Ctrl-R searches anywhere in a line', async () => {
    const host = await typing('cluster two-phase-commit')
    await host.type('crash tm<enter>step<enter>cl<up>')
    expect(host.text).toContain(' › cluster two-phase-commit')
    await host.type('<ctrl-u><ctrl-r>sh t<enter>')
    expect(host.text).toContain(' › crash tm')
    await host.type('<ctrl-u>history<enter>')
    expect(host.text).toMatch(/press\s+Ctrl-R/)
  })

  test('a command wins completion, and a second Tab lists what the hints have no room for', async () => {
    const host = await typing()
    await host.type('par<tab>')
    expect(host.text).toContain(' › partition')
    await host.type('<ctrl-u>cluster raft-log <tab><tab>=no-op<enter>')
    expect(host.text).toContain(' › cluster raft-log rule.firstEntry=no-op')
  })

  test('run and explore have defaults', async () => {
    const host = await typing()
    await host.type(`${BEGUN}explore drops=1<enter>`)
    expect(host.text).toContain('AC1  violated')
    await host.type('run<enter>')
    expect(host.lines[0]).toContain('500 ms')
  })

  test('each node has a line, and strings stay as they are', () => {
    const text = '{"n1":{"a":"x,}","b":1},"n2":{}}'
    const view = withIndentedValues({ ...linesView(text, text), values: [0] }, 26)
    expect(viewText(view)).toBe(`{\n  n1: {a: "x,}", b: 1},\n  n2: {},\n}\n${text}`)
  })
})

describe('exiting', () => {
  test('Esc leaves at once, and Ctrl-C first clears the line and then asks again', async () => {
    const host = await typing()
    await host.type('<esc>')
    expect(host.stack.exitCode).toBe(0)
    const other = await typing()
    await other.type('abc<ctrl-c><ctrl-c>x<ctrl-c><ctrl-c>')
    expect(other.text).toContain('Press Ctrl-C again')
    expect(other.stack.exitCode).toBeNull()
    await other.type('<ctrl-c>')
    expect(other.stack.exitCode).toBe(130)
  })

  test('Ctrl-D on an empty line and the exit command both exit', async () => {
    const host = await typing()
    await host.type('ab<ctrl-d>')
    expect(host.stack.exitCode !== null).toBe(false)
    await host.type('<ctrl-u><ctrl-d>')
    expect(host.stack.exitCode !== null).toBe(true)
    const other = await typing()
    await other.type('exit<enter>')
    expect(other.stack.exitCode !== null).toBe(true)
  })

  test('Esc and Ctrl-C stop a running line instead of exiting', async () => {
    const course = fakeCourse()
    let stopped = 0
    const kernel: KernelClient = {
      ...course.kernel(LESSON),
      ask: (_, { seen }) => seen?.({ kind: 'explore', worlds: 1_234_567, depth: 9 }, 1_000),
      stop: () => {
        stopped++
        return true
      },
    }
    const host = await typing('explore AC1', kernel)
    expect(host.text).toContain('exploring  1,234,567 states · depth 9')
    await host.type('<esc>')
    await host.type('<ctrl-c>')
    expect([stopped, host.stack.exitCode !== null]).toEqual([2, false])
  })
})

test('Ctrl-T opens the latest counterexample, or else the current run', async () => {
  const host = await typing()
  await host.type('<ctrl-t>')
  expect(host.text).toContain('There is no cluster yet')
  await host.type(`${BEGUN}explore AC1 drops=1<enter><ctrl-t>`)
  expect(host.text).toContain('the counterexample for AC1')
  await host.type('<esc>step<enter><ctrl-t>')
  expect(host.text).toContain('step 2 of 2')
})

test('? opens the menu on an empty line, and is inserted as text otherwise', async () => {
  const host = await typing()
  await host.type('?')
  expect(host.text).toContain('Keys for editing the line…')
  await host.type('<esc>1 ?')
  expect(host.text).toContain(' › 1 ?')
})
