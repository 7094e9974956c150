/** The `request` command, which sends a client request to a node. */

import type { Json } from '../../base/canonical.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { requestBody } from '../../world/protocol.ts'
import { requireHandler } from '../../world/strictModel.ts'
import { ScenarioProblem } from '../problem.ts'
import { type Command, NOTHING } from '../session.ts'
import { endOf, fieldValue, listOrNone, oneOf, setting } from '../words.ts'
import { nodeOf } from './nodeWords.ts'

export const request: Command = {
  name: 'request',
  usage: 'request CLIENT NODE TYPE [field=VALUE...]',
  says: 'Sends a client request, which stays in flight until it is delivered.',
  example: 'request client tm begin tx=t1',
  run(session, words) {
    const { model } = session.current
    const [client, , type, ...fields] = words
    if (client === undefined)
      throw new ScenarioProblem(
        endOf(words) || 'request '.length,
        'expected the name of a client, such as "client"',
        'client',
      )
    if (model.cluster.names.includes(client.text))
      throw new ScenarioProblem(
        client.column,
        sentence`${client.text} is a node; a request comes from a client, which may have any other name`,
        'client',
      )
    const node = nodeOf(session, words, 1)
    const kind = oneOf(type, Object.keys(model.protocol.requests ?? {}), 'request', endOf(words))
    const defaults = model.protocol.requests![kind]!.fields
    const given: Record<string, Json> = {}
    for (const word of fields) {
      const set = setting(word)
      if (set === null) {
        const unset = Object.keys(defaults).find((field) => !Object.hasOwn(given, field))
        throw new ScenarioProblem(
          word.column,
          sentence`expected FIELD=VALUE, found "${word.text}"; the fields of ${kind}: ${listOrNone(Object.keys(defaults))}`,
          unset === undefined ? null : `${unset}=${word.text}`,
        )
      }
      given[set.name] = fieldValue(defaults[set.name], set.value.text)
    }
    const body = requestBody(model.protocol, kind, given)
    if (model.protocol.strict) requireHandler(model, { to: node, body })
    const step = session.take({ kind: 'request', client: client.text, to: node, body }, client.column)
    return { ...NOTHING, note: `${step.sent.length} message in flight to ${node}` }
  },
  complete(session, before) {
    const model = session.run?.model
    if (model === undefined) return []
    const requests = model.protocol.requests ?? {}
    if (before.length === 0) return ['client']
    if (before.length === 1) return model.cluster.names
    const role = model.cluster.roleOf[before[1]!]
    if (before.length === 2) return Object.keys(requests).filter((type) => requests[type]!.to === role)
    return Object.entries(requests[before[2]!]?.fields ?? {}).map(
      ([field, value]) => `${field}=${String(value)}`,
    )
  },
}
