/** Takes notebooks through the real program: a killed prompt, printing, exporting and archives. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { KEYS, PROGRAM, Terminal } from './terminal.ts'

const SLOW = { timeout: 120_000 }

function newHome() {
  const home = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
  const workspace = join(home, 'workspace')
  const env = { ...process.env, HOME: home, SPLITBRAIN_WORKSPACE: workspace }
  return {
    home,
    shelf: join(workspace, 'notebooks'),
    run: (words: string, input = '') =>
      spawnSync(process.execPath, [PROGRAM, ...words.split(' ')], {
        cwd: home,
        env,
        input,
        encoding: 'utf8',
      }),
    open(...words: string[]): Terminal {
      const terminal = new Terminal({ columns: 80, rows: 24, words, workspace })
      onTestFinished(() => terminal.close())
      return terminal
    },
  }
}

test(
  'a killed prompt reopens as a notebook, which survives being killed too, and travels in an archive',
  SLOW,
  async () => {
    const { home, shelf, run, open } = newHome()
    const prompt = open('repl', 'two-phase-commit')
    await prompt.sees('two-phase-commit: tm')
    prompt.type('crash tm\r# It is down (for now\r6 * 7\r')
    await prompt.sees(/^ +42$/m)
    prompt.signal('SIGKILL')
    await prompt.ended()

    const [name] = readdirSync(shelf)
    const notebook = open('notebook', name)
    await notebook.sees(/crash tm.*It is down.*2 cells have no current result/s)
    notebook.type('a')
    await notebook.sees('Every cell has run.')
    notebook.type('#Finished')
    await notebook.sees('Finished')
    notebook.type(KEYS.esc)
    await notebook.sees('? more')
    notebook.type('e and unfinished')
    await notebook.sees('and unfinished')
    notebook.signal('SIGKILL')
    await notebook.ended()

    expect(run('progress export work.zip').stderr).not.toContain('.outputs')
    expect(run('progress import work.zip --workspace other').status).toBe(0)
    expect(readdirSync(join(home, 'other/notebooks'))).toEqual([name])
    expect(readFileSync(join(home, 'other/notebooks', name), 'utf8')).toMatch(
      /Finished\n.*crash tm.*```ts id=cell-\w+\n6 \* 7/s,
    )
  },
)

test(
  'a file prints and exports with its figures, in confinement, and a pipe leaves nothing behind',
  SLOW,
  () => {
    const { home, run } = newHome()
    const good = '```scenario\ncluster two-phase-commit\nrequest client tm begin\nrun\n```\n'
    writeFileSync(join(home, 'good.md'), good)
    writeFileSync(
      join(home, 'bad.md'),
      `${good}\`\`\`ts id=a\nprocess.pid\n\`\`\`\n\`\`\`scenario\nservers redis r\n\`\`\`\n`,
    )
    const picture = expect.stringContaining('─prepare')
    expect(run('export good.md --to md')).toMatchObject({ status: 0, stdout: picture, stderr: '' })
    expect(run('notebook bad.md --plain')).toMatchObject({
      status: 2,
      stdout: picture,
      stderr: "bad.md: Figure 2 and Figure 3 couldn't run.\n",
    })
    expect(run('export good.md -o good.md').status).toBe(2)
    expect(readFileSync(join(home, 'good.md'), 'utf8')).toBe(good)
    expect(run('repl zab', 'save mine\n')).toMatchObject({ status: 0, stderr: '' })
    expect(readdirSync(home)).not.toContain('workspace')
  },
)

test('a line that fails declares nothing, so the session runs again from the top', SLOW, async () => {
  const { shelf, run, open } = newHome()
  const prompt = open('repl', 'two-phase-commit')
  await prompt.sees('two-phase-commit: tm')
  prompt.type('const kept = 6\rconst kept = 0, lost = missing\r')
  await prompt.sees('missing is not defined')
  prompt.type('[lost]\r')
  await prompt.sees('lost is not defined')
  prompt.type('kept * 7\r')
  await prompt.sees(/^ +42$/m)
  expect(run(`notebook ${readdirSync(shelf)[0]} --plain`)).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/ 42$/m),
  })
})

test('a session of verbs and short forms is saved as typed, and replays to its state', SLOW, async () => {
  const { shelf, run, open } = newHome()
  const prompt = open('repl', 'raft-kv')
  await prompt.sees('raft-kv: n1')
  prompt.type('write x 1\rwrite x 2\rundo\rhistory\rcrash leader\rread x\rbreak 1\rwrite y 3\r')
  prompt.type("['at', now, nodes.n2.log.length, Object.values(nodes).includes(null)].join('/')\r")
  const STATE = /at\/[\d.]+\/\d+\/true/
  await prompt.sees(STATE)
  const [state] = STATE.exec(prompt.text())!

  const [name] = readdirSync(shelf)
  const saved = readFileSync(join(shelf, name), 'utf8')
  expect(saved).toMatch(/^write x 1$.*^crash leader$.*^break forceVote=never$/ms)
  expect(run(`notebook ${name} --plain`)).toMatchObject({ status: 0, stdout: expect.stringContaining(state) })
})

test(
  'a note is typed at the end of its page, and a half-typed line survives being killed',
  SLOW,
  async () => {
    const { shelf, run, open } = newHome()
    const notebook = open('notebook', 'mine')
    await notebook.sees('select cells')
    notebook.type('cluster raft-kv\rwrite x 1\rconst six = 6\rsix.foo.bar\r')
    await notebook.sees(/six\.foo\.bar +↑ to correct it\n.*\^ Cannot read/)
    notebook.type('sixx\r')
    await notebook.sees('sixx is not defined')
    notebook.type('six * 7\rn1.log.length\r')
    await notebook.sees(/│ six \* 7\n│ +42\n\n│ nodes\.n1\.log\.length\n│ +2$/m)
    notebook.type(`nodes\r`)
    await notebook.sees('more lines: →')
    notebook.type(KEYS.esc)
    await notebook.sees('q quit')
    notebook.type(KEYS.right)
    await notebook.sees('The whole value')
    notebook.type(KEYS.esc)
    await notebook.sees('q quit')
    notebook.type(':read x at')
    // The temporary file beside a draft has the text too, before the draft is stored.
    const readDrafts = () =>
      readdirSync(join(shelf, '.drafts'))
        .filter((name) => name.endsWith('.json'))
        .map((name) => readFileSync(join(shelf, '.drafts', name), 'utf8'))
    await vi.waitFor(() => expect(readDrafts().join()).toContain('read x at'), 60_000)
    notebook.signal('SIGKILL')
    await notebook.ended()

    const again = open('notebook', 'mine')
    await again.sees('┃ › read x at')
    again.type(' n1\r')
    await again.sees('✓ returns')
    again.type(KEYS.esc)
    await again.sees('q quit')
    again.type(KEYS.esc)
    await again.sees('Press q to quit')
    expect(readFileSync(join(shelf, 'mine.md'), 'utf8')).not.toContain('foo')
    expect(run('notebook mine --plain')).toMatchObject({ status: 0, stdout: expect.stringMatching(/ 42$/m) })
  },
)

const fence = (info: string, text: string): string => `\`\`\`${info}\n${text}\n\`\`\`\n\n`
const SVG = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"></svg>'

test(
  'printing and exporting name what they leave out, and only a cell that cannot run fails them',
  SLOW,
  () => {
    const { home, run } = newHome()
    const write = (name: string, text: string | Buffer) => writeFileSync(join(home, name), text)
    const printed = `console.log('[n1] votes=a,b => leader [ok]')\nJSON.stringify({ term: 1, log: [1, 2] })`
    write('here.svg', SVG)
    write(
      'fine.md',
      `${fence('ts id=a', printed)}${fence('TypeScript id=a', '[1,2]')}${fence('ts', '3')}![a](here.svg) ![b](gone.png)`,
    )
    for (const words of ['notebook fine.md --plain', 'export fine.md --to md', 'export fine.md']) {
      const { status, stdout, stderr } = run(words)
      expect(status).toBe(0)
      expect(stdout.replaceAll('&quot;', '"').replaceAll('&gt;', '>')).toMatch(
        /votes=a,b => leader \[ok\]\s+(?:│ +)?\{"term":1,"log":\[1,2\]\}.*\[1, ?2\]/s,
      )
      expect(stderr).toContain('line 10 has no id')
      if (words.startsWith('export'))
        expect([stdout, stderr]).toEqual([
          expect.stringContaining(btoa(SVG)),
          expect.stringMatching(/^The image gone.png is left out/),
        ])
    }
    write('malformed.md', `${fence('challenge property=AC1 steps=1', 'Go\n----\ncluster zab')}The rest`)
    expect(run('notebook malformed.md --plain')).toMatchObject({
      status: 2,
      stdout: expect.stringMatching(/Line 1: a challenge needs a solution.*The rest/s),
    })
    write('gbk.md', Buffer.from('# Notes\n\n\xc1\xbd\xbd\xd7\xb6\xce\xcc\xe1\xbd\xbb\n', 'latin1'))
    expect(run('export gbk.md')).toMatchObject({
      status: 3,
      stdout: '',
      stderr: expect.stringMatching(/gbk.md:3: .*GBK/),
    })
  },
)

test('a pipe is split into statements, repeats a run with a setting, and loads a stored run', SLOW, () => {
  const { home, shelf, run } = newHome()
  const piped = (text: string) => run('repl raft-election', text)
  expect(
    piped('const up = ["a", "b"]\n  .map((s) => s.toUpperCase())\n  .join("+")\nup + `\n!`\n_.length\n')
      .stdout,
  ).toMatch(/^A\+B\n!\n5\n$/m)
  expect(piped('run 1s\npreVote=true\nnow\nlet seed = 1\nseed=2\nsettings preVote\n').stdout).toMatch(
    /RequestVote.*From step 1 on.*PreVote.*^1000\n2\n.*^preVote=true/ms,
  )
  expect(piped('crsh n1\n').stderr).toMatch(/^> crsh n1\n.*\n {2}crash n1 /)

  const token = /sb1\.\S+/.exec(piped('run 700ms\ntoken\n').stdout.replaceAll('\n', ''))![0]
  mkdirSync(join(shelf, '../stories'), { recursive: true })
  expect(run(`trace export ${token} -o workspace/stories/mine.story`).status).toBe(0)
  expect(piped('load mine\nnow\n')).toMatchObject({ status: 0, stdout: expect.stringMatching(/^700$/m) })
  writeFileSync(join(home, 'load.md'), fence('scenario', 'load mine') + fence('ts id=a', 'now + 1'))
  expect(run('notebook load.md --plain')).toMatchObject({ status: 0, stdout: expect.stringContaining('701') })
})

test("the list says where another course's notebooks are", SLOW, () => {
  const { shelf, run } = newHome()
  const other = join(shelf, '../courses/mine/notebooks')
  mkdirSync(other, { recursive: true })
  writeFileSync(join(other, 'a.md'), '# A\n')
  expect(run('notebook').stderr).toContain('courses/mine/notebooks')
})

test(
  "an experiment runs a course's protocol, and → opens its highest run below the cells that use it",
  SLOW,
  async () => {
    const { home, run, open } = newHome()
    const sweep =
      "const rows = sweep({ seed: 3 }, ({ seed }) => ({ ms: trial('cluster votes; run ' + seed + 's').now }))"
    const [path, chart] = [join(home, 'lab.md'), "plot(rows, { y: 'ms' })"]
    const cells = [
      fence('ts id=a', `${sweep}\n${chart}`),
      fence('ts id=b', 'rows.length * 14'),
      fence('scenario', 'cluster zab'),
    ]
    writeFileSync(path, cells.join(''))
    const course = join(import.meta.dirname, '../compatible/eighth/course')
    expect(run(`--course ${course} notebook lab.md --plain`)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/\(3 rows each\).*2,000/s),
    })

    writeFileSync(path, cells.join('').replace('votes', 'raft-election'))
    const notebook = open('notebook', path)
    await notebook.sees('not run yet')
    notebook.type('a')
    await notebook.sees('Every cell has run')
    notebook.type('\t')
    await notebook.sees('open one of its runs')
    notebook.type(KEYS.right)
    await notebook.sees('The run becomes a figure')
    notebook.type('\r')
    await notebook.sees(/Figure 3 +ms=3000 seed=3.*heartbeat/s)
    expect(notebook.text()).not.toContain('no current result')
    expect(readFileSync(path, 'utf8')).toMatch(/\* 14.*cluster raft-election\nrun 3s.*cluster zab/s)
  },
)

test("a cell's menu saves its figure and its data, and asks before it replaces them", SLOW, async () => {
  const { home, open } = newHome()
  writeFileSync(
    join(home, 'lab.md'),
    fence('ts id=times', "plot([{ ms: 1 }, { ms: null }], { as: 'cdf', x: 'ms' })"),
  )
  const notebook = open('notebook', join(home, 'lab.md'))
  await notebook.sees('no current result')
  notebook.type('a')
  await notebook.sees('Every cell has run.')
  notebook.type('\t?/save the data\r')
  await notebook.sees('times.csv')
  expect(readFileSync(join(home, 'lab/times.csv'), 'utf8')).toBe('ms\r\n1\r\n""\r\n')
  notebook.type('?/save the figure\r')
  await notebook.sees('times.svg')
  expect(readFileSync(join(home, 'lab/times.svg'), 'utf8')).toContain('>1/2<')
  notebook.type('?/save the figure\r')
  await notebook.sees('Replace')
})

test('selecting a long cell shows its whole chart rather than its code', SLOW, async () => {
  const { home, open } = newHome()
  const rows = "[0, 1, 2, 3, 4, 5, 6, 7].map((ms) => ({ ms, kind: 'k' + (ms % 4) }))"
  const code = `${'// padding\n'.repeat(30)}plot(${rows}, { as: 'cdf', x: 'ms', by: 'kind' })`
  writeFileSync(join(home, 'lab.md'), fence('ts id=long', code))
  const notebook = open('notebook', join(home, 'lab.md'))
  await notebook.sees('not run yet')
  notebook.type('a')
  await notebook.sees('Every cell has run.')
  notebook.type('\t')
  await notebook.sees(/cumulative.*D k3/s)
})

test("a notice doesn't hide the progress of a sweep", SLOW, async () => {
  const { home, open } = newHome()
  const sweep =
    "sweep({ seed: 9000 }, ({ seed }) => ({ n: trial('cluster zab seed=' + seed + '; run 5s').steps }))"
  writeFileSync(join(home, 'lab.md'), fence('ts id=slow', sweep))
  const notebook = open('notebook', join(home, 'lab.md'))
  await notebook.sees('no current result')
  notebook.type('a')
  await notebook.sees('/9,000')
  notebook.type('x')
  await notebook.sees(/Del deletes it.*\/9,000/s)
})

test('the prompt says how to open the highest run of a plot', SLOW, async () => {
  const prompt = newHome().open('repl', 'zab')
  await prompt.sees('zab:')
  prompt.type(
    "const rows = sweep({ seed: 3 }, ({ seed }) => ({ y: trial('cluster zab; run ' + seed + 's').now }))\r",
  )
  prompt.type("plot(rows, { y: 'y' })\r")
  await prompt.sees('open(rows, 2) opens the run with the highest value.')
})

test('a published cell that asks for the timeline shows it outside any fold', SLOW, () => {
  const { home, run } = newHome()
  const isFolded = (last: string): boolean => {
    writeFileSync(join(home, 'a.md'), fence('scenario id=a', `cluster raft-election\nrun 1s\n${last}`))
    return /<summary>Timeline/.test(run('export a.md').stdout)
  }
  expect([isFolded('run 1s'), isFolded('show timeline')]).toEqual([true, false])
})
