/** findTypeErrors: runs TypeScript's own compiler on an answer, within a time limit. */
import { spawn } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { basename, dirname, join, relative, resolve } from 'node:path'
import process from 'node:process'
import { temporaryFolder } from '../../workspace/temporaryFolder.ts'
import { answerCompilerOptions, writeGlobals } from '../../workspace/workspace.ts'
import type { CheckReport } from '../exercise.ts'
import { withInheritedFiles } from './withInheritedFiles.ts'

const MAX_ERRORS = 20

/** Type errors in the answer's own files. Also empty if there is no compiler, or if it takes too long. */
export async function findTypeErrors(file: string, limitMs = 5000): Promise<CheckReport['types']> {
  return (await withInheritedFiles(file, (entry) => findTypeErrorsOfAll([entry], limitMs)))[0]!
}

/** The type errors of each of several answers. One call is faster, because most of the time goes to what they share. */
export async function findTypeErrorsOfAll(
  files: readonly string[],
  limitMs: number,
): Promise<readonly CheckReport['types'][]> {
  const compiler = findCompiler()
  if (compiler === null) return files.map(() => [])
  // No `await` before the compiler starts, because the caller may then keep this thread busy for a long time.
  const folder = temporaryFolder()
  try {
    const config = join(folder, 'tsconfig.json')
    writeFileSync(
      config,
      JSON.stringify({
        compilerOptions: answerCompilerOptions(),
        files: [...files.map((file) => resolve(file)), writeGlobals(folder)],
      }),
    )
    const text = await run(compiler, ['-p', config, '--pretty', 'false'], limitMs)
    return files.map((file) => errorsIn(text, file, folder, files))
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

/** The command that starts the compiler: its native program, or the slower script that looks for the program. */
function findCompiler(): readonly [string, ...string[]] | null {
  try {
    const home = createRequire(import.meta.url).resolve('typescript/package.json')
    return nativeCompiler(home) ?? [process.execPath, join(dirname(home), 'bin', 'tsc')]
  } catch {
    return null
  }
}

function nativeCompiler(home: string): readonly [string] | null {
  try {
    const platform = `@typescript/typescript-${process.platform}-${process.arch}/package.json`
    const program = process.platform === 'win32' ? 'tsc.exe' : 'tsc'
    const file = join(dirname(createRequire(home).resolve(platform)), 'lib', program)
    return existsSync(file) ? [file] : null
  } catch {
    return null
  }
}

function run(
  [program, ...before]: readonly [string, ...string[]],
  args: readonly string[],
  limitMs: number,
): Promise<string> {
  return new Promise((resolve) => {
    const child = spawn(program, [...before, ...args], {
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: true,
      // The native compiler is done before collecting garbage pays off. A large program has it collected all the same.
      env: { ...process.env, GOGC: 'off', GOMEMLIMIT: '500MiB' },
    })
    let text = ''
    const timeout = setTimeout(() => child.pid !== undefined && endGroup(child.pid), limitMs)
    child.stdout.on('data', (chunk: Buffer) => {
      text += chunk.toString()
    })
    child.once('error', () => resolve(''))
    child.once('close', () => {
      clearTimeout(timeout)
      resolve(text)
    })
  })
}

/** Ends the whole process group: with the slower script the compiler is a child of the child. */
function endGroup(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL')
  } catch (error) {
    // On a busy machine the compiler may have ended without anybody having noticed yet.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}

/** Reads lines such as `../start.ts(31,5): error TS2345: ...`. Keeps those of the answer's folder that are not in another answer. */
function errorsIn(text: string, file: string, from: string, all: readonly string[]): CheckReport['types'] {
  const home = dirname(resolve(file))
  const others = all.filter((other) => other !== file).map((other) => resolve(other))
  return text
    .split('\n')
    .flatMap((line) => {
      const [, path, at, message] = /^(.+?)\((\d+),\d+\): error TS\d+: (.+)$/.exec(line) ?? []
      if (path === undefined || at === undefined || message === undefined) return []
      const found = [resolve(process.cwd(), path), resolve(from, path)]
      if (found.some((one) => others.includes(one))) return []
      const name = found.map((one) => relative(home, one)).find((one) => !one.startsWith('..'))
      return name === undefined ? [] : [{ place: `${name || basename(file)}:${at}`, message }]
    })
    .slice(0, MAX_ERRORS)
}
