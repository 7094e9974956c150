/** Checks that an algorithm card and its protocol have the same handlers, rules, variants and variables. */
import { type Algorithm, algorithmLines } from '../../../core/base/views/algorithm.ts'
import { handlersOf } from '../../../core/node/step.ts'
import { nearest } from '../../../core/scenario/words.ts'
import { begin } from '../../../core/world/apply.ts'
import type { Protocol, RuleOverride } from '../../../core/world/model.ts'
import { makeModel } from '../../../core/world/protocol.ts'
import { isAmong } from './handlerCalls.ts'
import { valueAt } from './matchEvidence.ts'

/** `row` is the distance from the cell's opening fence. */
export type Finding = readonly [row: number, message: string, remedy: string]

export function suggestion(name: string, known: readonly string[]): string {
  const near = nearest(name, known)
  if (near !== null) return `did you mean "${near}"?`
  return known.length === 0 ? 'remove it' : `write one of ${[...new Set(known)].join(', ')}`
}

export function* nameFindings(
  algorithm: Algorithm,
  protocol: Protocol,
  alternatives: readonly RuleOverride[],
): Generator<Finding> {
  const { blocks, omits, omitsRow } = algorithm
  const lines = algorithmLines(algorithm)
  const handlers = Object.entries(protocol.roles(protocol.rules)).flatMap(([role, node]) =>
    handlersOf(node).map(([path]) => ({ role, path })),
  )
  const rules = Object.keys(protocol.rules).map((rule) => `rule.${rule}`)
  const known = [...handlers.flatMap(({ role, path }) => [path, `${role}.${path}`, role]), ...rules]
  const named = [
    ...blocks.flatMap(({ heading, handlers: names }) => names.map((name) => ({ name, row: heading.row }))),
    ...lines.flatMap(({ rules: names, row }) => names.map((name) => ({ name: `rule.${name}`, row }))),
    ...omits.filter((name) => !/^(?:send|write|arm):/.test(name)).map((name) => ({ name, row: omitsRow })),
  ]
  for (const { name, row } of named.filter((one) => !known.includes(one.name))) {
    const isRule = name.startsWith('rule.')
    const choices = isRule ? rules : handlers.map(({ path }) => path)
    yield [row, `${protocol.name} has no ${isRule ? 'rule' : 'handler'} "${name}"`, suggestion(name, choices)]
  }

  // A heading that names a whole role would otherwise hide every handler that is added to it.
  const names = named
    .map(({ name }) => name)
    .filter((name) => omits.includes(name) || /^start$|\./.test(name))
  const missing = [
    ...handlers.filter((one) => !isAmong(names, one)).map(({ role, path }) => `${role}.${path}`),
    ...rules.filter((rule) => !names.includes(rule)),
  ]
  for (const name of missing)
    yield [0, `the card has no line for ${name}`, 'name it after the "|" of a line, or of "# Omits:"']

  const states = Object.values(begin(makeModel(protocol)).world.nodes).map(({ state }) => state)
  for (const { row, field, rules: own, variants } of lines) {
    if (field !== null && states.every((state) => valueAt(state, field) === undefined)) {
      const fields = states.flatMap((state) => Object.keys(state ?? {}))
      yield [row, `no node of ${protocol.name} has the field "${field}"`, suggestion(field, fields)]
    }
    const faulty = alternatives.filter((one) => one.protocol === protocol.name && own.includes(one.rule))
    for (const [i, { name }] of variants.entries())
      if (!faulty.some((one) => [one.name, `${one.rule}=${one.name}`].includes(name))) {
        const choices = faulty.map((one) => one.name)
        yield [
          row + i + 1,
          `rule.${own.join(' or rule.')} has no variant "${name}"`,
          suggestion(name, choices),
        ]
      }
  }
}
