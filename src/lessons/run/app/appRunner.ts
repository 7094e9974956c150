/** Runs the checks of `ts app` blocks. It needs nothing from Node, so a browser's kernel uses it too. */
import { playPath, showRun } from '../../../core/app/play/play.ts'
import { runCheck } from '../../../core/app/search/runCheck.ts'
import type { ParseSql } from '../../../core/app/sql/parseTree.ts'
import { type AppResult, isExpected, type PlacedText } from '../../../core/base/app/appResult.ts'
import type { Playback } from '../../../core/base/app/playback.ts'
import { showResult } from '../../../core/draw/race/resultView.ts'
import { LineProblem, type Played } from '../../../core/scenario/play.ts'
import { ScenarioProblem } from '../../../core/scenario/problem.ts'
import type { SearchObserver } from '../../../core/scenario/session.ts'
import { compileAppText } from '../../../host/app/compileApp.ts'
import { type OpenedApp, openApp } from '../../../host/app/openApp.ts'
import type { TypeScriptCell } from '../../format/lesson.ts'
import type { KernelRequest } from '../kernel/kernelMessages.ts'

export class AppRunner {
  private latest: { readonly cell: TypeScriptCell; readonly opened: OpenedApp } | null = null

  /** `loadParser` is called only for a block that has a database. */
  constructor(private readonly loadParser: () => Promise<ParseSql>) {}

  /** A block that doesn't get as far as its checks is returned as a `LineProblem`. */
  async check(cell: TypeScriptCell, observer: SearchObserver | null): Promise<Played | LineProblem> {
    const opened = await this.open(cell)
    if (opened.kind === 'error') return placeProblem(cell, opened)
    const { app } = opened
    const checks = app.checks.map((check) =>
      runCheck(app, check, {
        ...(observer && { maxBytes: observer.maxBytes }),
        onProgress: (progress) => observer?.seen({ kind: 'explore', ...progress }) ?? true,
      }),
    )
    const verdicts = checks.flatMap((check) =>
      listVerdicts(check).map((verdict) => ({ ...verdict, isExpected: isExpected(check) })),
    )
    // The block's own code is right above, so a picture doesn't name the file of its lines.
    const views = checks
      .flatMap(showResult)
      .map((view) => (view.kind === 'race' ? { ...view, files: [] } : view))
    return { views, verdicts, checks }
  }

  /** Returns null if the check has no run to show. */
  async play({ cell, checks, index, trail }: KernelRequest & { kind: 'app' }): Promise<Playback | null> {
    const opened = await this.open(cell)
    if (opened.kind === 'error') return null
    return trail === null ? showRun(opened.app, checks, index) : playPath(opened.app, index, trail)
  }

  /**
   * The block's id is its file name, and its lines count from the first one below the fence, so a result stays the same
   * when the text above the block changes.
   */
  async open(cell: TypeScriptCell): Promise<OpenedApp> {
    const { latest } = this
    if (latest?.cell.id === cell.id && latest.cell.source === cell.source) return latest.opened
    const opened = await openApp(await compileAppText(cell.source, cell.id), cell.id, this.loadParser)
    this.latest = { cell, opened }
    return opened
  }
}

/** Quotes the line with its number, as the block's listing has it. */
function placeProblem({ source }: TypeScriptCell, { text, place }: PlacedText): LineProblem {
  const { line = 1, column = 1 }: { line?: number; column?: number } = place ?? {}
  const number = `${line}  `
  const quoted = number + (source.split('\n')[line - 1] ?? '')
  return new LineProblem(line, quoted, new ScenarioProblem(number.length + column - 1, text))
}

/** A claim cites a block's verdicts by their invariants, as it cites a scenario's by their properties. */
function listVerdicts({ name, verdict }: AppResult): Played['verdicts'] {
  switch (verdict.kind) {
    case 'held':
      return verdict.invariants.map((property) => ({ property, kind: 'held', steps: null }))
    case 'violated':
      return [{ property: verdict.invariant, kind: 'broken', steps: verdict.race.events.at(-1)?.step ?? 0 }]
    case 'gaveUp':
      return [{ property: name, kind: 'gaveUp', steps: null }]
    case 'error':
      return []
  }
}
