/**
 * Writes `lessons/known-violations.json` anew, with commands for each faulty variant that the quick search misses. Run it
 * with `npm run violations`.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { catchError } from '../../src/core/base/errors.ts'
import { alternatives, protocols } from '../../src/core/protocols/index.ts'
import { commands } from '../../src/core/scenario/commands/index.ts'
import { findTolerance } from '../../src/core/scenario/faultModel.ts'
import {
  KNOWN_VIOLATIONS,
  MAX_KNOWN_STATES,
  QUICK,
  searchAfter,
} from '../../src/core/scenario/find/findViolation.ts'
import { Rehearsal, replaceRules } from '../../src/core/scenario/find/rehearsal.ts'
import { ScenarioProblem } from '../../src/core/scenario/problem.ts'
import { type Result, Session } from '../../src/core/scenario/session.ts'
import type { RuleOverride } from '../../src/core/world/model.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { type Candidate, listCandidates } from './candidates.ts'

const FILE = join(packageRoot(), 'lessons/known-violations.json')

const MAX_STATES = 300_000
/** The correct protocol must pass this many runs, which begin with the seed that exposes the variant. */
const CONTROL_SEEDS = 30

const controls = new Map<string, Result['verdicts']>()
const rows: string[] = []

for (const faulty of alternatives.filter(({ safe }) => !safe)) {
  const key = `${faulty.protocol} ${faulty.rule}=${faulty.name}`
  const { session } = play([`cluster ${key.replace(' ', ' rule.')}`])!
  const isQuick = searchAfter(new Rehearsal(session), [], QUICK) !== null
  const lines = isQuick ? null : (confirm(KNOWN_VIOLATIONS[key]) ?? findCommands(faulty))
  if (!isQuick) rows.push(`  ${JSON.stringify(key)}: ${JSON.stringify(lines)}`)
  console.log(key, isQuick ? 'quick' : (lines?.at(-1) ?? 'NOT FOUND'))
}
writeFileSync(FILE, `{\n${rows.join(',\n')}\n}\n`)

/** The present commands are tried first, since finding others can take minutes. */
function confirm(lines: readonly string[] | null = null): readonly string[] | null {
  const isExposed = lines !== null && play(lines)?.verdicts.some(isViolated) === true
  return isExposed && !judgeCorrect(lines).some(isViolated) ? lines : null
}

function findCommands(faulty: RuleOverride): readonly string[] | null {
  for (const candidate of listCandidates(faulty)) {
    // Invariants are much cheaper to check, and their counterexamples are easier to follow.
    const lines = narrow(candidate, true) ?? narrow(candidate, false)
    if (lines !== null) return lines
  }
  return null
}

/** Reduces a candidate to one property that only the variant violates, and to a search that ends quickly. */
function narrow(candidate: Candidate, isAboutSafety: boolean): readonly string[] | null {
  const setup = candidate.slice(0, -1)
  const [command, ...words] = candidate.at(-1)!.split(' ')
  const session = play(setup)?.session
  if (session === undefined) return null
  const { model } = session.current
  const all = words.filter((word) => word.includes('='))
  const settings = all.filter((word) => !/^(?:worlds|states|seeds?|workers|show|shrink)=/.test(word))
  const seeds = all.filter((word) => /^seeds?=/.test(word))
  const firstSeed = Number(all.find((word) => word.startsWith('seed='))?.slice('seed='.length) ?? 1)
  const named = words.filter((word) => !word.includes('='))
  const excepted = words.includes('tolerated=yes') ? (findTolerance(model)?.except ?? {}) : {}
  let properties = named.length > 0 ? named : model.properties.map(({ name }) => name)
  const isSafety = (name: string): boolean =>
    model.properties.some((one) => one.name === name && one.judge.kind === 'always')
  properties = properties.filter((name) => !(name in excepted) && isSafety(name) === isAboutSafety)
  const rehearsal = new Rehearsal(session)
  const write = (names: readonly string[], ...bounds: string[]): string =>
    [command, ...names, ...bounds, ...settings].join(' ')
  const search = (line: string): Result | null => tryLine(rehearsal.copy(), line)
  for (const states of command === 'explore' ? [MAX_KNOWN_STATES / 4, MAX_STATES] : [0])
    while (properties.length > 0) {
      const bounds = states > 0 ? [`states=${states}`] : command === 'fuzz' ? [...seeds, 'shrink=false'] : []
      const result = search(write(properties, ...bounds))
      const [first] = (result?.verdicts ?? [])
        .filter(({ kind, property }) => kind === 'broken' && properties.includes(property))
        .sort((a, b) => (a.steps || Number.MAX_VALUE) - (b.steps || Number.MAX_VALUE))
      if (first === undefined) break
      const { property } = first
      properties = properties.filter((name) => name !== property)
      const seed = `seed=${firstSeed + rehearsal.runs - 1}`
      const limit = `states=${MAX_KNOWN_STATES / 2}`
      const wider = { fuzz: [seed, `seeds=${CONTROL_SEEDS}`, 'shrink=false'], explore: [limit] }
      const correct = judgeCorrect([...setup, write([property], ...(wider[command as 'fuzz'] ?? []))])
      if (correct.length === 0 || correct.some(isViolated)) continue
      if (command === 'check') return [...setup, write([property])]
      if (command === 'fuzz') return [...setup, write([property], seed, 'seeds=1')]
      if (search(write([property], limit))?.verdicts.some(isViolated))
        return [...setup, correct[0]!.kind === 'held' ? write([property]) : write([property], limit)]
      const verdict = result!.found!.find((one) => one.property === property)!
      const replay = [
        `replay ${session.token(verdict.kind === 'broken' ? verdict.trace : [])}`,
        `check ${property}`,
      ]
      if (play(replay)?.verdicts.some(isViolated) && !judgeCorrect(replay).some(isViolated)) return replay
    }
  return null
}

function judgeCorrect(lines: readonly string[]): Result['verdicts'] {
  const corrected = replaceRules(lines, [])
  const key = corrected.join('\n')
  if (!controls.has(key)) controls.set(key, play(corrected)?.verdicts ?? [])
  return controls.get(key)!
}

/** Returns null if a line is rejected. */
function play(lines: readonly string[]): { session: Session; verdicts: Result['verdicts'] } | null {
  const session = new Session({ protocols, alternatives, commands })
  let verdicts: Result['verdicts'] = []
  for (const line of lines) {
    const result = tryLine(session, line)
    if (result === null) return null
    verdicts = result.verdicts
  }
  return { session, verdicts }
}

function tryLine(session: Session, line: string): Result | null {
  const result = catchError(ScenarioProblem, () => session.execute(line))
  if (!(result instanceof ScenarioProblem)) return result
  console.log(`  skipped "${line.slice(0, 80)}": ${result.message.slice(0, 120)}`)
  return null
}

function isViolated({ kind }: Result['verdicts'][number]): boolean {
  return kind === 'broken'
}
