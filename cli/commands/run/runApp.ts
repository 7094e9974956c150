/** Runs the application checks of a TypeScript file, for `run FILE.ts`. */
import { realpathSync } from 'node:fs'
import { basename } from 'node:path'
import { getHeapStatistics } from 'node:v8'
import type { App } from '../../../src/core/app/model/appModel.ts'
import { runCheck } from '../../../src/core/app/search/runCheck.ts'
import type { AppResult } from '../../../src/core/base/app/appResult.ts'
import { showError, showResult } from '../../../src/core/draw/race/resultView.ts'
import { compileAppFile } from '../../../src/host/app/compileAppFile.ts'
import { openApp } from '../../../src/host/app/openApp.ts'
import { loadSqlParser } from '../../../src/host/sqlParser/loadInNode.ts'
import { limitMainThread } from '../../course/protocols/protocolBuilds.ts'
import { EXIT, type Io } from '../command.ts'
import {
  concludeChecks,
  type RunOptions,
  requireSelection,
  showViews,
  suggestRealServers,
} from './appReport.ts'
import { isMemoryFull, YOUNG_GENERATION_BYTES } from './isMemoryFull.ts'
import { ProgressMeter } from './progressMeter.ts'

export async function runApp(io: Io, file: string, text: string, options: RunOptions): Promise<number> {
  const [compiled] = await Promise.all([compileAppFile(file, text), limitMainThread()])
  const opened = await openApp(compiled, basename(realpathSync(file)), loadSqlParser)
  if (opened.kind === 'error') {
    showViews(io, [showError(opened)])
    suggestRealServers(io, [opened])
    return EXIT.invalid
  }
  const { app } = opened
  const checks = requireSelection(app.checks, options.only)
  // A signal would be lost if its handler came back between two searches.
  const reported = io.compute(() =>
    checks.map((check, i) => {
      const result = runWithProgress(io, app, check)
      if (i > 0) io.out('\n')
      showViews(io, showResult(result))
      return { check, result, siblings: app.checks }
    }),
  )
  suggestRealServers(
    io,
    reported.map(({ result }) => result.verdict),
  )
  return concludeChecks(io, file, reported, options)
}

function runWithProgress(io: Io, app: App, check: App['checks'][number]): AppResult {
  const meter = new ProgressMeter(io)
  const result = runCheck(app, check, {
    // The search only estimates its memory.
    maxBytes: (getHeapStatistics().heap_size_limit - YOUNG_GENERATION_BYTES) / 2,
    isMemoryFull,
    onProgress(seen) {
      meter.show({ kind: 'explore', ...seen })
      return true
    },
  })
  meter.clear()
  return result
}
