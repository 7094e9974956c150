/** Breaks one rule of the simulated PostgreSQL at a time, to show that the recordings would notice. */
// @module-tag full
import { build } from 'esbuild'
import { expect, test } from 'vitest'
import { judgeRecording, readRecording } from './recordings.ts'

const { outputFiles } = await build({
  entryPoints: ['src/core/app/postgres/createPostgresServer.ts'],
  bundle: true,
  globalName: 'bundle',
  write: false,
})
const code = outputFiles[0].text

test.each([
  [
    'no recheck after a wait',
    'schedules',
    'if (findStale(row, owner) === void 0) return addVersion',
    'return addVersion',
  ],
  ['the second updater wins too', 'schedules', 'if (!waitsFirst) failConcurrentUpdate()', ''],
  [
    'the snapshot is taken at BEGIN',
    'schedules',
    'keepsSnapshot(session) && session.hasQueried',
    'keepsSnapshot(session)',
  ],
  [
    'READ COMMITTED keeps its snapshot',
    'schedules',
    'if (!keepsSnapshot(session)) releaseSnapshot(state, owner)',
    '',
  ],
  ['nobody waits for a unique key', 'schedules', 'execution.waitFor(writer, "uniqueKey")', 'true'],
  ['an error keeps its locks', 'schedules', 'release(state, owner, session.savepoints.length)', ''],
  [
    'every update takes the strongest lock',
    'schedules',
    '? "update" : "noKeyUpdate"',
    '? "update" : "update"',
  ],
  [
    "FOR SHARE doesn't stop an update",
    'schedules',
    'noKeyUpdate: ["update", "noKeyUpdate", "share"]',
    'noKeyUpdate: ["update", "noKeyUpdate", ""]',
  ],
  ["a child doesn't lock its parent", 'schedules', 'lock(execution, table, id, "keyShare") && ', ''],
  ['SSI ignores commits', 'schedules', 'pivot.isDoomed = true', ''],
  [
    'the last waiter is always the victim',
    'schedules',
    'choose?.(deadlocked.length, "deadlockVictim")',
    'deadlocked.length - 1',
  ],
  ['rows come in one order', 'schedules', 'backend.choose?.(ties.length, "rowOrder")', '0'],
  [
    'a session lock ends with its transaction',
    'schedules',
    'execution.depth : SESSION_DEPTH',
    'execution.depth : 0',
  ],
  ['a statement is atomic', 'races', 'execution.choose !== null) execution.suspend()', 'false);'],
  ['NOT IN ignores NULL', 'values', 'list.includes(null) ? null : false', 'false'],
])('the recordings catch it if %s', (_, kind, rule, bug) => {
  expect(code.includes(rule), 'the rule has been reworded').toBe(true)
  const { createPostgresServer } = new Function(`${code.replace(rule, bug)}; return bundle`)()
  expect(judgeRecording(kind, readRecording(kind), createPostgresServer, 1).mismatches).toHaveLength(1)
})
