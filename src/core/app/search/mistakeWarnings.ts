/** Finds likely mistakes in a check's statements, keys and schema that would keep a bug from showing. */

import { data, sentence } from '../../base/text/localizableText.ts'
import { nearest } from '../../base/text/text.ts'
import { type Call, type Command, classify, type Remark, type Warning } from '../process/program.ts'
import { decode, isRejection, readSettlement } from '../process/values.ts'
import { listTargets, quoteValue } from '../replay/describeCall.ts'
import type { AppSearch } from './searchApp.ts'

/** Examines each call that got a reply, whether the application or an invariant made it. */
export function listMistakeWarnings(search: AppSearch): Warning[] {
  const { edges, byInvariant } = search.evidence
  const calls = [edges, ...byInvariant.values().map((observed) => observed.edges)].flatMap((all) =>
    [...all.values()].flatMap((reply) => reply?.call ?? []),
  )
  return [
    ...classify('comparison', findNullComparisons(search, calls)),
    ...classify('misspelling', findMismatchedKeys(search, calls)),
    ...classify('uncaught', findUncaughtErrors(search)),
  ]
}

function findNullComparisons({ model }: AppSearch, calls: readonly Call[]): Remark[] {
  return calls.flatMap(({ server, command, site }) => {
    if (model.app.servers[server]!.kind !== 'postgres') return []
    const sql = String(decode<Command>(command)[1]).replace(/'[^']*'/g, '')
    // After SET or a comma, `= NULL` is an assignment, so only the keywords of a condition are matched.
    const [, comparison] =
      /\b(?:WHERE|AND|OR|ON|HAVING)[\s(]+([\w."]+\s*(?:!?=|<>)\s*NULL)\b/i.exec(sql) ?? []
    return comparison === undefined
      ? []
      : { site, text: sentence`${data(comparison)} is never true; use IS NULL or IS NOT NULL` }
  })
}

/** Finds a Redis key that is read but never stored, while a similar one is stored but never read. */
function findMismatchedKeys({ model, evidence }: AppSearch, calls: readonly Call[]): Remark[] {
  return model.servers.flatMap((server, i) => {
    if (server.declaration.kind !== 'redis') return []
    const stored = new Set(
      [...evidence.serverStates[i]!].flatMap((state) => Object.keys(server.view(state, 0)['keys']!)),
    )
    const reads = calls
      .filter((call) => call.server === i && call.isRead)
      .flatMap((call) => listTargets(server.declaration, call).map((key) => ({ key, site: call.site })))
    const unread = [...stored].filter((key) => !reads.some((read) => read.key === key))
    return reads.flatMap(({ key, site }) => {
      // Keys that differ only in an id, such as two users' keys, belong to different things.
      const meant = stored.has(key)
        ? null
        : nearest(
            key,
            unread.filter((other) => stripId(other) !== stripId(key)),
          )
      return meant === null
        ? []
        : {
            site,
            text: sentence`the key ${data(`'${key}'`)} never exists, and ${data(`'${meant}'`)} is never read`,
          }
    })
  })
}

function stripId(key: string): string {
  return key.replace(/:[^:]*$/, '')
}

/** An uncaught constraint violation may be all that stops the race. It is accepted if an invariant mentions `Error`. */
function findUncaughtErrors({ model, evidence, evaluator }: AppSearch): Remark[] {
  if (evaluator.reads.values().some(({ variables }) => variables.has('Error'))) return []
  return model.requests.flatMap((request) => {
    const violation = evidence
      .listResults(request)
      .filter(isRejection)
      .map((result) => readSettlement<{ constraint?: string }>(result))
      .find(({ constraint }) => constraint !== undefined)
    return violation === undefined
      ? []
      : {
          site: model.check.site,
          text: sentence`a request can fail with ${data(quoteValue(violation))}, which nothing catches`,
        }
  })
}
