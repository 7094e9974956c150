/** CellCache: keeps the results of cells in a file, so that `claims` runs only what has changed. */
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import process from 'node:process'
import type { PlatformUrl } from '../../base/platformTypes.ts'
import { ownProtocols } from '../../course/ownProtocols.ts'
import { cellsOf, isRun } from '../../lesson/lesson.ts'
import type { CellOutcome, RunOneCell } from './proveClaim.ts'

/** The built modules that run cells. Each names the parts that it imports by their hashes. */
const PROGRAM = ['kernel.js', 'fuzzSupervisor.js', 'fuzzWorker.js']

interface Content {
  /** A hash of the program. Another program may give other results, so it starts with an empty cache. */
  readonly program: string
  readonly outcomes: { readonly [key: string]: CellOutcome }
}

const EMPTY: Content = { program: '', outcomes: {} }

/** Never fails: without a file that can be read and written, every cell is run. */
export class CellCache {
  private readonly program: string
  private readonly outcomes: Map<string, CellOutcome>
  private readonly file: URL

  /** `folder` has the built program, and gets the file. */
  constructor(
    folder: PlatformUrl,
    /** Whether results are read from and saved to the file. `SPLITBRAIN_NO_CACHE=1` turns that off. */
    private readonly isPersistent: boolean = !process.env['SPLITBRAIN_NO_CACHE'],
  ) {
    this.file = new URL('claims.json', folder)
    this.program = hashOf(PROGRAM.map((name) => readFileSync(new URL(name, folder), 'utf8')))
    const { program, outcomes } = isPersistent ? read(this.file) : EMPTY
    this.outcomes = new Map(program === this.program ? Object.entries(outcomes) : [])
  }

  /** Like `run`, but each cell runs once. A cell that failed runs again the next time. */
  cached(run: RunOneCell): RunOneCell {
    const running = new Map<string, Promise<CellOutcome>>()
    const codes = ownProtocols().map(({ code }) => code)
    return async (lesson, cell) => {
      // All cells count, because a cell may use a run that another one has saved.
      const texts = cellsOf(lesson)
        .filter(isRun)
        .flatMap(({ kind, source }) => [kind, source])
      const key = hashOf([cell.id, String(cell.expected), ...texts, ...codes])
      const known = this.outcomes.get(key)
      if (known !== undefined) return known
      const outcome = running.get(key) ?? run(lesson, cell)
      running.set(key, outcome)
      const ended = await outcome
      if (ended.status === 'done') this.outcomes.set(key, ended)
      return ended
    }
  }

  save(): void {
    if (!this.isPersistent) return
    const content: Content = { program: this.program, outcomes: Object.fromEntries(this.outcomes) }
    try {
      // A process that reads a half-written file finds no results in it, and runs every cell.
      writeFileSync(this.file, JSON.stringify(content))
    } catch {
      // The package may be installed where its user cannot write.
    }
  }
}

function read(file: URL): Content {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as Content
  } catch {
    return EMPTY
  }
}

function hashOf(texts: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(texts)).digest('base64url')
}
