/** Finds the signs that an invariant could never have failed, such as a misspelled key or result. */
import { SHARED_SLOT } from '../../base/app/names.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { isShownToFail } from '../check/isShownToFail.ts'
import { isFaultReply } from '../process/clients/sendCall.ts'
import type { ChangedVariable } from '../process/moduleMemory.ts'
import { AppProblem, type Command, classify, type Remark, type Warning } from '../process/program.ts'
import { decode, encode, stripOutcome } from '../process/values.ts'
import { listTargets } from '../replay/describeCall.ts'
import type { AnsweredCall, InvariantEvidence } from './evidence.ts'
import type { AppSearch } from './searchApp.ts'

const UNDEFINED = encode(undefined)
const TYPE_NAMES = ['string', 'number', 'boolean', 'object', 'undefined', 'bigint']

/** Call it only after a complete search. Heuristic signs are reported only for an invariant that has no precise one. */
export function listInvariantWarnings(search: AppSearch): Warning[] {
  const contents = collectContents(search)
  return [...search.evidence.byInvariant].flatMap(([name, observed]) => {
    const sites = [...search.evaluator.reads.get(name)!.sites]
    const context: InvariantContext = {
      search,
      name,
      observed,
      sites,
      site: sites[0] ?? search.model.check.site,
      contents,
    }
    const edges = [...observed.edges.keys()]
    const precise = [
      ...edges.flatMap(({ effects }) => effects.warnings),
      ...classify('weak-invariant', findUndefinedResults(context)),
      ...classify('misspelling', [...findMissingKeys(context), ...findUnknownWords(context)]),
      ...classify(
        'own-memory',
        findForeignMemory(search, name).map((variable) => warnOfForeignMemory(context, variable.name)),
      ),
    ]
    // The heuristics also fire when a fix has removed what the invariant looks for, so they are skipped if another
    // check shows that it can fail.
    return precise.length > 0 || isShownToFail(name, search.model.app.checks)
      ? precise
      : [
          ...classify('comparison', findMismatches(context)),
          ...classify('weak-invariant', findConstantInputs(context)),
        ]
  })
}

interface InvariantContext {
  readonly search: AppSearch
  readonly name: string
  readonly observed: InvariantEvidence
  readonly sites: readonly number[]
  /** Where to report a warning about the invariant as a whole: its first site. */
  readonly site: number
  readonly contents: readonly Contents[]
}

/** For each table, key or field of a server, its encoded values in all committed states. `''` means absent. */
type Contents = Map<string, Set<string>>

function collectContents({ model, evidence }: AppSearch): Contents[] {
  return model.servers.map((server, i) => {
    const states = new Set([...evidence.serverStates[i]!].map((state) => server.getCommitted(state)))
    const contents: Contents = new Map()
    const counts = new Map<string, number>()
    for (const state of states) {
      const view = server.view(state, 0)
      for (const [name, value] of Object.entries(
        server.declaration.kind === 'redis' ? view['keys']! : view,
      )) {
        contents.set(name, (contents.get(name) ?? new Set<string>()).add(encode(value)))
        counts.set(name, (counts.get(name) ?? 0) + 1)
      }
    }
    for (const [name, count] of counts) if (count < states.size) contents.get(name)!.add('')
    return contents
  })
}

function findUndefinedResults({ search, name, observed, site }: InvariantContext): Remark[] {
  return [...observed.results.keys()].flatMap((request) => {
    const results = search.evidence.listResults(request)
    if (!results.every((result) => stripOutcome(result) === UNDEFINED || isFaultReply(result))) return []
    const asksForErrors = [...search.evaluator.reads.get(name)!.variables].includes('Error')
    return asksForErrors
      ? []
      : {
          site,
          text: sentence`${data(name)} reads the result of ${data(request)}, which is always undefined; is a return missing?`,
        }
  })
}

function findMissingKeys({ search, name, observed, contents }: InvariantContext): Remark[] {
  return listAnsweredCalls(observed).flatMap(({ call }) => {
    const server = search.model.app.servers[call.server]!
    const [missing] =
      server.kind === 'redis' && call.isRead
        ? listTargets(server, call).filter((key) => !contents[call.server]!.has(key))
        : []
    return missing === undefined
      ? []
      : {
          site: call.site,
          text: sentence`${data(name)} reads the key ${data(`'${missing}'`)}, which never exists`,
        }
  })
}

/** A word that only an invariant mentions is probably misspelled. */
function findUnknownWords({ search, name, sites, contents }: InvariantContext): Remark[] {
  const ran = search.evidence.collectVisitedSites()
  const known = collectKnownText(search, contents, ran)
  const words = new Set(known.match(/[a-z]+/gi))
  const isKnown = (text: string): boolean =>
    known.includes(text) && text.match(/[a-z]+/gi)!.every((word) => words.has(word))
  return sites
    .filter((site) => !ran.has(site))
    .flatMap((site) => {
      const literals = search.model.app.program.sites[site]!.strings.flatMap(listLiterals)
      const unknown = literals.find((text) => /^[a-z][\w :-]*$/i.test(text) && !isKnown(text))
      return unknown === undefined
        ? []
        : {
            site,
            text: sentence`${data(name)} mentions ${data(`'${unknown}'`)}, which occurs in no other code, data or result`,
          }
    })
}

/** Joins all strings from outside the invariants' own lines. `ran` has the sites that the application has run. */
function collectKnownText(search: AppSearch, contents: readonly Contents[], ran: Set<number>): string {
  const { model, evidence, evaluator } = search
  const all = model.app.program.sites
  const nameLine = (site: number): string => `${all[site]!.file}:${all[site]!.line}`
  const invariantSites = [...evaluator.reads.values()].flatMap((reads) => [...reads.sites])
  const invariantLines = new Set(invariantSites.filter((site) => !ran.has(site)).map(nameLine))
  return [
    ...all.flatMap(({ strings }, site) =>
      ran.has(site) || !invariantLines.has(nameLine(site)) ? strings : [],
    ),
    ...contents.flatMap((content) => [...content].flatMap(([key, values]) => [key, ...values])),
    ...model.requests.flatMap((request) => [request, ...evidence.listResults(request)]),
    ...listStatements(search),
    ...TYPE_NAMES,
  ].join('\n')
}

/** Returns the quoted values in a query, except for intervals. Any other string is its own only literal. */
function listLiterals(text: string): string[] {
  if (!/^\s*(?:SELECT|WITH)\s/i.test(text)) return [text]
  return Array.from(text.replace(/interval '.*?'/gi, '').matchAll(/'([^']*)'/g), ([, inner]) => inner!)
}

/** Returns the invariants' SQL without its literals. The server has accepted these words, so none is misspelled. */
function listStatements({ model, evidence }: AppSearch): string[] {
  return [...evidence.byInvariant.values()]
    .flatMap(listAnsweredCalls)
    .filter(({ call }) => model.app.servers[call.server]!.kind === 'postgres')
    .map(({ call }) => String(decode<Command>(call.command)[1]).replace(/'[^']*'/g, ''))
}

/** Finds the comparisons whose operands had different types in every evaluation. */
function findMismatches({ observed, search }: InvariantContext): Remark[] {
  const examples = new Map<number, string | null>()
  for (const { effects } of observed.edges.keys())
    for (const [site, example] of effects.mismatches)
      if (examples.get(site) !== null) examples.set(site, example)
  return [...examples].flatMap(([site, example]) =>
    example === null || search.model.app.program.sites[site]!.testsPresence
      ? []
      : {
          site,
          text: sentence`the two sides of this comparison never have the same type, as in ${data(example)}`,
        },
  )
}

/** Warns if no result is read, and every table, key, field and variable that is read has only ever had one value. */
function findConstantInputs({ search, name, observed, site, contents }: InvariantContext): Remark[] {
  const { model } = search
  const changes = (server: number, target: string): boolean => (contents[server]!.get(target)?.size ?? 0) > 1
  const seesChange = ({ call }: AnsweredCall): boolean => {
    const server = model.app.servers[call.server]!
    const targets = server.kind === 'api' ? [...contents[call.server]!.keys()] : listTargets(server, call)
    return targets.some((target) => changes(call.server, target))
  }
  const { variables } = search.evaluator.reads.get(name)!
  const sees =
    observed.results.size > 0 ||
    listAnsweredCalls(observed).some(seesChange) ||
    [...observed.fields.keys()].some((field) =>
      changes(Number.parseInt(field, 10), field.replace(/^\d+ /, '')),
    ) ||
    search.evidence.edges.keys().some(({ to }) => to.changes.some((variable) => variables.has(variable.name)))
  return sees ? [] : [{ site, text: sentence`${data(name)} reads nothing that ever changes` }]
}

function listAnsweredCalls({ edges }: InvariantEvidence): AnsweredCall[] {
  return [...edges.values()].filter((reply) => reply !== null)
}

/** Returns the variables that an invariant mentions, and that have changed in a process whose memory it can't see. */
function findForeignMemory({ evidence, evaluator }: AppSearch, invariant: string): ChangedVariable[] {
  const { variables } = evaluator.reads.get(invariant)!
  return [...evidence.edges.keys()].flatMap(({ to }) =>
    to.slot === SHARED_SLOT ? [] : to.changes.filter(({ name }) => variables.has(name)),
  )
}

function warnOfForeignMemory(
  { name, site }: Pick<InvariantContext, 'name' | 'site'>,
  variable: string,
): Remark {
  return {
    site,
    text: sentence`${data(name)} sees only the initial value of "${data(variable)}", because each process has its own copy; record effects in a fakeApi`,
  }
}

/**
 * Throws an `AppProblem` if an invariant's own code, as opposed to a handler that it calls, mentions a variable that
 * changes in another process. It would see only the initial value, so neither a pass nor a violation could be trusted.
 */
export function requireOwnMemory(search: AppSearch): void {
  const ran = search.evidence.collectVisitedSites()
  for (const [name, { sites }] of search.evaluator.reads)
    for (const variable of findForeignMemory(search, name).filter(({ value }) => value !== null)) {
      const site = [...sites].find(
        (one) => !ran.has(one) && search.model.app.program.sites[one]!.names.includes(variable.name),
      )
      if (site !== undefined)
        throw new AppProblem('invalid', warnOfForeignMemory({ name, site }, variable.name).text, site)
    }
}
