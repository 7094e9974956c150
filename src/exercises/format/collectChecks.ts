/** Reads the names, levels, points and hints from a checks file without running the checks. */

import { basename } from 'node:path'
import { compileFunction } from 'node:vm'
import { readSourceMap } from '../../host/compiler/readSourceMap.ts'
import { bundleChecks } from './bundleChecks.ts'
import type { CheckInfo, ReferenceCost } from './exercise.ts'
import { PRIVATE_CHECKS } from './privateChecks.ts'
import { stubModule, universalStub } from './stubModule.ts'

/** An error in a checks file. The message explains how to fix it. */
export class ChecksProblem extends Error {
  override readonly name = 'ChecksProblem'
}

export interface CollectedChecks {
  readonly checks: readonly CheckInfo[]
  /** The expectation of the check that a learner sees first. */
  readonly firstGoal: string
}

type Declared = CheckInfo & { readonly expected: string }

/**
 * Loads the file with stubs for Vitest and the library, so that `describe` runs its body and `test` only
 * records its arguments. The file is part of the course and therefore trusted to run in this process. The starter
 * is expected to pass the checks up to `starterLevel`.
 */
export function collectChecks(file: string, starterLevel = 0): CollectedChecks {
  const found: Declared[] = []
  const { code, map } = bundleChecks(file)
  const isPrivateFile = basename(file) === PRIVATE_CHECKS
  const test = testOf(found, isPrivateFile)
  let depth = 0
  const describe = (_title: string, ...rest: unknown[]): void => {
    depth++
    for (const part of rest) if (typeof part === 'function') part()
    depth--
  }
  const hook = (): void => {
    if (isPrivateFile && depth === 0)
      throw new ChecksProblem(
        'a hook at the top level would run around the public checks too: put it in a describe block',
      )
  }
  const hooks = { beforeAll: hook, afterAll: hook, beforeEach: hook, afterEach: hook }
  const vitest = stubModule({ describe, test, it: test, expect: universalStub, ...hooks })
  const load = (name: string) => (name === 'vitest' ? vitest : universalStub)
  const module = { exports: {} }
  const run = compileFunction(code, ['require', 'module', 'exports'], {
    filename: BUNDLE,
  }) as (...args: unknown[]) => void
  try {
    run(load, module, module.exports)
  } catch (error) {
    throw withLine(error, map)
  }
  if (found.length === 0)
    throw new ChecksProblem('no check is declared: write test(name, { meta: { ... } }, () => { ... })')
  const names = found.map((check) => check.name)
  const duplicate = names.find((name, i) => names.indexOf(name) !== i)
  if (duplicate !== undefined) throw new ChecksProblem(`two checks are called "${duplicate}"`)
  const outOfOrder = found.findIndex((check, i) => i > 0 && check.rung < found[i - 1]!.rung)
  if (outOfOrder > 0)
    throw new ChecksProblem(
      `"${names[outOfOrder]}" comes after a check of a higher rung: order the checks by rung, from 1 to 4`,
    )
  const first =
    found.find(({ isHappyPath }) => isHappyPath) ?? found.find(({ rung }) => rung > starterLevel) ?? found[0]!
  return { checks: found.map(({ expected: _, ...check }) => check), firstGoal: first.expected }
}

const BUNDLE = 'checks.cjs'

/** Appends the error's source location, such as `checks.test.ts:12`, to its message. */
function withLine(error: unknown, map: string): Error {
  const message = error instanceof Error ? error.message.split('\n', 1)[0]! : String(error)
  const [, line, column] = (error instanceof Error && /checks\.cjs:(\d+):(\d+)/.exec(error.stack ?? '')) || []
  const at = line === undefined ? null : readSourceMap(map)(Number(line), Number(column))
  const where = at === null ? '' : ` (${basename(at.source)}:${at.line})`
  return error instanceof ChecksProblem
    ? new ChecksProblem(`${message}${where}`)
    : new Error(`${message}${where}`, { cause: error })
}

function testOf(found: Declared[], isPrivateFile: boolean) {
  const declare = (name: unknown, options: unknown, body: unknown) => {
    if (typeof name !== 'string' || typeof body !== 'function')
      throw new ChecksProblem(
        `a check is test(name, { meta: { rung, points, expected, why, hints } }, () => { ... }); "${String(name)}" is not`,
      )
    const meta = (options as { meta?: Record<string, unknown> }).meta ?? {}
    if (meta['private'] === true && !isPrivateFile)
      throw new ChecksProblem(
        `students receive this file, so move "${name}" to hidden/${PRIVATE_CHECKS} to make it private`,
      )
    found.push(readMeta(name, meta))
  }
  const never = () => {
    throw new ChecksProblem('a check cannot have skip, only or todo: every check of an exercise counts')
  }
  const each = (cases: unknown) => (title: string, options: unknown, body: unknown) => {
    if (!Array.isArray(cases))
      throw new ChecksProblem(`"${title}": give test.each a list of cases, not a table in a text`)
    cases.forEach((one: unknown, i) => declare(titleOf(title, one, i), options, body))
  }
  const fixtures = (): unknown => testOf(found, isPrivateFile)
  return Object.assign(declare, {
    each,
    for: each,
    extend: fixtures,
    override: fixtures,
    skip: never,
    only: never,
    todo: never,
  })
}

/** Formats the title of a `test.each` case as Vitest does, substituting `%s` and `$field` placeholders. */
function titleOf(title: string, one: unknown, index: number): string {
  const values: unknown[] = Array.isArray(one) ? [...one] : [one]
  const named = title.replace(/\$([A-Za-z_]\w*)/g, (whole, field: string) => {
    const found =
      typeof one === 'object' && one !== null ? (one as Record<string, unknown>)[field] : undefined
    return typeof found === 'string' || typeof found === 'number' || typeof found === 'boolean'
      ? String(found)
      : whole
  })
  return named.replace(/%(.)/g, (_whole, kind: string) => {
    if (kind === '%') return '%'
    if (kind === '#') return String(index)
    if (kind === '$') return String(index + 1)
    if (kind === 's' || kind === 'd' || kind === 'i') return String(values.shift())
    throw new ChecksProblem(
      `"${title}": name each case by $field of an object, or by %s; %${kind} is not supported`,
    )
  })
}

function readMeta(name: string, meta: Record<string, unknown>): Declared {
  const { rung, points, expected, why, hints, section = null, reference = null } = meta
  const reject = (what: string) => {
    throw new ChecksProblem(`"${name}" needs ${what} in its meta`)
  }
  if (rung !== 1 && rung !== 2 && rung !== 3 && rung !== 4) return reject('rung: 1, 2, 3 or 4')
  if (typeof points !== 'number' || !Number.isInteger(points) || points < 1)
    return reject('points: a whole number, 1 or more')
  if (typeof expected !== 'string' || expected === '')
    return reject('expected: what a right answer does, one sentence')
  if (typeof why !== 'string' || why === '') return reject('why: why anything else is wrong, one sentence')
  if (!Array.isArray(hints) || hints.length === 0 || !hints.every((hint) => typeof hint === 'string'))
    return reject('hints: a list of one sentence or more')
  if (section !== null && typeof section !== 'string') return reject('section: a heading of its lesson')
  if (reference !== null && !isCost(reference))
    return reject('reference: { messages, syncs, how }, what the solution spends and on what')
  return {
    name,
    rung,
    points,
    expected,
    hints,
    section,
    reference,
    ...(meta['happyPath'] === true && { isHappyPath: true }),
    ...(meta['generated'] === true && { isGenerated: true }),
  }
}

function isCost(value: unknown): value is ReferenceCost {
  const { messages, syncs, how } = (value ?? {}) as Partial<Record<keyof ReferenceCost, unknown>>
  return Number.isInteger(messages) && Number.isInteger(syncs) && typeof how === 'string' && how !== ''
}
