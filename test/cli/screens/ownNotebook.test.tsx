/** Tests notebooks and recorded prompts on the screen, with real files. */
// @module-tag full

import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { NotebookStorage } from '../../../cli/course/notebookStorage.ts'
import { CourseMap } from '../../../cli/screens/CourseMap.tsx'
import { showNotebook } from '../../../cli/screens/notebook/Notebooks.tsx'
import { placesOf } from '../../../cli/screens/places.ts'
import { Drafts } from '../../../src/learner/workspace/notebooks/drafts.ts'
import { changeMarkdown } from '../../../src/learner/workspace/notebooks/markdownFile.ts'
import { listNotebooks } from '../../../src/learner/workspace/notebooks/shelf.ts'
import { NO_PROGRESS } from '../../../src/learner/workspace/progress.ts'
import { ResultsFile } from '../../../src/learner/workspace/resultsFile.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { parseNotebook } from '../../../src/lessons/notebook/parseNotebook.ts'
import { figureBlocks } from '../../../src/lessons/notebook/promptCells.ts'
import { withScratch } from '../../../src/lessons/run/savedResults.ts'
import { fakeCourse, LESSON } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

const disk = vi.hoisted(() => ({ isFull: false }))

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>()
  const writeFileSync: typeof fs.writeFileSync = (file, text, options) => {
    if (!disk.isFull || String(file).endsWith('.lock')) return fs.writeFileSync(file, text, options)
    fs.writeFileSync(file, String(text).slice(0, 3), options)
    throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' })
  }
  return { ...fs, writeFileSync, fsyncSync: () => {} }
})

const scratch = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterAll(() => rmSync(scratch, { recursive: true }))

let storage: NotebookStorage
let path: string
beforeEach(() => {
  disk.isFull = false
  vi.unstubAllEnvs()
  storage = new NotebookStorage({ workspace: mkdtempSync(join(scratch, 'w')) })
  mkdirSync(join(storage.workspace, 'notebooks'))
  path = join(storage.workspace, 'notebooks/why.md')
})

const cell = (id: string, text: string): string => `\n\`\`\`scenario id=${id}\n${text}\n\`\`\`\n`
const SOURCE = `# Why\n\nA question.\n${cell('first', 'cluster two-phase-commit')}${cell('second', 'crash tm')}`
const stored = (): string => readFileSync(path, 'utf8')

function onMap(course = fakeCourse()): Promise<Mounted> {
  return Mounted.open(
    <CourseMap course={course} start={null} />,
    { columns: 80, rows: 70 },
    placesOf(course),
    storage,
  )
}

async function opened(source: string | Buffer | null, course = fakeCourse()): Promise<Mounted> {
  if (source !== null) writeFileSync(path, source)
  const screen = await onMap(course)
  showNotebook(screen.stack, course, storage, path)
  await screen.sees('Notebooks ›')
  return screen
}

async function atPrompt(lines: string): Promise<Mounted> {
  const screen = await onMap()
  await screen.type(':')
  await screen.sees('no cluster')
  await screen.paste(lines)
  return screen
}

test('a notebook is created, written, renamed, found and published from the map, and completes nothing', async () => {
  const course = fakeCourse()
  const screen = await onMap(course)
  await screen.type('n')
  await screen.sees('New notebook')
  await screen.type('<enter>Why<enter>#A question.<enter>')
  await screen.paste('cluster two-phase-commit\nhelp all\ncheck AC1\ncrash rm1\ncrsh\n')
  await screen.type('<esc>orest<tab><tab><ctrl-r> x<undo><undo><esc><home><enter> not<enter>')
  expect(stored().replace(/cell-\w+/g, 'new')).toBe(
    `# Why not\n\nA question.\n${cell('new', 'cluster two-phase-commit')}${cell('new', 'check AC1')}${cell('new', 'crash rm1')}${cell('new', 'restart rm1')}`,
  )
  expect(screen.text).not.toMatch(/cell-|minutes|done yet|not run/)
  await screen.type('<esc>question<enter>?/web page<enter>y')
  await screen.sees('any browser')
  expect(readFileSync(path.replace('.md', '-not.html'), 'utf8')).toMatch(/A question.*Figure 4.*<svg/s)
  expect({ ...course.progress, last: null }).toEqual(NO_PROGRESS)
})

test('the menu publishes a live page, after saying that it includes the source', async () => {
  const screen = await opened(SOURCE)
  await screen.type('?/publish live<enter>')
  expect(screen.text).toContain('will include the whole source')
  await screen.type('y')
  await screen.sees('any browser')
  expect(readFileSync(path.replace('.md', '.html'), 'utf8')).toContain(btoa(SOURCE))
})

test('a notebook that is saved while its switches are being recorded is not published', async () => {
  const source = `# Why\n${cell('a', '# Controls: preVote=false|true\ncluster raft-election preVote=false')}`
  const course = fakeCourse()
  const screen = await opened(source, course)
  const { spareKernel } = course
  course.spareKernel = (...args) => {
    writeFileSync(path, `${source}\nA late remark.\n`)
    return spareKernel(...args)
  }
  await screen.type('?/publish live<enter>y')
  await screen.sees('Not published')
  expect(existsSync(path.replace('.md', '.html'))).toBe(false)
})

test('emptying a cell removes it', async () => {
  const screen = await opened(SOURCE)
  await screen.type('<tab>e<ctrl-u><esc>')
  expect(stored()).toBe(SOURCE.replace('\nA question.\n', ''))
})

test('a save reruns the cells below it, but a search waits', async () => {
  const source = SOURCE + cell('search', 'explore AC1')
  const screen = await opened(source)
  await screen.type('a')
  writeFileSync(path, source.replace('two-phase-commit', 'two-phase-commit tm rm1 rm7'))
  await screen.sees(/rm1 rm7\n.*rm1 rm7.*Figure 3 +out of date/s)
})

test("opening, reloading and annotating a stranger's file run nothing, and its lab never starts", async () => {
  const course = fakeCourse()
  const ask = vi.fn()
  const { spareKernel } = course
  course.spareKernel = (...args) => ({ ...spareKernel(...args), ask })
  const extras =
    '```lab id=real\nservers redis r\n```\n\n```predict\nWell?\n- [x] a :: b\n- [ ] c :: d\n```\n'
  const source = `${extras}${SOURCE}\n\`\`\`ts id=code\nnow\n\`\`\`\n`
  const screen = await opened(source, course)
  writeFileSync(path, source.replace('crash tm', 'crash rm2'))
  await screen.sees('crash rm2')
  await screen.type('#Hm.<esc><tab>r')
  expect(screen.lines.at(-2)).toContain('never starts real servers')
  screen.close()
  await opened(null, course)
  expect(ask).not.toHaveBeenCalled()
})

describe('no text is lost', () => {
  test("to an edit, which keeps the file's mark, line endings and permissions", async () => {
    const source = `\ufeff${SOURCE.replaceAll('\n', '\r\n')}`
    const screen = await opened(source)
    chmodSync(path, 0o600)
    await screen.type('a<tab>e!<esc>')
    expect(stored()).toBe(source.replace('question.', 'question.!'))
    expect(statSync(path).mode & 0o777).toBe(0o600)
  })

  test('to an outside edit of the open cell, with a new cell above it', async () => {
    const screen = await opened(SOURCE)
    await screen.type('<tab><tab>e seed=1')
    writeFileSync(
      path,
      SOURCE.replace('commit', 'commit seed=2').replace(
        'question.\n',
        `question.\n${cell('raft', 'cluster raft-log')}`,
      ),
    )
    await screen.type('<esc>')
    expect(screen.text).toMatch(/raft-log.*seed=2.*seed=1.*changed in the file/s)
    expect(stored()).toMatch(/raft-log.*seed=2.*seed=1.*crash tm/s)
  })

  test('to a save that lands during the write', () => {
    writeFileSync(path, 'old')
    changeMarkdown(path, (source) => {
      if (source === 'old') writeFileSync(path, 'theirs')
      return { source: `${source} mine` }
    })
    expect(stored()).toBe('theirs mine')
  })

  test("to a file that has a lock's name, or to a dangling link in the lock's place", () => {
    writeFileSync(path, 'old')
    writeFileSync(`${path}.lock`, 'mine')
    symlinkSync('nowhere', join(dirname(path), '.splitbrain.lock'))
    changeMarkdown(path, () => ({ source: 'new' }))
    expect([stored(), readFileSync(`${path}.lock`, 'utf8')]).toEqual(['new', 'mine'])
  })

  test('to a process that dies with its editor open', async () => {
    const screen = await opened(SOURCE)
    const drafts = join(dirname(path), '.drafts')
    await screen.type('<tab>e Mine')
    await vi.waitFor(
      () => expect(readFileSync(join(drafts, readdirSync(drafts)[0]), 'utf8')).toContain('Mine'),
      30_000,
    )
    const again = await opened(null)
    expect(again.text).toMatch(/editing.*A question. Mine.*isn't saved yet/s)
    await again.type('<esc>')
    expect([stored(), readdirSync(drafts)]).toEqual([SOURCE.replace('question.', 'question. Mine'), []])
  })

  test('nor repeated, if the process dies just after a save', async () => {
    const drafts = new Drafts(dirname(dirname(path)), path)
    drafts.store({ piece: '#intro', kind: 'text', original: null, text: 'Mine' })
    expect((await opened('# Notes\n\nMine\n')).text).not.toContain('editing')
    expect(drafts.recover()).toBeNull()
  })

  test('to a second instance', async () => {
    const [one, other] = [await opened(SOURCE), await opened(null)]
    await one.type('<tab>e One')
    await other.type('<tab>e Other<esc>')
    await one.type('<esc>')
    await other.sees(/question\. Other.*question\. One/s)
  })

  test('to a full disk, where the editor stays open and a prompt catches up', async () => {
    const screen = await opened(SOURCE)
    disk.isFull = true
    await screen.type('#Mine<esc>')
    expect(screen.text).toMatch(/editing.*Mine.*full\s+disk/s)
    expect(stored()).toBe(SOURCE)
    disk.isFull = false
    await screen.type('<esc>:')
    disk.isFull = true
    await screen.paste('cluster zab\n')
    expect(screen.text).toMatch(/> cluster zab.*Not saved/s)
    disk.isFull = false
    await screen.paste('step\n')
    expect(stored()).toMatch(/Mine.*cluster zab\n.*step/s)
  })

  test.each([
    ['is deleted', null],
    ['is not in UTF-8', Buffer.from('# Caf\xe9\n', 'latin1')],
    ['has a merge conflict', Buffer.from(`${SOURCE}<<<<<<< HEAD\na\n=======\nb\n>>>>>>> other\n`)],
  ])('if the file %s: it is left alone, and the text is printed on exit', async (_, bytes) => {
    const screen = await opened(SOURCE)
    await screen.type('#Mine')
    if (bytes === null) rmSync(path)
    else writeFileSync(path, bytes)
    await screen.type('<esc><ctrl-c>')
    expect(existsSync(path) ? readFileSync(path) : null).toEqual(bytes)
    expect(storage.unsaved).toContain('Mine')
  })
})

describe('the prompt at the end of the page', () => {
  const cells = (): string[] =>
    parseNotebook(path, stored())
      .blocks.slice(1)
      .map(({ kind, text }) => `${kind}: ${text}`)

  test('makes a cell of each line that works, with the rows that the prompt prints', async () => {
    const screen = await opened('# Why\n')
    await screen.paste(
      '# A question.\ncluster raft-kv\nwrite x 1\npartition leader\nwrite x 2\nstatus\ncheck\n',
    )
    expect(cells().slice(0, 4)).toEqual([
      'text: A question.',
      'scenario: cluster raft-kv',
      'scenario: write x 1',
      'scenario: partition leader',
    ])
    expect(screen.text).toMatch(
      /│ write x 1\n.*✓ write ok.*split: n1 \| n2 n3.*leader of term 2.*No reply yet.*leader, term 2.*hold so far.*┃ ›/s,
    )
    expect(screen.text).not.toMatch(/Figure|heartbeat|request/)
    await screen.type('<esc><up><up><right>')
    expect(screen.text).toContain('Figure 4')
  })

  test('answers help or a mistake without a cell, and stops a paste there', async () => {
    const screen = await opened(SOURCE)
    await screen.type(':help crash<enter>')
    expect(screen.text).toMatch(/> help crash +not a cell/)
    await screen.paste('explore Nothing\nheal\n')
    expect(screen.text).toMatch(/> explore Nothing +↑ to correct it.*one line after it did not run/s)
    expect(stored()).toBe(SOURCE)
  })

  test('a line that repeats the run says so, and follows an edit above it', async () => {
    const screen = await opened('# Why\n')
    await screen.paste('cluster raft-kv\nwrite x 1\nbreak 1\n')
    expect(screen.text).toMatch(/│ break forceVote=never\n│ +Planted a bug(?!.*of date)/s)
    await screen.type('<esc><up><enter>7<esc>')
    expect(stored()).toMatch(/^write x 17$.*^break forceVote=never$/ms)
  })

  test('takes back the last cell on undo', async () => {
    const screen = await opened(SOURCE)
    await screen.type(':restart tm<enter>undo<enter>x')
    expect([stored(), screen.text]).toEqual([SOURCE, expect.stringContaining('┃ › x')])
  })

  test('keeps its keys while the page is scrolled back, and a half-typed line across visits', async () => {
    const screen = await opened(`# Why\n${'\nText.\n'.repeat(60)}`)
    await screen.type(':<pgup>dod')
    expect(screen.text).toContain('┃ › dod')
    screen.close()
    expect((await opened(null)).text).toContain('┃ › dod')
  })

  test('restores the latest of several half-typed lines, and has the others in its history', async () => {
    const drafts = new Drafts(storage.workspace, `${path}#end`)
    const folder = join(dirname(path), '.drafts')
    // No process has such an id.
    for (const [pid, text, seconds] of [
      [99_999_998, 'older', 1],
      [99_999_999, 'newer', 2],
    ] as const) {
      drafts.store({ piece: '#end', kind: 'scenario', original: null, text })
      const own = readdirSync(folder).find((name) => name.endsWith(`-${process.pid}.json`))
      const left = join(folder, own.replace(`-${process.pid}.`, `-${pid}.`))
      renameSync(join(folder, own), left)
      utimesSync(left, seconds, seconds)
    }
    const screen = await opened(SOURCE)
    expect([screen.text, readdirSync(folder).length]).toEqual([expect.stringContaining('┃ › newer'), 1])
    await screen.type('<ctrl-u><up>')
    expect(screen.text).toContain('┃ › older')
  })

  test('a verb in a cell is saved as typed, and one undo takes back the whole edit', async () => {
    const source = `# Why\n${cell('a', 'cluster   raft-kv # mine')}${cell('b', 'heal')}`
    const screen = await opened(source)
    await screen.type('r<down>r<enter><end><enter>write x')
    expect(screen.text).toContain('write KEY VALUE')
    await screen.type(' 1<ctrl-o>')
    expect(stored()).toBe(source.replace('# mine', '# mine\nwrite x 1'))
    expect(screen.text).toMatch(/✓ write ok.*┃ heal/s)
    await screen.type('z')
    expect(stored()).toBe(source)
  })

  test('a verb follows an edit above it, and the file keeps it as it is', async () => {
    const screen = await opened(`# Why\n${cell('a', 'cluster raft-kv')}${cell('b', 'write x 1')}`)
    await screen.type('a<down><enter><enter>run 1s<enter>crash n1<esc>')
    expect(screen.text).toMatch(/│ write x 1\n.*✓ write ok +from n[23]/s)
    expect(stored()).toContain(cell('b', 'write x 1'))
  })

  test('a cell that runs on after a reply shows that reply, and no stall', async () => {
    const screen = await opened(
      `# Why\n${cell('a', 'cluster raft-kv\nrun\nrequest ann leader write\nrun 1s')}`,
    )
    await screen.type('a')
    expect(screen.text).toMatch(/✓ write ok(?!.*no reply)/is)
  })

  test('the first text of an untitled notebook is its title, and Ctrl-C leaves a line in the history', async () => {
    const screen = await opened('# why\n')
    await screen.type('# A title<enter># A text<enter>half<ctrl-c><up>')
    expect([stored(), screen.text]).toEqual(['# A title\n\nA text\n', expect.stringContaining('› half')])
  })

  test("a cell's text decides its language, and a line that can't be translated stays", async () => {
    const screen = await opened(SOURCE)
    await screen.type('<end><esc><enter><ctrl-u>2+2<esc>')
    expect(stored()).toBe(SOURCE.replace('scenario id=second\ncrash tm', 'ts id=second\n2+2'))
    await screen.type('z')
    expect(stored()).toBe(SOURCE)
    await screen.type('okill tm<enter>why<enter>kill rm1<ctrl-o>')
    expect(cells().at(-1)).toBe('scenario: kill tm\nwhy\nkill rm1')
  })

  test('a result that is out of date says so, and a double d deletes one cell', async () => {
    const screen = await opened(SOURCE + cell('search', 'explore AC1') + cell('last', 'restart tm'))
    await screen.type('a<home><down><down><enter> seed=2<esc>')
    expect(screen.text).toMatch(/out of date/)
    await screen.type('dd')
    expect(cells()).toHaveLength(4)
  })

  test('the menu has about twelve entries', async () => {
    const screen = await opened(SOURCE)
    await screen.type('<down><down>?')
    const rows = screen.lines
      .slice(screen.lines.findIndex((line) => line.includes('This cell')) + 1)
      .filter((line) => line.startsWith('│'))
    expect(rows.length).toBeGreaterThan(5)
    expect(rows.length).toBeLessThan(10)
  })
})

describe('a session at the prompt', () => {
  test('leaves no file without a successful command, or if that is turned off', async () => {
    await (await atPrompt('protocols\nhistory\ntable?\ncurve?\ncrsh\n')).type('<esc>')
    vi.stubEnv('SPLITBRAIN_SESSIONS', 'off')
    await (await atPrompt('cluster zab\n')).type('<esc>')
    expect(listNotebooks(storage.workspace)).toEqual([])
  })

  test.each(['~~~ second attempt ~~~', '<!-- why', '```'])(
    'goes on being saved after the note %s',
    async (note) => {
      await atPrompt(`# ${note}\ncluster zab\n`)
      expect(listNotebooks(storage.workspace)).toMatchObject([
        { figures: 1, text: expect.stringContaining(note) },
      ])
    },
  )

  test('is added to a notebook without its false starts', async () => {
    const screen = await atPrompt(
      'cluster zab\ncluster raft-log\nrun 500ms\ncrash n2\nrun 1s\nback 5\ngoto 40\ncrash n3\n',
    )
    await screen.type('?/notebook<enter>Why<enter>')
    expect(stored().replace(/cell-\w+/, 'new')).toBe(
      `# Why\n${cell('new', 'cluster raft-log\nrun 500ms\ncrash n3')}`,
    )
  })

  test('saves runs for later sessions, whose notebooks contain them, and backs up a replaced one', async () => {
    await (await atPrompt('cluster two-phase-commit\nsave mine\ncrash tm\nsave mine\n')).type('<esc>')
    expect(readdirSync(join(storage.workspace, 'stories'))).toHaveLength(2)
    expect(storage.partingText).toContain('notebook prompt-')
    await atPrompt('load mine\nrestart tm\n')
    expect(
      listNotebooks(storage.workspace)
        .map(({ text }) => text)
        .join(),
    ).toMatch(/replay sb1\S+\nrestart tm/)
  })
})

test('a figure and a counterexample can be added to a notebook, and run there', async () => {
  const screen = await atPrompt(
    'cluster dual-write\nrequest client orders place tx=t1\nexplore AC1 drops=1\n',
  )
  await screen.type('<ctrl-t>?/notebook<enter>Why<enter>')
  await screen.stack.open({ kind: 'lesson', id: LESSON.id })
  await screen.sees(LESSON.title)
  await screen.type('n<enter>?/notebook<enter>Why<enter>')
  const notebook = await opened(null)
  await notebook.type('a')
  expect(notebook.text).toMatch(/Violated.*From Two-phase commit · Figure 9\.1.*Every cell has run/s)
})

test('the list finds a note in a lesson, and opens the lesson there', async () => {
  const course = fakeCourse()
  course.results = ({ id }) => new ResultsFile(storage.workspace, id)
  course.results(LESSON).change((saved) => withScratch(saved, '', '# A zebra', 'scenario').kept)
  const screen = await onMap(course)
  await screen.type('n')
  await screen.sees('1 note')
  await screen.type('zebra<enter>')
  await screen.sees('┃ A zebra')
})

describe("Jupyter's habits", () => {
  test('a deletion takes one note, selects the next, and can be undone and redone like any edit', async () => {
    const screen = await opened(SOURCE)
    await screen.type('#AAA<esc>#BBB<esc>e!<esc>d')
    expect(screen.text).toMatch(/AAA\s+┃ A question.*z brings it back/s)
    await screen.type('z')
    expect(screen.text).toContain('┃ BBB!')
    await screen.type('u<undo>z')
    expect(stored()).toBe(SOURCE)
    await screen.type('<ctrl-y>J')
    expect(screen.text).toMatch(/A question.\s+┃ AAA/s)
    await screen.type('Jzz<alt-up>')
    expect(screen.text).toMatch(/┃ AAA\s+A question.*can't move/s)
  })

  test('a figure that is too tall for the rest of the page still starts on it', async () => {
    const screen = await opened(`# Why\n${cell('tall', 'cluster raft-log\nrun')}`)
    await screen.resize(80, 24)
    await screen.type('a<home>')
    expect(screen.text).toMatch(/┃ Why.*cluster raft-log/s)
  })

  test('undo keeps outside edits', async () => {
    const screen = await opened(SOURCE)
    await screen.type('<tab>e Mine<esc><tab>d')
    writeFileSync(path, stored().replace('Mine', 'Theirs'))
    await screen.type('zz')
    expect(stored()).toMatch(/Theirs\s+A question\.\n.*cluster two-phase-commit.*crash tm/s)
  })

  test.each(['esc', 'ctrl-o', 'shift-enter', 'ctrl-enter', 'alt-enter'])(
    '%s runs a new search, and shows its warnings',
    async (key) => {
      const screen = await opened('# Why\n')
      await screen.type('<esc>b')
      await screen.paste('cluster two-phase-commit seed=1 seed=2\nexplore AC1')
      expect(screen.text).toContain('Esc save and run')
      await screen.type(`<${key}>`)
      await screen.sees(/! .*seed/)
    },
  )

  test('quitting at the prompt keeps the place, and the published page explains log entries', async () => {
    const screen = await opened(SOURCE)
    await screen.type('<end>')
    await screen.paste('cluster raft-reads\nrun\nshow cluster\n')
    screen.close()
    const again = await opened(null)
    await again.sees(/show cluster.*┃ ›/s)
    await again.type('?/web page<enter>y')
    await again.sees('any browser')
    expect(readFileSync(path.replace('.md', '.html'), 'utf8')).toContain('not known to be committed</span>')
  })

  test('quitting in the editor of a new note keeps the place', async () => {
    const screen = await opened(SOURCE)
    await screen.type('<end><esc>#Mine')
    screen.close()
    expect((await opened(null)).text).toContain('┃ Mine')
  })

  test('a session is added to a notebook as it was typed, and its passes say what they leave out', async () => {
    const screen = await atPrompt(
      '# My note\ncluster two-phase-commit\nrequest client tm begin\ncheck AC1 SomeCommit\nexplore\n',
    )
    const cautions = /still open at this step: SomeCommit\s.*not searched.*CommitIsApplied/s
    expect(screen.text).toMatch(cautions)
    await screen.type('?/notebook<enter>Why<enter>')
    expect(stored()).toMatch(/My note.*cluster two-phase-commit\nrequest.*explore/s)
    const notebook = await opened(null)
    await notebook.type('a?/web page<enter>y')
    await notebook.sees('any browser')
    expect(readFileSync(path.replace('.md', '.html'), 'utf8').replaceAll('<', ' <')).toMatch(cautions)
  })

  test.each([
    ['AC1?<enter>', 'AC1 · Agreement: everyone reaches the same decision'],
    ['explore <tab><tab>', 'AC1 · Agreement: everyone reaches the same decision'],
    ['forceVote??<enter>', 'rule.forceVote=never'],
  ])('properties and rules explain themselves after %j', async (keys, shown) => {
    const screen = await atPrompt('cluster two-phase-commit\n')
    await screen.type(keys)
    expect(screen.text).toContain(shown)
  })

  test('sessions get distinct titles, and open with their cells run unless those have changed', async () => {
    for (const _ of [1, 2]) await (await atPrompt('cluster two-phase-commit\n')).type('<esc>')
    const [one, other] = listNotebooks(storage.workspace)
    expect(one.title).not.toBe(other.title)
    path = one.path
    await (await opened(null)).sees('rm2')
    path = other.path
    expect((await opened(other.text.replace('commit', 'commit seed=1'))).text).toContain('not run yet')
  })

  test.each([
    ['help<enter>', 'protocols  settings'],
    ['settings no-op<enter>', 'is now: no-op'],
    ['settings refusalCode<enter>', 'is fixed in this protocol: 0'],
    ['cluster?<enter>', 'Starts a new cluster'],
    ['nodes?<enter>', '.commitIndex'],
    ['_<enter>', '_ is the last value'],
    ['const before = _<enter>', '_ is the last value'],
    ['!ls<enter>', 'another terminal'],
    ['%time<enter>', 'no % magics'],
    ['await 1<enter>', 'leave out await'],
    ['f({<enter>a<enter>}<up>b', ' › f({\n ·   ab\n · }'],
    ['crash <tab><esc>1', '› crash n1'],
    ['nodes.n3.<tab>', '› nodes.n3.\n   '],
    ['show <tab><tab><ctrl-c>x', '› show x'],
    ['show <tab><tab>zz<ctrl-u><end><enter>', '› show flaw'],
    ['heal<enter>', 'there was no partition'],
    ['a<ctrl-r><ctrl-c>b', '› ab'],
  ])('at the prompt, %j shows %j', async (keys, shown) => {
    const screen = await atPrompt('cluster raft-reads\n')
    await screen.type(keys)
    expect(screen.text).toContain(shown)
  })

  test('a cluster that is too tall for the prompt is drawn with less detail', async () => {
    const screen = await atPrompt(
      `cluster raft-reads a b c d e\nrun\n${'request ann leader write\nrun 20ms\n'.repeat(3)}`,
    )
    await screen.resize(80, 24)
    await screen.sees(/leader, term 1.*╌╌╌/s)
  })
})

test('a switch can be added from the menu, and the published page has the code above both of its settings', async () => {
  const screen = await opened(`# Why\n${cell('a', 'cluster raft-election\nrun 300ms')}`)
  await screen.type('<tab>?/switch<enter>preVote<enter>')
  expect(stored()).toContain('# Controls: preVote=false|true\ncluster raft-election preVote=false\n')
  await screen.type('?/web page<enter>y')
  await screen.sees('any browser')
  expect(readFileSync(path.replace('.md', '.html'), 'utf8').replace(/.*<main>/s, '')).toMatch(
    /run 300ms.*preVote: off.*RequestVote.*<details class="fig-all-steps">.*preVote: on.*PreVote/s,
  )
})

test("a copy of a lesson's figure keeps its title and its switch", () => {
  const lesson = parseNotebook(
    'a.md',
    cell(
      'a',
      '# Figure: Away\n# Controls: preVote=false|true "Pre-Vote"\n#: Starts.\ncluster raft-election preVote=false',
    ),
  )
  const copy = (setting) => figureBlocks(lesson, cellsOf(lesson)[0], setting, SESSION_INPUT.commands)[0].text
  expect(copy([])).toBe(
    '# Figure: Away\n# Controls: preVote=false|true "Pre-Vote"\ncluster raft-election preVote=false',
  )
  expect(copy(['true'])).toBe('# Controls: preVote=false|true "Pre-Vote"\ncluster raft-election preVote=true')
})

test('the editor grows with its cell, and a deleted file gets a notice', async () => {
  const screen = await opened(`# Why\n${cell('a', `cluster zab${'\nstep'.repeat(9)}\nheal`)}`)
  await screen.resize(80, 24)
  await screen.type('<tab>e')
  expect(screen.text).toMatch(/cluster zab.*heal/s)
  await screen.type('<esc>')
  rmSync(path)
  await screen.sees('no longer exists')
  screen.close()
  expect(storage.partingText).toBe('')
})
