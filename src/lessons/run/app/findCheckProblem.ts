/** Decides whether a `ts app` block that has loaded has still failed to run. */
import type { AppResult } from '../../../core/base/app/appResult.ts'
import { data, sentence } from '../../../core/base/text/localizableText.ts'

/** Returns null if each check has a verdict, whether or not it is the expected one. */
export function findCheckProblem(checks: readonly AppResult[]): string | null {
  if (checks.length === 0) return sentence`this block checks nothing: it never calls checkApp`.text
  const faulty = checks.find(({ verdict }) => verdict.kind === 'error')
  return faulty === undefined ? null : sentence`the check "${data(faulty.name)}" has no verdict`.text
}
