/** Finds the steps whose code a failure shows, for both the terminal and the website. */
import { handlerAt, type ShownHandler } from '../check/report/shownHandler.ts'
import type { CheckResult } from '../format/exercise.ts'

/** Without a limit, a long run of a store would print most of its source. */
const MAX_FURTHER_STEPS = 4

/** Returns the handlers of the listed steps, the marked one first. A failure without a scene has none. */
export function listedSteps(check: CheckResult): ShownHandler[] {
  return (check.trace?.listed?.steps ?? []).flatMap((step) => handlerAt(check, step) ?? [])
}

/** Returns a handler for each function that ran before the marked step, but in no listed step. The latest is first. */
export function furtherSteps(check: CheckResult): ShownHandler[] {
  const { scene, trace } = check
  if (scene === undefined || trace?.wrongStep === undefined) return []
  const calls = scene.steps.flatMap(({ handler }) => handler ?? []).reverse()
  const listed = calls.filter(({ step }) => trace.listed?.steps.includes(step))
  const seen = new Set(listed.flatMap(({ probes }) => probes))
  const isNewFunction = (id: number): boolean => !seen.has(id) && scene.source.probes[id]?.owner === -1
  const found: number[] = []
  for (const { step, probes } of calls) {
    if (step > trace.wrongStep || !probes.some(isNewFunction)) continue
    found.push(step)
    for (const id of probes) seen.add(id)
  }
  return found.slice(0, MAX_FURTHER_STEPS).flatMap((step) => handlerAt(check, step) ?? [])
}

/** Returns the steps, besides the marked one, that a diagram must not fold. */
export function pinnedSteps({ trace }: CheckResult): number[] {
  return [trace?.namedStep ?? [], trace?.listed?.steps ?? []].flat()
}
