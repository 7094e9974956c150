/** The `client` command, which gives a client a list of requests to send one at a time. */
import { sentence } from '../../base/text/localizableText.ts'
import { requestBody } from '../../world/protocol.ts'
import { findNode } from '../nodeNames.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { createCluster } from '../replayRun.ts'
import { type Command, NOTHING, type Session } from '../session.ts'
import { endOf, fieldValue, oneOf, setting } from '../words.ts'
import { request } from './request.ts'

export const client: Command = {
  name: 'client',
  usage: 'client CLIENT NODE TYPE [field=VALUE...] [then NODE TYPE [field=VALUE...]]...',
  says: 'Adds a scripted client, which sends each request once the previous one has a response. Use it before the first step.',
  example: 'client ann s1 put value=A then s2 get',
  run(session, words) {
    const { origin, budgets, moments, model } = session.current
    const [name, ...rest] = words
    // Don't suggest `ann` if the cluster has a node with that name.
    const example = model.cluster.names.includes('ann') ? 'client' : 'ann'
    if (name === undefined || name.text === 'then')
      throw new ScenarioProblem(
        name?.column ?? 'client '.length,
        sentence`expected the name of a client, such as "${example}"`,
        example,
      )
    if (moments.length > 0)
      throw new ScenarioProblem(
        name.column,
        sentence`scripted clients must be added before the first step, and this run has ${moments.length}; use request`,
        'request',
      )
    if (model.cluster.names.includes(name.text))
      throw new ScenarioProblem(
        name.column,
        sentence`${name.text} is a node; a client may have any other name`,
        example,
      )
    const requests = splitAtThen(rest).map((part) => parseRequest(session, part, endOf(words)))
    createCluster(session, { ...origin, clients: { ...origin.clients, [name.text]: requests } }, budgets)
    return { ...NOTHING, note: `${name.text} asks ${requests.length} times` }
  },
  complete(session, before) {
    if (before.length === 0) return request.complete(session, before)
    const from = Math.max(0, before.lastIndexOf('then'))
    const options = request.complete(session, ['', ...before.slice(from + 1)])
    return before.length - from > 2 ? ['then', ...options] : options
  },
}

function parseRequest(session: Session, [to, type, ...fields]: readonly Word[], end: number) {
  const { model } = session.current
  const node =
    to === undefined
      ? oneOf(to, model.cluster.names, 'node', end)
      : (findNode(session.current, to.text) ?? oneOf(to, model.cluster.names, 'node'))
  const kind = oneOf(type, Object.keys(model.protocol.requests ?? {}), 'request', end)
  const defaults = model.protocol.requests![kind]!.fields
  const given = fields.map((word) => {
    const set = setting(word)
    if (set === null)
      throw new ScenarioProblem(
        word.column,
        sentence`expected FIELD=VALUE or "then", found "${word.text}"`,
        'then',
      )
    return [set.name, fieldValue(defaults[set.name], set.value.text)] as const
  })
  return { to: node, body: requestBody(model.protocol, kind, Object.fromEntries(given)) }
}

function splitAtThen(words: readonly Word[]): readonly (readonly Word[])[] {
  const parts: Word[][] = [[]]
  for (const word of words)
    if (word.text === 'then') parts.push([])
    else parts.at(-1)!.push(word)
  return parts
}
