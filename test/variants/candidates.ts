/** Writes the searches of the bug table and of the lessons as scenario commands that may expose a variant. */
import { join } from 'node:path'
import { tokenOf } from '../../src/core/run/trace/token.ts'
import { commands } from '../../src/core/scenario/commands/index.ts'
import { replaceRules } from '../../src/core/scenario/find/rehearsal.ts'
import { changesRun, effectOf } from '../../src/core/scenario/session.ts'
import type { RuleOverride } from '../../src/core/world/model.ts'
import { variant } from '../../src/core/world/protocol.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { cellsOf, type Lesson } from '../../src/lessons/format/lesson.ts'
import { commandsOf, flawedRuns } from '../../src/lessons/run/claims/claimFlaws.ts'
import { traceTo } from '../core/protocols/traces.ts'
import { modelOf, paramsFor, protocolOf, searchFor } from './bugRows.ts'
import { FUZZED } from './findBug.ts'
import type { VariantSearch } from './variantSearch.ts'

/** Set-up lines, followed by an `explore`, `fuzz` or `check`. Without a property, it tries each of them. */
export type Candidate = readonly string[]

const FEW_LINES = 7

/** The settings whose names aren't the field's name in kebab case. */
const WORDS: { readonly [field: string]: string } = {
  wire: 'network',
  duplicates: 'dups',
  duplicate: 'dups',
  traitors: 'byzantine',
  crashInside: 'inside',
  driftPpm: 'drift',
}

const lessonRuns = loadCourse(join(packageRoot(), 'lessons')).lessons.flatMap(listRuns)

/** Yields the most readable candidates first. Some are invalid, because commands can't express every search. */
export function* listCandidates(faulty: RuleOverride): Generator<Candidate> {
  const { protocol, rule, name } = faulty
  const rules = [`${rule}=${name}`]
  const listed = searchFor(`${protocol}/${rules[0]}`, faulty)
  const search = { ...listed, params: paramsFor(protocol, listed.params) }
  const withRule = lessonRuns
    .filter(([first]) => first!.split(' ').includes(`rule.${rules[0]}`))
    .map((lines) => replaceRules(lines, rules))
    .sort((a, b) => a.length - b.length)
  const taught = withRule.filter(([first]) => first!.split(' ')[1] === protocol)
  const declared = (protocolOf(protocol).tolerates ?? []).map((one) => writeSetup(faulty, one))
  const isPlain = search.from === undefined
  if (isPlain && search.within) yield writeSearch(faulty, search, 0)
  yield* taught.filter((lines) => lines.length <= FEW_LINES)
  if (!isPlain || !search.within) yield writeSearch(faulty, search, 100)
  for (const setup of declared) yield [setup[0]!, 'fuzz seeds=60 tolerated=yes']
  if (!search.within) yield writeSearch(faulty, search, 100, 'strategy=rounds')
  yield* taught.filter((lines) => lines.length > FEW_LINES)
  // A protocol may share the rule with the one that the lesson runs.
  for (const [first, ...rest] of taught.length === 0 ? withRule : [])
    yield [first!.replace(/ \S+/, ` ${protocol}`), ...rest]
  if (!search.within) yield writeSearch(faulty, search, 2000)
  for (const setup of declared) yield [setup[0]!, 'fuzz seeds=500 tolerated=yes']
}

/** Returns each command of a lesson that judges a run, with the commands that have led to the run. */
function listRuns(lesson: Lesson): Candidate[] {
  const scripts = cellsOf(lesson).flatMap((cell) => {
    if (cell.kind === 'scenario') return [commandsOf(lesson, cell.id)]
    if (cell.kind !== 'claim') return []
    return (cell.flaws ?? []).flatMap(({ cell, words }) => flawedRuns(lesson, cell, null, words, true))
  })
  const runs = scripts.flatMap((script) =>
    script.flatMap((line, i) => {
      const start = script.slice(0, i).findLastIndex((one) => one.startsWith('cluster '))
      const effect = effectOf(line, commands)
      if (start < 0 || !['searches', 'checks', 'simulates'].includes(effect)) return []
      const setup = script.slice(start, i + 1).filter((one) => changesRun(one, commands))
      const last = /^(?:explore|fuzz|check)\b/.test(line) ? line : 'check'
      return [
        [...setup.filter((one) => !/^(?:note|save) /.test(one)), last].join('\n').replaceAll(/ +/g, ' '),
      ]
    }),
  )
  return [...new Set(runs)].map((text) => text.split('\n'))
}

function writeSearch(
  faulty: RuleOverride,
  search: VariantSearch,
  seeds: number,
  ...more: string[]
): Candidate {
  const { within, limits = {}, liveness, properties = [] } = search
  const named = liveness === undefined ? properties.map(({ name }) => name) : [liveness]
  // Invariants need no time for recovery, which would take up most of each run.
  const invariants = modelOf(protocolOf(faulty.protocol), search)
    .properties.filter(({ judge }) => FUZZED.includes(judge.kind))
    .map(({ name }) => name)
  const fuzzed = liveness === undefined ? [...invariants, 'calm=0'] : named
  const words = within
    ? ['explore', ...named, ...writeSettings(within)]
    : ['fuzz', ...fuzzed, `seeds=${seeds}`, ...writeSettings(limits), ...more]
  const script = search.script?.split(/\s*[;\n]\s*/) ?? []
  const setup = search.from && !search.script ? [writeReplay(faulty, search)] : writeSetup(faulty, search)
  return [...setup, ...script, words.join(' ')]
}

function writeSetup({ protocol, rule, name }: RuleOverride, search: Omit<VariantSearch, 'limits'>): string[] {
  const { names = [], params = {}, overrides = {}, options = {}, clients = {}, asks = [] } = search
  const settings = [
    ...writeFields(params),
    ...Object.entries(overrides).flatMap(([node, own]) => writeFields(own).map((word) => `${node}.${word}`)),
    ...writeSettings(options),
  ]
  const writeRequest = (to: string, { type, ...fields }: { readonly type: string }): string =>
    [to, type, ...writeFields(fields)].join(' ')
  return [
    ['cluster', protocol, ...names, ...settings, `rule.${rule}=${name}`].join(' '),
    ...Object.entries(clients).map(
      ([client, all]) =>
        `client ${client} ${all.map(({ to, body }) => writeRequest(to, body)).join(' then ')}`,
    ),
    ...asks.map(
      ([to, body], i) => `request ${names.includes('c1') ? 'user' : 'c'}${i + 1} ${writeRequest(to, body)}`,
    ),
  ]
}

function writeReplay({ protocol, rule, name, is }: RuleOverride, search: VariantSearch): string {
  const model = modelOf(variant(protocolOf(protocol), name, { [rule]: is }), search)
  const token = tokenOf({
    program: protocol,
    rules: [`${rule}=${name}`],
    names: model.cluster.names,
    params: model.params,
    options: search.options ?? {},
    clients: search.clients,
    trace: traceTo(search.from!(model)),
  })
  return `replay ${token}`
}

function writeFields(fields: object): string[] {
  return Object.entries(fields).map(
    ([name, value]) => `${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
  )
}

function writeSettings(settings: object): string[] {
  return Object.entries(settings).map(([field, value]) => {
    const word = WORDS[field] ?? field.replace(/Ms$/, '').replaceAll(/[A-Z]/g, (c) => `-${c.toLowerCase()}`)
    if (field === 'driftPpm') return `${word}=${value / 1_000_000}`
    if (!Array.isArray(value)) return `${word}=${value === Number.POSITIVE_INFINITY ? 'any' : value}`
    return `${word}=${value.join({ drift: '/', delay: '..' }[word] ?? ',')}`
  })
}
