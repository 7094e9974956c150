/** Describes the steps that a failure lists, for both the terminal and the website. */
import { say, t } from '../../core/base/language.ts'
import { commaList } from '../../core/base/phrasing.ts'
import type { SceneStep } from '../../library/kit/scene.ts'
import { handlerAt, type ShownHandler } from '../check/shownHandler.ts'
import type { CheckResult } from '../format/exercise.ts'

export interface ListedStep {
  /** The step in which the handler ran. */
  readonly step: number
  /** The step to show in the diagram. It is later than `step` if the marked step delivers the handler's reply. */
  readonly at: number
  readonly node: string
  readonly name: string
  readonly handler: ShownHandler
  /** What the handler changed, wrote and sent. */
  readonly did: string
}

/** Returns no steps for a failure without a scene. */
export function listedSteps(check: CheckResult): ListedStep[] {
  const { scene, trace } = check
  if (scene === undefined || trace?.listed === undefined) return []
  const { wrongStep = 0, listed } = trace
  const marked = scene.steps[wrongStep - scene.first]?.handler?.step
  return listed.steps.flatMap((step) => {
    const [handler, described] = [handlerAt(check, step), scene.steps[step - scene.first]]
    if (handler === null || described === undefined) return []
    const { name } = handler.code.functions[0]!
    return {
      step,
      at: step === marked ? wrongStep : step,
      node: described.node ?? '',
      name,
      handler,
      did: summaryOf(described),
    }
  })
}

function summaryOf({ changes, unchanged, did }: SceneStep): string {
  const fields = commaList([...new Set(changes.map(({ name }) => name.replace(/(?<=.)[.[].*/, '')))])
  // A handler that a crash interrupted leaves no state to compare.
  const state =
    changes.length > 0 ? t('changes {fields}', { fields }) : unchanged.length > 0 ? t('changes no state') : []
  return [state, did.map(say)].flat().join(' · ') || t('writes and sends nothing')
}

/** Says how much of the code that ran is in the list. A node's first boot is not a step. */
export function listHeading({ trace }: CheckResult, { length: n }: readonly ListedStep[]): string {
  const all = trace?.listed?.paths ?? n
  return n < all
    ? t('Your code in this run: {n} of its {all} different steps.', { n, all })
    : t('Your code in this run. After startup, no other lines ran.')
}

/** Returns the steps, besides the marked one, that a diagram must not fold. */
export function pinnedSteps({ trace }: CheckResult): number[] {
  return [trace?.namedStep ?? [], trace?.listed?.steps ?? []].flat()
}
