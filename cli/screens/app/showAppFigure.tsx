/** Opens the figure of a `ts app` block, once the kernel has played its first check. */

import type { AppResult } from '../../../src/core/base/app/appResult.ts'
import { cutPath } from '../../../src/core/base/app/playback.ts'
import type { TypeScriptCell } from '../../../src/lessons/format/lesson.ts'
import type { KernelClient } from '../../../src/lessons/run/kernel/kernel.ts'
import type { Navigation } from '../../hooks/navigation.ts'
import type { Opening } from '../figure/figureState.ts'
import { AppFigureScreen } from './AppFigureScreen.tsx'
import { AppFigureModel } from './appFigureModel.ts'
import { TakeOverScreen } from './TakeOverScreen.tsx'

interface AppFigureRequest {
  readonly kernel: KernelClient
  readonly cell: TypeScriptCell
  readonly checks: readonly AppResult[]
  readonly where: readonly string[]
  /** With `byHand`, the learner takes over from the beginning, without seeing the counterexample. */
  readonly opening: Opening | 'byHand'
}

export async function showAppFigure(
  show: Navigation['show'],
  { kernel, cell, checks, where, opening }: AppFigureRequest,
): Promise<void> {
  const model = new AppFigureModel(kernel, cell, checks)
  await model.switchCheck(0)
  if (opening === 'byHand') await model.play(() => model.run && cutPath(model.run, 0))
  if (model.own !== null) show(<TakeOverScreen model={model} where={where} />)
  else show(<AppFigureScreen model={model} where={where} opening={opening === 'byHand' ? {} : opening} />)
}
