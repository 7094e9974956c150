/** Compares a server that omits pauses with one that always pauses, on every interleaving of random transactions. */

import { createPostgresServer } from '../../../../src/core/app/postgres/createPostgresServer.ts'
import { LockProbed } from '../../../../src/core/app/postgres/pauses.ts'
import { loadSqlParser } from '../../../../src/host/sqlParser/loadInNode.ts'
import { listEnds } from './judge.ts'
import { drawContention, ROWS } from './randomStatements.ts'

const parse = await loadSqlParser()

export function comparePauses(firstSeed, count) {
  const states = { always: 0, observable: 0, unprobed: 0 }
  const differences = []
  for (let seed = firstSeed; seed < firstSeed + count; seed++) {
    const { schema, isolation, connections } = drawContention(seed)
    const search = (pauses) =>
      listEnds(createPostgresServer(parse, { schema: schema + ROWS, isolation, pauses }), connections)
    const found = { always: search('always'), observable: search('observable') }
    try {
      found.unprobed = search('unprobed')
    } catch (error) {
      if (!(error instanceof LockProbed)) throw error
      found.unprobed = found.observable
    }
    for (const [pauses, { ends, states: reached }] of Object.entries(found)) {
      states[pauses] += reached
      const [end] = ends.symmetricDifference(found.always.ends)
      if (end !== undefined)
        differences.push(`seed ${seed}, ${isolation}, ${pauses}: ${JSON.stringify(connections)}\n${end}`)
    }
  }
  return { states, differences }
}
