/** Describes what "Add to a notebook" copies, and turns it into cells. */
import { attempt } from '../../../src/core/base/errors.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { storyOf } from '../../../src/core/run/trace/token.ts'
import { changedSince, replayRun } from '../../../src/core/scenario/replayRun.ts'
import type { Setting } from '../../../src/lessons/format/figure/controls.ts'
import { chainTo, type Lesson } from '../../../src/lessons/format/lesson.ts'
import {
  figureBlocks,
  setupBlocks,
  type TypedBlock,
  typedBlock,
} from '../../../src/lessons/notebook/promptCells.ts'
import type { Exchange } from '../../../src/lessons/run/savedResults.ts'
import { chooseLineLanguage } from '../../../src/lessons/run/typed/cellLanguage.ts'
import { newSession, SESSION_INPUT } from '../../course/kernels/newSession.ts'
import type { Walk } from '../../course/walk.ts'
import { declaredIn } from '../../lines/exchange.ts'
import type { Figure } from '../../lines/figure/describeFigure.ts'

export type Clipping =
  | {
      readonly kind: 'figure'
      readonly where: readonly string[]
      readonly lesson: Lesson
      readonly figure: Figure
      readonly setting: Setting
      readonly typed: readonly Exchange[]
    }
  | { readonly kind: 'trace'; readonly walk: Walk }
  | { readonly kind: 'session'; readonly blocks: readonly TypedBlock[] }

/** A lesson's figure follows a sentence that says where it comes from. */
export function clippedBlocks(clipping: Clipping): readonly TypedBlock[] {
  if (clipping.kind === 'session') return clipping.blocks
  if (clipping.kind === 'trace') return [traceBlock(clipping.walk)]
  const origin: TypedBlock = { kind: 'text', text: t('From {place}:', { place: clipping.where.join(' · ') }) }
  const { lesson, figure, setting, typed } = clipping
  const { commands } = SESSION_INPUT
  const succeeded = typed.filter(({ problem }) => problem === null)
  // Only a cluster knows its verbs.
  const session = newSession()
  for (const { text } of setupBlocks(chainTo(lesson, figure.cell), commands).slice(0, 1))
    attempt(() => session.execute(text), null)
  const declares = (name: string): boolean => declaredIn(succeeded).includes(name)
  return [
    origin,
    ...figureBlocks(lesson, figure.cell, setting, commands),
    ...succeeded.flatMap(
      ({ line, output }) =>
        typedBlock(line, output !== null, chooseLineLanguage(line, session, declares)) ?? [],
    ),
  ]
}

/** A notebook can't run the learner's answer or their version of a protocol, so such a trace becomes a drawing. */
function traceBlock(walk: Walk): TypedBlock {
  const end = walk.steps.length
  const token = walk.run === undefined ? null : walk.token(end)
  if (token === null || !attempt(() => replaysExactly(token), false))
    return { kind: 'text', text: ['```text', viewText(walk.picture, { width: 74 }), '```'].join('\n') }
  const violated = walk.sightAt(end).properties.filter(({ kind }) => kind === 'broken')
  return {
    kind: 'scenario',
    text: [`replay ${token}`, ...violated.map(({ property }) => `check ${property}`)].join('\n'),
  }
}

function replaysExactly(token: string): boolean {
  const [session, trace] = [newSession(), storyOf(token)]
  return replayRun(session, trace) === null && changedSince(session, trace) === null
}
