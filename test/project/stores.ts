/** Assembles stores for the tests of the final project, and checks them. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HINTS } from '../../exercises/project/shared/hints.ts'
import { SHARD_HINTS } from '../../exercises/project/shared/shardDiagnosis.ts'
import { applyDiff } from '../../src/exercises/audit/applyDiff.ts'
import { readAnswerEntries } from '../../src/exercises/audit/readAnswerEntries.ts'
import { type CheckOptions, checkExercise } from '../../src/exercises/check/checker.ts'
import type { CheckReport, CheckResult } from '../../src/exercises/format/exercise.ts'
import { loadExercise } from '../../src/exercises/format/loadExercise.ts'
import {
  PROJECT_FOLDER,
  type StoreCode,
  stageFolders,
  storeFiles,
} from '../../src/exercises/format/project.ts'
import type { SourceFile } from '../../src/exercises/format/solution.ts'
import { fillHint } from '../../src/exercises/format/storeWording.ts'
import { UNSYNCED_HINT } from '../../src/library/kit/failure/diagnosis.ts'
import { INSPECT_HINTS, STUCK_MOVE_HINTS } from '../../src/library/kit/failure/inspectHints.ts'

export const stage = (n: number) => loadExercise(stageFolders()[n - 1]!.folder)

export function storeSource(code: StoreCode): readonly SourceFile[] {
  return [...storeFiles(code)]
    .filter(([name]) => name.endsWith('.ts'))
    .map(([name, path]) => ({ name, text: readFileSync(path, 'utf8') }))
}

/** Returns one of the small stores in `designs`. */
export function designSource(name: string): readonly SourceFile[] {
  const text = readFileSync(join(import.meta.dirname, 'designs', `${name}.ts`), 'utf8')
  return storeSource('start').map((file) => (file.name === 'start.ts' ? { ...file, text } : file))
}

export const ON_FIVE = 'stays linearizable and available on five servers'
/** What a planted bug names in place of a check if it only causes the warning of `ON_FIVE`. */
const ONLY_ON_FOUR = 'only on four servers'

/** Returns the bugs in these files of `wrong/`. Those of `shards` are planted in the Raft store. */
export function plantedBugs(lists: readonly ('raft' | 'paxos' | 'shards')[] = ['raft', 'paxos']) {
  return lists.flatMap((code) => {
    const markdown = readFileSync(join(PROJECT_FOLDER, 'wrong', `${code}.md`), 'utf8')
    const { entries, problems } = readAnswerEntries(markdown, 'wrong')
    if (problems.length > 0) throw new Error(`${code}.md:${problems[0]!.line}: ${problems[0]!.message}`)
    return entries.map(({ name, check, hint, diff }) => ({
      name: `${code}/${name}`,
      check: check === ONLY_ON_FOUR ? ON_FIVE : check!,
      isWarning: check === ONLY_ON_FOUR,
      hint,
      source() {
        const files = applyDiff(storeSource(code === 'shards' ? 'raft' : code), diff)
        return Object.hasOwn(SHARD_HINTS, hint ?? '') ? files.map(withoutShardReport) : files
      },
    }))
  })
}

function withoutShardReport({ name, text }: SourceFile): SourceFile {
  return {
    name,
    text: text.replace('shards: state.shards.map(({ owner', 'shards: null && state.shards.map(({ owner'),
  }
}

export async function withStore<T>(
  files: readonly SourceFile[],
  use: (entry: string) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-store-'))
  try {
    for (const { name, text } of files) writeFileSync(join(folder, name), text)
    return await use(join(folder, 'start.ts'))
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

export function checkStore(
  files: readonly SourceFile[],
  n: number,
  options: CheckOptions = {},
): Promise<CheckReport> {
  return withStore(files, (entry) => checkExercise(stage(n), entry, { types: false, ...options }))
}

/** Returns the checks that didn't pass, each with what happened. */
export function failures({ problem, checks }: CheckReport): readonly string[] {
  if (problem !== null) return [problem.message]
  const failed = checks.filter(({ verdict }) => verdict !== 'passed' && verdict !== 'skipped')
  return failed.map(({ name, happened }) => `${name}: ${happened}`)
}

/** Returns the name of a failure's first hint, or its text if it has no name. */
export function firstHintOf({ hints: [first] }: CheckResult): string {
  const named = Object.entries({
    ...HINTS,
    ...SHARD_HINTS,
    ...INSPECT_HINTS,
    ...STUCK_MOVE_HINTS,
    unsynced: UNSYNCED_HINT,
  })
  return named.find(([, hint]) => fillHint(hint) === first)?.[0] ?? first!
}
