/** Runs application checks on real servers, for `run FILE --real`. */
import { realpathSync } from 'node:fs'
import { basename } from 'node:path'
import type { Check } from '../../../src/core/app/check/readCheck.ts'
import { runCheck } from '../../../src/core/app/search/runCheck.ts'
import type { AppResult } from '../../../src/core/base/app/appResult.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { showError, showResult } from '../../../src/core/draw/race/resultView.ts'
import { compileAppText } from '../../../src/host/app/compileApp.ts'
import { compileAppFile } from '../../../src/host/app/compileAppFile.ts'
import { type OpenedApp, openApp } from '../../../src/host/app/openApp.ts'
import { loadSqlParser } from '../../../src/host/sqlParser/loadInNode.ts'
import { cellsOf, isAppCell } from '../../../src/lessons/format/lesson.ts'
import type { CheckSource } from '../../../src/systems/app/file/compileForNode.ts'
import { RealRunner } from '../../../src/systems/app/file/realRunner.ts'
import { limitMainThread } from '../../course/protocols/protocolBuilds.ts'
import { combineExitCodes, EXIT, type Io } from '../command.ts'
import {
  exitForCells,
  exitForSkippedCells,
  listOmissions,
  requireNotebook,
} from '../notebook/givenNotebook.ts'
import { failOnWarning } from '../options/failOnWarning.ts'
import { concludeChecks, type Reported, type RunOptions, requireSelection, showViews } from './appReport.ts'
import { ProgressMeter } from './progressMeter.ts'

/** The simulation only supplies a first schedule, so it mustn't take long. */
const MAX_STATES = 50_000

export function runRealFile(io: Io, file: string, text: string, options: RunOptions): Promise<number> {
  return runSources(io, file, [{ path: realpathSync(file), text }], options)
}

/** Runs the notebook's `ts app` blocks, with the lines that they have in its file. */
export async function runRealNotebook(io: Io, file: string, options: RunOptions): Promise<number> {
  const { path, notebook } = requireNotebook(io, file)
  const cells = cellsOf(notebook).filter(({ kind }) => kind === 'ts' || kind === 'scenario')
  if (!cells.every(isAppCell)) io.err(`${t('--real runs only the blocks marked "ts app".')}\n`)
  const sources = cells.filter(isAppCell).map(({ source, line }) => ({
    path: realpathSync(path),
    text: '\n'.repeat(line) + source,
    blockName: basename(path),
  }))
  const codes = [await runSources(io, file, sources, options), exitForCells(io, notebook, [])]
  if (codes[0] === EXIT.interrupted) return EXIT.interrupted
  codes.push(exitForSkippedCells(notebook))
  if (options.failsOnWarning && listOmissions(notebook).length > 0) codes.push(failOnWarning(io))
  return combineExitCodes(codes)
}

async function runSources(
  io: Io,
  file: string,
  sources: readonly CheckSource[],
  options: RunOptions,
): Promise<number> {
  const run = new RealRun(io, options.only)
  io.onInterrupt(() => run.interrupt())
  try {
    for (const source of sources) if (!run.isInterrupted) await run.runSource(source)
  } finally {
    io.onInterrupt(null)
    await run.close()
  }
  if (run.isInterrupted) return EXIT.interrupted
  if (run.hasError && run.reported.length === 0) return EXIT.invalid
  if (run.checks.length > 0) requireSelection(run.checks, options.only)
  const code = concludeChecks(io, file, run.reported, options)
  return run.hasError && code !== EXIT.failed ? EXIT.invalid : code
}

class RealRun {
  readonly checks: Check[] = []
  readonly reported: Reported[] = []
  /** Whether a source has failed before its checks could run. */
  hasError = false
  isInterrupted = false
  private runner = new RealRunner()

  constructor(
    private readonly io: Io,
    private readonly only: string | null,
  ) {}

  interrupt(): boolean {
    this.isInterrupted = true
    void this.runner.close()
    return true
  }

  close(): Promise<void> {
    return this.runner.close()
  }

  /** Each source gets a process and servers of its own. */
  async runSource(source: CheckSource): Promise<void> {
    const { io } = this
    await this.close()
    this.runner = new RealRunner()
    const [opened, simulated] = await Promise.all([
      this.runner.ask({ kind: 'open', source }),
      simulate(source),
    ])
    if (opened.kind !== 'opened') return this.fail(opened)
    this.checks.push(...opened.checks)
    for (const check of opened.checks.filter(({ name }) => this.only === null || name === this.only)) {
      const meter = new ProgressMeter(io)
      const guess = io.compute(() => searchBriefly(simulated, check.name))
      const hint = guess?.verdict.kind === 'violated' ? guess.verdict.race : null
      const reply = await this.runner.ask({ kind: 'run', name: check.name, hint }, (runs) =>
        meter.show({ kind: 'trials', runs, total: null }),
      )
      meter.clear()
      if (reply.kind !== 'result') return this.fail(reply)
      const result = addWarnings(reply.result, guess)
      if (this.reported.length > 0) io.out('\n')
      showViews(io, showResult(result))
      this.reported.push({ check, result, siblings: opened.checks })
    }
  }

  private fail(reply: Awaited<ReturnType<RealRunner['ask']>>): void {
    this.hasError = true
    if (reply.kind === 'error' && !this.isInterrupted) showViews(this.io, [showError(reply)])
  }
}

async function simulate({ path, text, blockName }: CheckSource): Promise<OpenedApp> {
  const compiling = blockName === undefined ? compileAppFile(path, text) : compileAppText(text, blockName)
  const [compiled] = await Promise.all([compiling, limitMainThread()])
  return openApp(compiled, blockName ?? basename(path), loadSqlParser)
}

/** Returns null if the simulation can't load the file. */
function searchBriefly(opened: OpenedApp, name: string): AppResult | null {
  const check = opened.kind === 'opened' && opened.app.checks.find((one) => one.name === name)
  return check ? runCheck(opened.app, { ...check, maxStates: Math.min(check.maxStates, MAX_STATES) }) : null
}

/** The simulation sees inside the code, so its warnings say more. */
function addWarnings(result: AppResult, simulated: AppResult | null): AppResult {
  const { verdict } = result
  if (verdict.kind !== 'held' || simulated?.verdict.kind !== 'held') return result
  return { ...result, verdict: { ...verdict, warnings: simulated.verdict.warnings } }
}
