/** The plan decides in which order conditions are evaluated, and on which rows. That shows only if one fails. */
import { data, sentence } from '../../base/text/localizableText.ts'
import { refuse } from '../refusal.ts'
import { ServerError } from '../simulatedServer.ts'
import type { Environment } from './plan.ts'

/** Returns the error, such as a division by zero, instead of throwing it. */
export function catchFailure<Result>(work: () => Result): Result | ServerError {
  try {
    return work()
  } catch (thrown) {
    if (thrown instanceof ServerError) return thrown
    throw thrown
  }
}

/** Chooses whether the plan departs from the order in which the statement is written. */
export function takesOtherOrder({ backend }: Environment): boolean {
  return backend.choose?.(2, 'evaluationOrder') === 1
}

/** Does work whose result we don't need, because some plan would, and might fail in it. */
export function tryNeedless(environment: Environment, work: () => unknown): void {
  const result = catchFailure(work)
  if (result instanceof ServerError && takesOtherOrder(environment)) throw result
}

/** Does work of which a plan may skip any part. If it fails, we can't tell what that plan would return. */
export function requireSuccess<Result>(work: () => Result): Result {
  const result = catchFailure(work)
  return result instanceof ServerError
    ? refuse(sentence`an error that some plans would avoid: ${data(result.failure.message)}`)
    : result
}
