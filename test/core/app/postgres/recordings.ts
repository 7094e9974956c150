/** Judges recordings of a real PostgreSQL. `RECORD=1 npm run test:labs -- postgres` renews the stored ones. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { createPostgresServer } from '../../../../src/core/app/postgres/createPostgresServer.ts'
import { loadSqlParser } from '../../../../src/host/sqlParser/loadInNode.ts'
import { judgeRun, judgeStatement, listEnds } from './judge.ts'

const parse = await loadSqlParser()

export const locateRecording = (kind) => new URL(`${kind}.json.gz`, import.meta.url)
export const readRecording = (kind) => JSON.parse(gunzipSync(readFileSync(locateRecording(kind))).toString())

const JUDGES = {
  schedules: (server, { calls }) => ({ ...judgeRun(server, calls), calls: calls.length }),
  races(server, { connections, ends }) {
    const simulated = listEnds(server, connections).ends
    const missing = ends.find((end) => !simulated.has(end))
    return { mismatch: missing && `${JSON.stringify(connections)}\n${missing}` }
  },
  values(server, run) {
    const verdict = judgeStatement(server, run)
    return verdict === 'refused' ? { refused: 1 } : { mismatch: verdict === 'same' ? null : verdict }
  },
}

export const KINDS = Object.keys(JUDGES)

/** Stops after `maxMismatches`. A refusal in a schedule or a race is thrown. */
export function judgeRecording(kind, runs, create = createPostgresServer, maxMismatches = 10) {
  const servers = new Map()
  const total = { runs: runs.length, calls: 0, forks: 0, refused: 0, mismatches: [] }
  for (const run of runs) {
    const { seed, schema, isolation = 'read committed' } = run
    if (!servers.has(isolation + schema))
      servers.set(isolation + schema, create(parse, { schema, isolation }))
    const { mismatch, ...counts } = JUDGES[kind](servers.get(isolation + schema), run)
    for (const [name, count] of Object.entries(counts)) total[name] += count
    if (mismatch) total.mismatches.push(`seed ${seed}, ${isolation}\n${mismatch}`)
    if (total.mismatches.length === maxMismatches) break
  }
  return total
}
