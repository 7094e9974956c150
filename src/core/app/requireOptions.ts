/** Validates options, which may come from code that was never type-checked. */
import { data, sentence } from '../base/text/localizableText.ts'
import { reject, requireKnown } from './refusal.ts'

/** Throws a `Refusal` unless `options` is an object whose keys are all `known`. It doesn't check their values. */
export function requireOptions(options: object, known: readonly string[]): void {
  const isRecord = typeof options === 'object' && options !== null && !Array.isArray(options)
  requireValid(isRecord, 'options', `{ ${known.join(', ')} }`)
  for (const name of Object.keys(options)) requireKnown(name, known)
}

/** Throws a `Refusal` unless `isValid`. `example` is a valid value, as it would be written in code. */
export function requireValid(isValid: boolean, name: string, example: string): asserts isValid {
  if (!isValid) reject(sentence`the value of "${data(name)}" is invalid; use one like ${data(example)}`)
}
