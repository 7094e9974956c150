/** Validates the judge of a course's property, and what its functions return. */
import { ProtocolMistake } from '../../core/world/protocolMistake.ts'

type Fields = { readonly [name: string]: unknown }
type JudgeFunction = (...args: unknown[]) => unknown

export function checkedJudge(judge: Fields, protocol: string, property: string): Fields {
  const mistake = (message: string): never => {
    throw new ProtocolMistake(`${protocol}: ${message}`)
  }
  switch (judge['kind']) {
    case 'always':
    case 'atRest': {
      const broken: JudgeFunction = (...args) => {
        const why = (judge['broken'] as JudgeFunction)(...args)
        if (why === null || typeof why === 'string') return why
        return mistake(`broken of ${property} must return a description of the violation, or null`)
      }
      return { ...judge, broken }
    }
    case 'nonBlocking':
    case 'afterRepair': {
      const open: JudgeFunction = (...args) => {
        const all = (judge['open'] as JudgeFunction)(...args)
        if (!Array.isArray(all))
          return mistake(`open of ${property} must return a list of obligations, or []`)
        return all.map((one) =>
          requiring(one, ['node', 'why', 'state'], `${protocol}: an obligation of ${property}`),
        )
      }
      return { ...judge, open }
    }
    case 'eventually':
      return requiring(judge, ['why'], `${protocol}: the judge of ${property}`)
    default:
      return judge
  }
}

/**
 * Returns a copy that throws `ProtocolMistake` when a field that it lacks is read. Most fields are needed only to
 * explain a violation, so a property that holds can do without them.
 */
export function requiring(value: Fields, fields: readonly string[], what: string): Fields {
  const copy = { ...value }
  for (const field of fields.filter((one) => (copy[one] ?? null) === null))
    Object.defineProperty(copy, field, {
      enumerable: false,
      get() {
        throw new ProtocolMistake(`${what} needs "${field}"`)
      },
    })
  return copy
}
