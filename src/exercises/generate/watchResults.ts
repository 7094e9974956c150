/** Lets a generator see the results, that is, the outputs and replies, that a run or a search shows to its properties. */
import type { Value } from '../../core/base/canonical.ts'
import type { Model } from '../../core/world/model.ts'
import type { AnyProperty } from '../../core/world/property.ts'

/** `before` and `after` are the folds of the property that saw the result. */
type ResultListener = (type: string, before: Value, after: Value) => void

/** Returns a model with the same states and verdicts. */
export function watchResults(model: Model, onResult: ResultListener): Model {
  const watched = (property: AnyProperty): AnyProperty => ({
    ...property,
    see(before, seen, cluster) {
      const after = property.see(before, seen, cluster)
      if (seen.kind === 'output' || seen.kind === 'return') onResult(seen.body.type, before, after)
      return after
    },
  })
  return { ...model, properties: model.properties.map(watched) }
}
