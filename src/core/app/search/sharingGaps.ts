/**
 * Unless a check sets `processes`, each request has its own clients. If the code does something that the other users of
 * a client would notice, we search again with shared ones, and report a gap if that fails. Otherwise it is a warning,
 * because more requests might still show the harm.
 */
import { data, joined, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { AppModel, retryAfterRefinement } from '../model/appModel.ts'
import type { Command, Remark, Warning } from '../process/program.ts'
import { decode } from '../process/values.ts'
import { AppSearch } from './searchApp.ts'

export function findSharingGaps(search: AppSearch): Warning[] {
  const { app, check, requests } = search.model
  const sign = check.processes === null && requests.length > 1 ? findSign(search) : undefined
  if (sign === undefined) return []
  const shared = new AppModel(app, { ...check, processes: 'one', expect: 'held' })
  const accepted = check.accept.includes('sharing')
  const finding = accepted ? null : retryAfterRefinement(() => new AppSearch(shared, search.options).run())
  const parts: LocalizableText[] = [sign.text]
  if (finding?.kind === 'violated') parts.push(sentence`sharing it violates ${data(finding.invariant)}`)
  if (!accepted)
    parts.push(sentence`add ${data("processes: 'one'")}, or ${data("'many'")} if each has its own server`)
  return [
    { kind: finding?.kind === 'held' ? 'own-memory' : 'sharing', site: sign.site, text: joined(parts, '; ') },
  ]
}

function findSign({ model: { check }, evidence }: AppSearch): Remark | undefined {
  const effects = evidence.listRaceEdges().map((edge) => edge.effects)
  const calls = [...evidence.edges.values()].flatMap((answered) => answered?.call ?? [])
  const [change] = [
    ...calls.filter(({ command }) => decode<Command>(command)[0] === 'WATCH'),
    ...effects
      .flatMap(({ sharedChanges }) => sharedChanges)
      .filter(({ actor }) => check.requests.includes(actor)),
    ...effects.flatMap(({ warnings }) => warnings).filter(({ kind }) => kind === 'leftover'),
  ]
  if (change !== undefined)
    return {
      site: change.site,
      text: sentence`this affects every request that shares the client, but here each has its own`,
    }
  return effects.some(({ poolRoom }) => poolRoom < check.requests.length)
    ? { site: check.site, text: sentence`the requests never compete for the pool, because each has its own` }
    : undefined
}
