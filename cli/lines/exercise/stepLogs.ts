/** Renders the logs of a store that describes itself, as they are after the marked step of a failed trace. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { lineWidth, padLine } from '../../../src/core/draw/wrap.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import type { ReportOptions } from './reportOptions.ts'

export function stepLogs({ scene, trace }: CheckResult, options: ReportOptions): Line[] {
  const at = trace?.wrongStep
  const logs = at === undefined ? undefined : scene?.steps[at - scene.first]?.logs
  if (logs === undefined || options.hidesCode) return []
  const title = toned('dim', t('Logs after step {n}', { n: at! }))
  const drawn = renderView(logs, { width: options.width - 2, ascii: options.ascii, sentences: options.aloud })
  // On a screen, the title saves a row by standing beside the indexes.
  const [[corner, ...indexes] = [], ...rows] = drawn
  const room = options.height !== undefined && corner?.text.trim() === '' ? corner.text.length : 0
  const lines = lineWidth(title) < room ? [[...padLine(title, room), ...indexes], ...rows] : [title, ...drawn]
  return lines.map((line) => [...plain('  '), ...line])
}
