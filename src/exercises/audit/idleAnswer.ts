/**
 * Tests whether generated checks accept an idle answer, which acknowledges requests but stores nothing. Such an
 * answer violates no invariant, and checks that were recorded from single requests rarely demand more of it.
 */
import { existsSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { readCourseText } from '../../host/files/courseFiles.ts'
import { scopedFolder } from '../../host/files/temporaryFolder.ts'
import type { CheckReport, Exercise } from '../format/exercise.ts'
import { checksFile } from '../format/exerciseFolders.ts'
import { copySolution, hasSolution } from '../format/solution.ts'
import { cannotRun } from './problems.ts'
import { runAnswers } from './runAnswers.ts'

/** The idle answer that `new exercise` saves with a draft if it passes. It must fail for as long as it exists. */
export const IDLE_FILE = 'hidden/idle.ts'

/** Matches the first line of generated checks, as every release has written it, and captures the protocol. */
export const GENERATED = /The hidden checks of .*, (?:generated|made) from ([^\s,]*)/
const REMEDY = 'add a check in which a later request depends on an earlier one'

/** Sentences about an exercise. Problems fail its audit, and advice doesn't. */
export interface Findings {
  readonly problems: readonly string[]
  readonly advice: readonly string[]
}

/** Without `IDLE_FILE`, a passing idle answer is only advice, because older courses may have such drafts. */
export async function idleFindings(exercise: Exercise): Promise<Findings> {
  const file = join(exercise.folder, IDLE_FILE)
  if (existsSync(file)) {
    const [{ problem, verdict }] = (await reportsOn(exercise, [file])) as [CheckReport]
    const draft = `this is still a draft: ${IDLE_FILE} stores nothing and passes every check, so ${REMEDY}`
    const problems =
      problem === null ? (verdict === 'passed' ? [draft] : []) : [cannotRun(IDLE_FILE, problem)]
    return { problems, advice: [] }
  }
  const checks = readCourseText(checksFile(exercise))
  const listed = GENERATED.test(checks) ? /\banswer\(([^)]+)\)/.exec(checks)?.[1] : undefined
  const roles = listed?.match(/(?<=['"])[\w$]+(?=['"])/g) ?? []
  if (roles.length === 0 || !hasSolution(exercise) || (await passingIdleAnswer(exercise, roles)) === null)
    return { problems: [], advice: [] }
  return {
    problems: [],
    advice: [`an answer that stores nothing passes every check of this generated draft: ${REMEDY}`],
  }
}

/** Returns the source of an idle answer that passes every check, or null if they all fail. */
export async function passingIdleAnswer(
  exercise: Exercise,
  roles: readonly string[],
): Promise<string | null> {
  using folder = scopedFolder()
  const solution = copySolution(exercise, [], folder.path)
  // Handling a peer's message without any state can violate a property, where ignoring it would not.
  const texts = [false, true].map((hearsPeers) => idleAnswer(roles, hearsPeers, basename(solution)))
  const files = texts.map((text, i) => {
    const file = join(dirname(solution), `idle-${i}.ts`)
    writeFileSync(file, text)
    return file
  })
  const reports = await reportsOn(exercise, files)
  return texts[reports.findIndex(({ verdict }) => verdict === 'passed')] ?? null
}

async function reportsOn(exercise: Exercise, files: readonly string[]): Promise<readonly CheckReport[]> {
  const runs = files.map((file) => ({ file, stopAtFirst: true }))
  const { outcomes } = await runAnswers(exercise, runs)
  return outcomes.map(({ report }) => report)
}

/** Returns an answer that runs the solution's handlers on a new state each time, without its disk or timers. */
export function idleAnswer(roles: readonly string[], hearsPeers: boolean, solution = 'solution.ts'): string {
  return `/**
 * An idle answer: it treats every message as its first, and stores nothing. The exercise can't pass its audit or
 * be handed out until this fails a check. Delete the file only if a correct answer needs no state either.
 */
import { type Body, type Context, defineNode, type Message } from 'splitbrain'
import * as solution from './${solution}'

type Handler = (state: unknown, message: Message, ctx: Context) => unknown

const ignore = () => {}

/** Returns a context whose disk stays empty and whose timers never fire. */
function forgetful(ctx: Context): Context {
  const { self, peers, config, send, broadcast, reply, now, pick, sign, verify, output, log, refuse } = ctx
  const { read, keys, records, torn } = ctx.disk
  const disk = { read, keys, records, torn, write: ignore, append: ignore, truncate: ignore, sync: ignore }
  const calls = { send, broadcast, reply, now, pick, sign, verify, output, log, refuse }
  return { self, peers, config, boot: 'first', disk, ...calls, arm: ignore, disarm: ignore }
}

function idle(definition: unknown) {
  const node = definition as { start(ctx: Context): unknown; on: { [type: string]: Handler } }
  const handle = (_state: object, message: Message, ctx: Context): void => {${hearsPeers ? '' : '\n    if (message.op === null) return'}
    const silent = { ...forgetful(ctx), send: ignore, broadcast: ignore, output: ignore }
    try {
      node.on[message.body.type]!(node.start(silent), message, forgetful(ctx))
    } catch {
      // The handler needs something that an earlier message would have stored.
    }
  }
  return defineNode<object, Body>({
    start(ctx) {
      node.start(forgetful(ctx))
      return {}
    },
    on: Object.fromEntries(Object.keys(node.on).map((type) => [type, handle])),
  })
}

${roles.map((role) => `export const ${role} = idle(solution.${role})\n`).join('')}`
}
