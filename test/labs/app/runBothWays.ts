/** Runs the checks of a file in the simulation and on real servers, as `run --real` does. */
import { realpathSync } from 'node:fs'
import { basename } from 'node:path'
import { runCheck } from '../../../src/core/app/search/runCheck.ts'
import { showResult } from '../../../src/core/draw/race/resultView.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { compileAppFile } from '../../../src/host/app/compileAppFile.ts'
import { openApp } from '../../../src/host/app/openApp.ts'
import { loadSqlParser } from '../../../src/host/sqlParser/loadInNode.ts'
import { RealRunner } from '../../../src/systems/app/file/realRunner.ts'

const MAX_STATES = 50_000

/** Returns each check's two results. `simulated` is null if the simulation can't load the file. */
export async function runBothWays(
  file: string,
  original: string,
  maxSchedules?: number,
  skipped: string[] = [],
) {
  // The file keeps its lines.
  const limit = `const limit = (name, options) => checkApp(name, { maxSchedules: ${maxSchedules}, ...options });`
  const text = limit + original.replaceAll('checkApp(', 'limit(')
  const path = realpathSync(file)
  const simulation = await openApp(await compileAppFile(path, text), basename(path), loadSqlParser)
  const runner = new RealRunner()
  try {
    const opened = await runner.ask({ kind: 'open', source: { path, text } })
    if (opened.kind !== 'opened') throw new Error(JSON.stringify(opened))
    const pairs = []
    for (const [i, { name }] of opened.checks.entries()) {
      if (skipped.includes(name)) continue
      const { app } = simulation
      const simulated = app ? runCheck(app, { ...app.checks[i], maxStates: MAX_STATES }) : null
      const hint = simulated?.verdict.kind === 'violated' ? simulated.verdict.race : null
      const reply = await runner.ask({ kind: 'run', name, hint })
      if (reply.kind !== 'result') throw new Error(JSON.stringify(reply))
      pairs.push({ name, simulated, real: reply.result })
    }
    return pairs
  } finally {
    await runner.close()
  }
}

export function showReport(result): string {
  return showResult(result)
    .map((view) => viewText(view, { width: 110 }))
    .join('\n')
}
