/**
 * Measures the terminal UI: time to first frame beside a bare Ink program, key latency, bytes written, and
 * the cost of a long lesson.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { setTimeout as pause } from 'node:timers/promises'
import { type IPty, spawn } from '@lydell/node-pty'
import headless from '@xterm/headless'
import { build } from 'esbuild'
import { newSession } from '../../cli/course/kernels/newSession.ts'
import { type PageProps, pieceBlock } from '../../cli/lines/lesson/pageBlocks.ts'
import { piecesOf } from '../../cli/lines/lesson/pieces.ts'
import { type LineCache, Pages, type Place } from '../../cli/lines/pages.ts'
import { LessonModel } from '../../cli/screens/lesson/lessonModel.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { fakeCourse } from '../cli/fakes.ts'
import { besideRelease } from './besideRelease.ts'
import { type Figures, quantile } from './measure.ts'

const STARTS = 6
const KEYS = 120
const WARM_UP = 20
const IDLE_MS = 5_000
const IN_CHINESE = ['--language', 'zh-CN']
const SIZE = { columns: 120, rows: 40 }
/** The sequence that ends a synchronized frame. */
const FRAME_END = '\u001b[?2026l'

const [UP, DOWN, RIGHT, LEFT] = [...'ABCD'].map((letter) => `\u001b[${letter}`) as [
  string,
  string,
  string,
  string,
]
const STEPPING = [LEFT, LEFT, LEFT, RIGHT, RIGHT, RIGHT]

/** The bench runs as `.build/bench.mjs`, beside the program. */
const BUILD = import.meta.dirname
const PROGRAM = join(BUILD, '..', 'cli', 'splitbrain.cjs')

export const terminalRows: { readonly [name: string]: () => Promise<Figures> } = {
  async 'terminal: first frame'() {
    const bare = await bareProgram()
    const times: { [what: string]: number[] } = {
      bare: [],
      welcome: [],
      map: [],
      lesson: [],
      debugger: [],
    }
    const token = traceToken()
    // Interleave the runs, so that background load affects them equally.
    for (let i = 0; i < STARTS; i++) {
      times['bare']!.push(await firstFrame([bare], 'a bare program'))
      times['welcome']!.push(await firstFrame([PROGRAM], ' more', true))
      times['map']!.push(await firstFrame([PROGRAM], ' more'))
      times['lesson']!.push(await firstFrame([PROGRAM, 'learn', '09'], ' more'))
      times['debugger']!.push(await firstFrame([PROGRAM, 'debug', token], ' more'))
    }
    // The first run of each warms the disk and code caches.
    const p50 = (what: string): number => quantile(times[what]!.slice(1), 0.5)
    const ratio = (what: string): number =>
      quantile(
        times[what]!.slice(1).map((ms, i) => ms / times['bare']![i + 1]!),
        0.5,
      )
    return {
      'a bare bundled Ink program, p50 ms': p50('bare'),
      'the course map, p50 ms': p50('map'),
      'the course map, times the bare program [<= 1.2]': ratio('map'),
      'a lesson, times the bare program [<= 1.3]': ratio('lesson'),
      'the welcome screen, times the bare program [<= 1.2]': ratio('welcome'),
      'the debugger, times the bare program': ratio('debugger'),
    }
  },

  async 'terminal: a long notebook'() {
    const [few, many] = [await msPerCell(50), await msPerCell(500)]
    return {
      '50 cells, CPU ms each': few,
      '500 cells, CPU ms each': many,
      'times those of 50 [<= 1.5]': many / few,
    }
  },

  async 'terminal: a key at the end of a notebook'() {
    const [empty, long] = [await typeAtEnd(0), await typeAtEnd(500)]
    return {
      'an empty notebook: key to frame, p50 ms': empty,
      '500 cells: key to frame, p50 ms': long,
      'times the empty one [<= 1.5]': long / empty,
    }
  },

  async 'terminal: a lesson'() {
    const plain = await barePressed()
    const seat = await Seat.open([PROGRAM, 'learn', '09'], ' more')
    try {
      seat.pty.write('nnr')
      await seat.shows(' prompt')
      const scrolled = await seat.keys(['k', 'j'])
      seat.pty.write(':')
      await seat.shows('The lesson keeps your commands')
      const typed = await seat.keys(['c', '\u007f'])
      return {
        ...latencies('scrolling', scrolled),
        ...latencies('typing', typed),
        'a bare Ink program: key to frame, p50 ms': quantile(plain.ms, 0.5),
        'typing, times the bare program, p50': quantile(typed.ms, 0.5) / quantile(plain.ms, 0.5),
        'bytes of a one-line change, p50 [< 400]': quantile(typed.bytes, 0.5),
        'bytes of a one-line scroll, p50': quantile(scrolled.bytes, 0.5),
        'idle bytes in 5 s [0]': await seat.idleBytes(),
        'full clears [0]': seat.clears,
      }
    } finally {
      seat.close()
    }
  },

  async 'terminal: the map'() {
    const plain = await barePressed()
    const seat = await Seat.open([PROGRAM], ' more')
    try {
      return {
        ...latencies('moving', await seat.keys([...'j'.repeat(35), ...'k'.repeat(35)])),
        'a bare Ink program: key to frame, p50 ms': quantile(plain.ms, 0.5),
      }
    } finally {
      seat.close()
    }
  },

  async 'terminal: search'() {
    const plain = await barePressed()
    const seat = await Seat.open([PROGRAM], ' more')
    try {
      const began = performance.now()
      seat.pty.write('/')
      await seat.wrote('Search the lessons')
      const opening = performance.now() - began
      const queries = ['why is redlock unsafe', 'exactly once kafka', 'linearizibility', '分布式锁怎么实现']
      const { ms } = await seat.keys(queries.flatMap((query) => [...query, '\u0015']))
      return {
        'from / to the loaded index, ms': opening,
        'keystroke to results, p50 ms': quantile(ms, 0.5),
        'keystroke to results, p95 ms [<= 50]': quantile(ms, 0.95),
        [`keys that made a frame, of ${KEYS}`]: ms.length,
        'a bare Ink program: key to frame, p50 ms': quantile(plain.ms, 0.5),
      }
    } finally {
      seat.close()
    }
  },

  async 'terminal: Chinese'() {
    const starts = {
      'the course map': [],
      'a lesson': ['learn', '09'],
      'the debugger': ['debug', traceToken()],
    }
    const figures: { [label: string]: number } = {}
    for (const [what, words] of Object.entries(starts)) {
      const ratios: number[] = []
      for (let i = 0; i < STARTS; i++) {
        const english = await firstFrame([PROGRAM, ...words], ' more')
        ratios.push((await firstFrame([PROGRAM, ...words, ...IN_CHINESE], ' 更多')) / english)
      }
      figures[`${what}: first frame, times English [<= 1.3]`] = quantile(ratios.slice(1), 0.5)
    }
    const english = await searchKeystroke([], ' more', ['why is redlock unsafe', 'exactly once kafka'])
    const chinese = await searchKeystroke(IN_CHINESE, ' 更多', [
      '分布式锁怎么实现',
      '如何保证消息不被重复消费',
    ])
    return {
      ...figures,
      'an English search keystroke, p50 ms': english,
      'a Chinese search keystroke, times English [<= 1.5]': chinese / english,
    }
  },

  async 'terminal: the debugger'() {
    const plain = await barePressed()
    const seat = await Seat.open([PROGRAM, 'debug', traceToken()], ' more')
    try {
      const walked = await seat.keys(STEPPING)
      return {
        ...latencies('walking', walked),
        'a bare Ink program: key to frame, p50 ms': quantile(plain.ms, 0.5),
        'walking, times the bare program, p50': quantile(walked.ms, 0.5) / quantile(plain.ms, 0.5),
        'bytes of a step, p50': quantile(walked.bytes, 0.5),
        'idle bytes in 5 s [0]': await seat.idleBytes(),
        'full clears [0]': seat.clears,
      }
    } finally {
      seat.close()
    }
  },

  'beside the release: a key on the board, stepping': () => boardKeys(STEPPING),
  'beside the release: a key on the board, selecting': () => boardKeys([DOWN, DOWN, '\t', UP]),
  'terminal: a key at the prompt': promptKeys,

  async 'terminal: playback'() {
    const plain = await barePressed()
    const seat = await Seat.open([PROGRAM, 'repl', 'raft-log n1 n2 n3 n4 n5'], 'raft-log: n1')
    try {
      seat.pty.write('watch\r')
      await seat.wrote('★ leader')
      seat.pty.write('r')
      const playing = await seat.load()
      seat.pty.write('p')
      const idleBytes = await seat.idleBytes()
      const paused = await seat.load()
      const cluster = await seat.keys(STEPPING)
      seat.pty.write('c')
      await seat.shows('branch not taken')
      return {
        'five Raft servers playing, % of one core [< 15]': playing,
        'paused, % of one core [0]': paused,
        'paused, bytes in 5 s [0]': idleBytes,
        ...latencies('the cluster view', cluster),
        ...latencies('the code view', await seat.keys(STEPPING)),
        'a bare Ink program: key to frame, p50 ms': quantile(plain.ms, 0.5),
      }
    } finally {
      seat.close()
    }
  },

  async 'terminal: editing a protocol'() {
    const seat = await Seat.open([PROGRAM, 'edit', 'two-phase-commit'], 'still unchanged')
    const file = join(seat.workspace, 'protocols/two-phase-commit/commit/twoPhaseCommitParticipant.ts')
    const original = readFileSync(file, 'utf8')
    const times: number[] = []
    try {
      for (let i = 0; i < STARTS; i++) {
        await pause(IDLE_MS)
        const began = performance.now()
        const changed = seat.wrote('changes a verdict')
        writeFileSync(file, original.replace('rule.forceVote(ctx.disk)', ''))
        await changed
        times.push(performance.now() - began)
        const restored = seat.wrote('still unchanged')
        writeFileSync(file, original)
        await restored
      }
    } finally {
      seat.close()
    }
    return {
      'lesson 09: from a save to the first changed verdict, p50 ms [< 1000]': quantile(times, 0.5),
      'a bare Ink program: first frame, ms': await firstFrame([await bareProgram()], 'a bare program'),
    }
  },

  async 'terminal: a long lesson'() {
    const [short, long] = [lessonOf(10), lessonOf(200)]
    return {
      'lines drawn for 10 cells': short.lines,
      'lines drawn for 200 cells [the same]': long.lines,
      'a frame of 10 cells, p50 ms': short.ms,
      'a frame of 200 cells, p50 ms': long.ms,
    }
  },
}

/** Compares the CPU time from a key to its frame in the debugger. */
async function boardKeys(keys: readonly string[]): Promise<Figures> {
  if (process.platform !== 'linux') return { 'not measured': 'it needs Linux' }
  const token = traceToken()
  return besideRelease({}, async (root) => {
    const seat = await Seat.open([join(root, 'cli', 'splitbrain.cjs'), 'debug', token], 'step')
    try {
      await seat.quiet()
      const before = seat.cpuSeconds
      await seat.keys(keys)
      return (seat.cpuSeconds - before) / (KEYS + WARM_UP)
    } finally {
      seat.close()
    }
  })
}

/** Compares the CPU time from a key to its frame, while a verb and its values are typed and erased. */
async function promptKeys(): Promise<Figures> {
  if (process.platform !== 'linux') return { 'not measured': 'it needs Linux' }
  const line = [...'write x 1']
  const keys = [...line, ...line.map(() => '\u007f')]
  const bare = await measureKeys(await Seat.open([await bareProgram()], 'a bare program'), keys)
  const seat = await Seat.open([PROGRAM, 'repl', 'raft-kv n1 n2 n3 n4 n5'], 'raft-kv: n1')
  seat.pty.write('run 500ms\r')
  await seat.wrote('★')
  const ms = await measureKeys(seat, keys)
  return { 'CPU ms': ms, 'times a bare Ink program': ms / bare }
}

/** Returns the CPU milliseconds for each key, and closes the program. */
async function measureKeys(seat: Seat, keys: readonly string[]): Promise<number> {
  try {
    await seat.quiet()
    const before = seat.cpuSeconds
    await seat.keys(keys)
    return (1000 * (seat.cpuSeconds - before)) / (KEYS + WARM_UP)
  } finally {
    seat.close()
  }
}

/** Ink and React, bundled as the program is, showing one line on the whole screen. */
async function bareProgram(): Promise<string> {
  const source = join(BUILD, 'bareInk.tsx')
  const file = join(BUILD, 'bareInk.mjs')
  writeFileSync(
    source,
    `import { Box, render, Text, useInput, useWindowSize } from 'ink'
import { useState } from 'react'
function App() {
  const { columns, rows } = useWindowSize()
  const [pressed, press] = useState(0)
  useInput(() => press((n) => n + 1))
  return <Box width={columns} height={rows} overflow="hidden"><Text>{'a bare program ' + pressed}</Text></Box>
}
render(<App />, { alternateScreen: true, incrementalRendering: true, maxFps: 60, exitOnCtrlC: false, patchConsole: false, kittyKeyboard: { mode: 'auto' } })
`,
  )
  await build({
    absWorkingDir: join(BUILD, '..'),
    entryPoints: [source],
    outfile: file,
    bundle: true,
    minify: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    jsx: 'automatic',
    logLevel: 'error',
    define: { 'process.env.NODE_ENV': '"production"' },
    alias: { 'react-devtools-core': join(BUILD, '..', 'cli', 'build', 'emptyModule.mjs') },
    banner: {
      js: "import { createRequire as createRequire_ } from 'node:module'; const require = createRequire_(import.meta.url);",
    },
  })
  return file
}

/** Measures key latency in a program that does nothing else. */
async function barePressed(): Promise<Pressed> {
  const seat = await Seat.open([await bareProgram()], 'a bare program')
  try {
    return await seat.keys(['a'])
  } finally {
    seat.close()
  }
}

/** Returns the time from process start to the first frame that shows the text. */
async function firstFrame(words: readonly string[], text: string, isNew = false): Promise<number> {
  const began = performance.now()
  const seat = await Seat.open(words, text, isNew)
  const took = seat.shownAt - began
  // The code cache is written only on a clean exit.
  await seat.leave()
  return took
}

/** Returns the median time from a key to its results, while typing the queries. */
async function searchKeystroke(
  words: readonly string[],
  text: string,
  queries: readonly string[],
): Promise<number> {
  const seat = await Seat.open([PROGRAM, ...words], text)
  try {
    seat.pty.write('/')
    await seat.wrote('Ctrl-U')
    return quantile((await seat.keys(queries.flatMap((query) => [...query, '\u0015']))).ms, 0.5)
  } finally {
    seat.close()
  }
}

/** The measurements for a series of keys, each pressed after the previous frame was drawn. */
interface Pressed {
  readonly ms: number[]
  readonly bytes: number[]
}

/** A simulated user with a terminal emulator. */
class Seat {
  readonly pty: IPty
  shownAt = 0
  private readonly screen = new headless.Terminal({
    cols: SIZE.columns,
    rows: SIZE.rows,
    allowProposedApi: true,
  })
  private readonly home = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  readonly workspace = join(this.home, 'workspace')
  private written = ''
  private listener: (() => void) | null = null

  private constructor(words: readonly string[], isNew: boolean) {
    const { workspace } = this
    mkdirSync(workspace)
    // A returning learner starts at the map.
    const lessons = isNew ? {} : { 'first-faults': { finished: true } }
    writeFileSync(join(workspace, 'progress.json'), JSON.stringify({ schemaVersion: 1, lessons }))
    const { CI: _, NODE_ENV: __, NO_COLOR: ___, VISUAL: ____, ...inherited } = process.env
    const env: NodeJS.ProcessEnv = { ...inherited, EDITOR: '' }
    this.pty = spawn(process.execPath, [...words], {
      cols: SIZE.columns,
      rows: SIZE.rows,
      name: 'xterm-256color',
      env: {
        ...env,
        // Use warm caches, as on every start after the first.
        XDG_STATE_HOME: join(this.home, 'state'),
        SPLITBRAIN_WORKSPACE: workspace,
        TERM: 'xterm-256color',
        FORCE_COLOR: '3',
        LANG: 'C.UTF-8',
        TZ: 'UTC',
      },
    })
    this.pty.onData((data) => {
      this.written += data
      this.screen.write(data)
      this.listener?.()
    })
    this.screen.onData((answer) => this.pty.write(answer))
  }

  static async open(words: readonly string[], text: string, isNew = false): Promise<Seat> {
    const seat = new Seat(words, isNew)
    await seat.when(
      () => seat.written.includes(text) && seat.written.includes(FRAME_END, seat.written.indexOf(text)),
    )
    seat.shownAt = performance.now()
    return seat
  }

  async shows(text: string): Promise<void> {
    await this.when(() => this.written.includes(text))
    await this.quiet()
  }

  /** Waits until the program writes the text again. */
  async wrote(text: string, ms?: number): Promise<void> {
    const from = this.written.length
    if (!(await this.when(() => this.written.includes(text, from), ms)))
      throw new Error(`never saw "${text}"`)
  }

  /** The program's CPU time so far. It needs Linux. */
  get cpuSeconds(): number {
    const fields = readFileSync(`/proc/${this.pty.pid}/stat`, 'utf8').split(') ')[1]!.split(' ')
    return (Number(fields[11]) + Number(fields[12])) / 100
  }

  /** Returns the program's share of one core over ten seconds, in percent. */
  async load(): Promise<number> {
    const before = this.cpuSeconds
    await pause(10_000)
    return (this.cpuSeconds - before) * 10
  }

  /** Presses the keys in turn. The first presses are a warm-up and aren't measured. */
  async keys(keys: readonly string[]): Promise<Pressed> {
    await this.quiet()
    const pressed: Pressed = { ms: [], bytes: [] }
    for (let i = 0; i < KEYS + WARM_UP; i++) {
      const from = this.written.length
      const began = performance.now()
      this.pty.write(keys[i % keys.length]!)
      const ended = await this.when(() => this.written.includes(FRAME_END, from), 2_000)
      if (!ended) continue
      const took = performance.now() - began
      await pause(20)
      if (i < WARM_UP) continue
      pressed.ms.push(took)
      pressed.bytes.push(this.written.length - from)
    }
    return pressed
  }

  async idleBytes(): Promise<number> {
    await this.quiet()
    const before = this.written.length
    await pause(IDLE_MS)
    return this.written.length - before
  }

  /** The number of full-screen clears after the first frame. */
  get clears(): number {
    return this.written.slice(this.written.indexOf(FRAME_END)).split('\u001b[2J').length - 1
  }

  /** Ends the program as closing the window would. */
  async leave(): Promise<void> {
    const ended = new Promise<void>((resolve) => this.pty.onExit(() => resolve()))
    this.pty.kill('SIGHUP')
    await ended
    rmSync(this.home, { recursive: true, force: true })
  }

  close(): void {
    this.pty.kill('SIGKILL')
    rmSync(this.home, { recursive: true, force: true })
  }

  async quiet(): Promise<void> {
    for (let before = -1; before !== this.written.length; await pause(300)) before = this.written.length
  }

  /** Resolves to true once the condition holds, or to false on timeout. */
  private when(what: () => boolean, ms = 60_000): Promise<boolean> {
    if (what()) return Promise.resolve(true)
    return new Promise((resolve) => {
      const settle = (is: boolean) => {
        clearTimeout(timer)
        this.listener = null
        resolve(is)
      }
      const timer = setTimeout(() => settle(false), ms)
      this.listener = () => {
        if (what()) settle(true)
      }
    })
  }
}

function latencies(what: string, { ms }: Pressed): Figures {
  return {
    [`${what}: key to frame, p50 ms [<= 16]`]: quantile(ms, 0.5),
    [`${what}: key to frame, p95 ms [<= 40]`]: quantile(ms, 0.95),
    [`${what}: keys that made a frame, of ${KEYS}`]: ms.length,
  }
}

/**
 * Returns the token of a run of about two dozen steps, in which three servers elect a leader and handle a
 * request.
 */
function traceToken(): string {
  const session = newSession()
  for (const line of ['cluster raft-election', 'run 400ms']) session.execute(line)
  return session.token()
}

/** Scrolls line by line through a lesson with this many cells. */
function lessonOf(cells: number): { readonly lines: number; readonly ms: number } {
  const text = Array.from(
    { length: cells },
    (_, i) =>
      `Some words before cell ${i}.\n\n\`\`\`scenario\ncluster two-phase-commit tm rm1 rm2\nshow state\n\`\`\`\n`,
  ).join('\n')
  const lesson = parseLesson(
    '09-long.md',
    `---\ntitle: Long\nunit: Bench\nminutes: 1\nsources: []\n---\n\n${text}`,
  )
  const model = new LessonModel(lesson, fakeCourse([lesson]))
  const cache: LineCache = new Map()
  const look: PageProps = {
    lesson,
    version: 0,
    isOpen: () => false,
    look: (cell) => model.look(cell),
    end: () => [],
  }
  let top: Place = { block: '#intro', offset: 0 }
  const ms: number[] = []
  let lines = 0
  for (let i = 0; i < 200; i++) {
    const began = performance.now()
    const pages = new Pages(
      piecesOf(lesson).map((piece) => pieceBlock(piece, look)),
      80,
      cache,
    )
    top = pages.clamp(pages.move(top, i % 20 < 10 ? 1 : -1), SIZE.rows)
    lines = pages.rows(top, SIZE.rows).length
    ms.push(performance.now() - began)
  }
  return { lines, ms: quantile(ms, 0.5) }
}

function msPerCell(cells: number): Promise<number> {
  return withNotebook(cells, async (seat) => {
    const before = seat.cpuSeconds
    await runEveryCell(seat)
    return (1000 * (seat.cpuSeconds - before)) / cells
  })
}

function typeAtEnd(cells: number): Promise<number> {
  return withNotebook(cells, async (seat) => {
    if (cells > 0) {
      await runEveryCell(seat)
      seat.pty.write(':')
    }
    await seat.shows('select cells')
    seat.pty.write('show ')
    return quantile((await seat.keys(['c', '\u007f'])).ms, 0.5)
  })
}

async function runEveryCell(seat: Seat): Promise<void> {
  seat.pty.write('a')
  await seat.wrote('Every cell has run', 600_000)
}

/** Opens a notebook in which each cell has a note above it. */
async function withNotebook(cells: number, measure: (seat: Seat) => Promise<number>): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  const cell = (n: number): string =>
    `Note ${n}.\n\n\`\`\`scenario id=c${n}\ncluster two-phase-commit\nrequest ann tm begin tx=t${n}\ndeliver all\ncheck AC1\n\`\`\`\n\n`
  writeFileSync(join(folder, 'many.md'), Array.from({ length: cells }, (_, i) => cell(i)).join(''))
  const seat = await Seat.open([PROGRAM, 'notebook', join(folder, 'many.md')], ' more')
  try {
    return await measure(seat)
  } finally {
    seat.close()
    rmSync(folder, { recursive: true })
  }
}
