/** The worker that runs the checks of `ts app` blocks. The ordinary kernel has none of this code. */
import packedParser from 'libpg-query/wasm/libpg-query.wasm'
import { playPath, showRun } from '../../core/app/play/play.ts'
import type { ReplayPath } from '../../core/base/app/appResult.ts'
import type { Playback } from '../../core/base/app/playback.ts'
import { once } from '../../core/base/once.ts'
import { LineProblem } from '../../core/scenario/play.ts'
import { loadSqlParserFrom } from '../../host/sqlParser/loadInPage.ts'
import type { TypeScriptCell } from '../../lessons/format/lesson.ts'
import { AppRunner } from '../../lessons/run/app/appRunner.ts'
import { findCheckProblem } from '../../lessons/run/app/findCheckProblem.ts'
import type { BlockResult } from '../../teaching/figure/app/describeBlock.ts'
import { startCompiler } from '../editor/startCompiler.ts'
import { unpackWasm } from '../editor/unpackWasm.ts'
import type { Setup } from '../kernel/messages.ts'
import { observer, serveJobs } from '../kernel/serveJobs.ts'

interface Block {
  readonly id: string
  readonly source: string
}

export interface AppJobs {
  setup(setup: Setup): Promise<void>
  check(block: Block): Promise<BlockResult & { readonly problemLine: number | null; readonly ms: number }>
  play(request: Block & { readonly index: number; readonly trail: ReplayPath }): Promise<Playback>
}

const runner = new AppRunner(once(async () => loadSqlParserFrom(await unpackWasm(packedParser))))

const toCell = ({ id, source }: Block): TypeScriptCell => ({
  kind: 'ts',
  isApp: true,
  id,
  source,
  line: 0,
  expected: null,
  own: null,
})

serveJobs<AppJobs>({
  setup: ({ compiler }) => startCompiler(compiler!),
  async check(block) {
    const began = performance.now()
    const played = await runner.check(toCell(block), observer)
    const ms = performance.now() - began
    if (played instanceof LineProblem) return { problem: played.message, problemLine: played.line, ms }
    const { checks = [] } = played
    const app = await openAgain(block)
    const playbacks = checks.map((_, index) => showRun(app, checks, index))
    return { checks, playbacks, problem: findCheckProblem(checks), problemLine: null, ms }
  },
  play: async (request) => playPath(await openAgain(request), request.index, request.trail),
})

/** Opens a block that has loaded before, here or in the export. */
async function openAgain(block: Block): Promise<Parameters<typeof showRun>[0]> {
  const opened = await runner.open(toCell(block))
  if (opened.kind === 'error') throw new RangeError(opened.text.text)
  return opened.app
}
