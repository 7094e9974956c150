/** Checks an unchanged application on real servers, from its own tests. */
import { basename } from 'node:path'
import process from 'node:process'
import type { CheckOptions } from '../../core/app/check/checkOptions.ts'
import { describeUntested, listUntested } from '../../core/app/check/isShownToFail.ts'
import { type Check, readCheck } from '../../core/app/check/readCheck.ts'
import { reject } from '../../core/app/refusal.ts'
import { requireValid } from '../../core/app/requireOptions.ts'
import { type AppResult, isExpected } from '../../core/base/app/appResult.ts'
import { counted, data, sentence } from '../../core/base/text/localizableText.ts'
import { showResult } from '../../core/draw/race/resultView.ts'
import { viewText } from '../../core/draw/text.ts'
import { takeTurn, withGates } from '../../systems/app/gates/withGates.ts'
import type { Copy } from '../../systems/app/run/subject.ts'
import { Activity } from '../../systems/app/runtime/activity.ts'
import { type Server, settle, unwrap } from '../../systems/app/runtime/call.ts'
import { getCaller, runAs } from '../../systems/app/runtime/caller.ts'
import { readRealClock } from '../../systems/app/runtime/realTime.ts'
import { findVariable, listOwnLines } from '../../systems/app/runtime/stack.ts'
import { runRealCheck } from '../../systems/app/search/runRealCheck.ts'
import { makeClient } from '../../systems/app/servers/clients.ts'
import { ApiServer, connectApi, type Members } from '../../systems/app/servers/fakeApi.ts'
import { connectQueue, QueueServer } from '../../systems/app/servers/queue.ts'
import {
  type RealDeclaration,
  requireDeclaration,
  startServer,
} from '../../systems/app/servers/realServers.ts'
import { SOURCES } from './projectSources.ts'

export type Migrate = (url: string) => unknown

interface Lifecycle {
  readonly app?: () => unknown
  readonly close?: (app: never) => unknown
}

interface TestOptions {
  readonly failOnWarning?: boolean
  readonly signal?: AbortSignal
}

const WIDTH = 100
/** The real time between two lines of progress. */
const PROGRESS_MS = 15_000

/** Every check resets all servers that its test file has created. */
const servers: Server[] = []
const ports = new Map<number, Server>()
/** The checks of this test file that have had their expected verdict so far. */
const passed: Check[] = []

export async function createServer(
  creator: string,
  declaration: RealDeclaration,
  migrate?: Migrate,
): Promise<object> {
  requireOutsideCheck()
  requireDeclaration(declaration)
  const name = findVariable(SOURCES, creator) ?? declaration.kind
  return takeTurn(async () => {
    const { server, lend } = await startServer(name, declaration)
    ports.set(server.address.port, server)
    if (migrate !== undefined) await runMigration(migrate, server.url)
    servers.push(server)
    return makeClient(server, lend, { url: server.url })
  })
}

export function createApi(members: Members): object {
  return connectApi(add(new ApiServer(findVariable(SOURCES, 'fakeApi') ?? 'api', members)), members)
}

export function createSimulatedQueue(options: object = {}): object {
  return connectQueue(add(new QueueServer(findVariable(SOURCES, 'createQueue') ?? 'queue', options)))
}

/** Prints the report, or rejects with it. */
export async function runCheck(
  name: string,
  { app, close, failOnWarning = false, signal, ...options }: CheckOptions & Lifecycle & TestOptions,
): Promise<void> {
  requireOutsideCheck()
  const { check, functions } = readCheck(name, options)
  requireLifecycle({ ...(app && { app }), ...(close && { close }) }, options)
  requireValid(typeof failOnWarning === 'boolean', 'failOnWarning', 'true')
  requireValid(signal === undefined || signal instanceof AbortSignal, 'signal', 'AbortSignal.timeout(60_000)')
  const [place = null] = listOwnLines(SOURCES)
  const loaded = new WeakSet<object>()
  const load = async (): Promise<Copy> => {
    const copy: unknown = await app?.()
    if (loaded.has(Object(copy)))
      reject(
        sentence`"app" has returned the same object twice; build a new application, or reset the modules before importing it`,
      )
    loaded.add(Object(copy))
    return {
      call: (actor) => functions.get(actor)!(copy),
      ...(close && { close: () => close(copy as never) }),
    }
  }
  const result = await takeTurn(() => {
    const subject = {
      check,
      file: place === null ? '' : basename(place.file),
      servers: [...servers],
      services: [],
      isKept: app === undefined,
      invariants: { call: (invariant: string, results: unknown) => functions.get(invariant)!(results) },
      load,
    }
    const activity = new Activity('check', ports, SOURCES, signal)
    return runRealCheck(subject, activity, place, { onProgress: makeProgressPrinter(name) })
  })
  report(check, result, failOnWarning)
}

/** It writes to standard error, because some test runners hold back the console's output until the test ends. */
function makeProgressPrinter(name: string): (schedules: number, needed: number | null) => void {
  let printedAt = readRealClock()
  return (schedules, needed) => {
    if (readRealClock() - printedAt < PROGRESS_MS) return
    printedAt = readRealClock()
    const advice = needed === null ? '' : `; maxSchedules: ${needed} would be enough for a pass`
    process.stderr.write(`${name}: no violation in ${counted(schedules, 'schedule').text} so far${advice}\n`)
  }
}

function report(check: Check, result: AppResult, failsOnWarning: boolean): void {
  const lines = showResult(result).map((view) => viewText(view, { width: WIDTH }))
  if (!isExpected(result)) throw new Error(`the check failed\n\n${lines.join('\n')}\n`)
  passed.push(check)
  const untested = listUntested(check, passed)
  if (untested.length > 0) lines.push(`! ${describeUntested(untested)}, above this check`)
  const hasWarned =
    untested.length > 0 || (result.verdict.kind === 'held' && result.verdict.warnings.length > 0)
  if (failsOnWarning && hasWarned) throw new Error(`the check has a warning\n\n${lines.join('\n')}\n`)
  console.log(lines.join('\n'))
}

function add<Kind extends Server>(server: Kind): Kind {
  requireOutsideCheck()
  servers.push(server)
  return server
}

/** A check that awaited another would wait for its own turn to end. */
function requireOutsideCheck(): void {
  if (getCaller() !== undefined)
    reject(sentence`create servers and checks in the test, not in a migration or a request`)
}

/** Memory that requests share by accident, or that outlives a run, hides races. */
function requireLifecycle(
  { app, close }: Lifecycle,
  { processes, faults, workers, afterwards, maxStates }: CheckOptions,
): void {
  const refuseWithoutApp = (option: string): never =>
    reject(sentence`${data(option)} needs "app", which loads another copy of the application`)
  requireValid(app === undefined || typeof app === 'function', 'app', "() => import('./app.ts')")
  requireValid(close === undefined || typeof close === 'function', 'close', '(app) => app.close()')
  if (maxStates !== undefined) reject(sentence`real servers have no states to count; use "maxSchedules"`)
  if (app !== undefined) return
  if (processes !== 'one')
    reject(
      sentence`add "app", which loads a copy of the application for each request, or ${data("processes: 'one'")} if all of them share one`,
    )
  if (faults?.crashes) refuseWithoutApp('crashes')
  if (workers !== undefined || afterwards?.workers !== undefined) refuseWithoutApp('workers')
  if (close !== undefined) refuseWithoutApp('close')
}

async function runMigration(migrate: Migrate, url: string): Promise<void> {
  const activity = new Activity('migration', ports, SOURCES)
  const settled = await withGates(activity, () =>
    settle(runAs({ role: 'migration' }, async () => migrate(url))),
  )
  if (activity.problem !== null) reject(activity.problem.text)
  unwrap(settled)
}
