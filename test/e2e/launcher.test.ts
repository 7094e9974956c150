/** The launcher in a clone: it sets up the environment and never runs a stale build. */
import { spawn } from 'node:child_process'
import {
  chmodSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'

const LAUNCHER = globSync(['cli/*.cjs', 'cli/build/*.{cjs,mjs}'], { cwd: packageRoot() })
let clone: string

/** Creates a clone with a one-line program. */
beforeEach(() => {
  clone = mkdtempSync(join(tmpdir(), 'splitbrain-clone-'))
  for (const file of [...LAUNCHER, 'package.json', 'tsconfig.json', '.tsconfig.types.json'])
    cpSync(join(packageRoot(), file), join(clone, file))
  symlinkSync(join(packageRoot(), 'node_modules'), join(clone, 'node_modules'))
  mkdirSync(join(clone, 'src', 'compat'), { recursive: true })
  writeFileSync(join(clone, 'src', 'compat', 'released.ts'), '')
  writeFileSync(join(clone, 'src', 'index.ts'), 'export const said: string = "first"\n')
  program("import { said } from '../src/index.ts'\nconsole.log(said)\n")
})

afterEach(() => rmSync(clone, { recursive: true, force: true }))

describe('in a clone', () => {
  test('the program is built on the first start, and again when a source is newer', async () => {
    expect(await start()).toEqual({ code: 0, stdout: 'first\n', stderr: '' })
    change('export const said: string = "second"\n')
    expect(await start()).toEqual({ code: 0, stdout: 'second\n', stderr: '' })
  })

  test('the first npx rebuilds only if a source has changed', async () => {
    const npx = () => start({ npm_command: 'exec' }, {}, 'build/build.mjs')
    const built = () => statSync(join(clone, '.build', 'cli.cjs')).ino
    await npx()
    const first = built()
    await npx()
    expect(built()).toBe(first)
    change('export const said: string = "second"\n')
    await npx()
    expect((await start()).stdout).toBe('second\n')
  })

  test("only the clone's own npm ci leaves the website's scripts for later", async () => {
    writeFileSync(
      join(clone, 'cli/build/bundleWeb.mjs'),
      "export const bundleWeb = () => console.log('web')\n",
    )
    const prepare = (command: string, project: string) =>
      start({ npm_command: command, npm_config_local_prefix: project }, {}, 'build/build.mjs')
    expect(await prepare('ci', clone)).toMatchObject({ code: 0, stdout: '' })
    expect(await prepare('ci', tmpdir())).toMatchObject({ code: 0, stdout: 'web\n' })
    expect(await prepare('pack', clone)).toMatchObject({ code: 0, stdout: 'web\n' })
  })

  test('concurrent starts all build and run', async () => {
    const runs = await Promise.all([start(), start(), start()])
    expect(runs.map((run) => run.stdout)).toEqual(['first\n', 'first\n', 'first\n'])
    change('export const said: string = "second"\n')
    expect((await Promise.all([start(), start()])).map((run) => run.stdout)).toEqual(['second\n', 'second\n'])
  })

  test('a build error is reported with its location and exit code 70', async () => {
    change('export const said = \n')
    const run = await start()
    expect(run.code).toBe(70)
    expect(run.stderr).toContain('src/index.ts:2:0')
    expect(run.stderr.split('\n').length).toBeLessThan(5)
  })
})

test('a damaged compile cache is ignored and replaced, and an intact one is kept', async () => {
  const cache = join(clone, 'cache')
  const run = () => start({ NODE_COMPILE_CACHE: cache })
  await run()
  const [file] = globSync(join(cache, 'program-*')) as [string]
  const intact = readFileSync(file)
  const places = [0, 0.25, 0.5, 0.75].map((share) => Math.floor(share * intact.length))
  const damages = [
    ...places.map((at) => Buffer.from(intact).fill(0, at, at + 64)),
    intact.map((byte, i) => (i === intact.length - 1 ? byte ^ 1 : byte)),
    intact.subarray(0, -1),
    intact.subarray(0, 2),
  ]
  for (const damaged of damages) {
    writeFileSync(file, damaged)
    expect(await run()).toEqual({ code: 0, stdout: 'first\n', stderr: '' })
    expect(readFileSync(file).equals(damaged)).toBe(false)
  }
  const { ino } = statSync(file)
  await run()
  expect(statSync(file).ino).toBe(ino)
})

describe('in a clone owned by another user', () => {
  test('the last build runs, with a message that says who can rebuild it', async () => {
    await start()
    change('export const said: string = "second"\n')
    const { code, stdout, stderr } = await startAsGuest()
    expect([code, stdout]).toEqual([0, 'first\n'])
    expect(stderr).toMatch(/^The sources are newer than the program, and you may not write to .*npm start\n$/)
  })

  test('a missing build is reported in one sentence, without a stack trace', async () => {
    const { code, stderr } = await startAsGuest()
    expect(code).toBe(2)
    expect(stderr).toMatch(/^This clone was never built, and you may not write to .*npm start\n$/)
  })
})

/** Starts the program as a user with read-only access to the clone. */
async function startAsGuest(): Promise<Awaited<ReturnType<typeof start>>> {
  const isRoot = process.geteuid?.() === 0
  const build = join(clone, '.build')
  chmodSync(clone, isRoot ? 0o755 : 0o500)
  if (existsSync(build)) chmodSync(build, isRoot ? 0o755 : 0o500)
  try {
    // Root can write anywhere, so switch to the user `nobody`.
    return await start({ HOME: clone, NODE_COMPILE_CACHE: '' }, isRoot ? { uid: 65_534, gid: 65_534 } : {})
  } finally {
    chmodSync(clone, 0o700)
    if (existsSync(build)) chmodSync(build, 0o700)
  }
}

describe('the environment', () => {
  test("is passed on unchanged, so that an editor started by the course doesn't inherit NODE_ENV=production", async () => {
    program("console.log(Reflect.get(process.env, 'NODE_ENV'))\n")
    expect((await start({ NODE_ENV: 'development' })).stdout).toBe('development\n')
  })

  test.each([
    [{ NO_COLOR: '1' }, '0'],
    [{ NO_COLOR: '1', FORCE_COLOR: '3' }, '0'],
    [{ NO_COLOR: '' }, 'undefined'],
    [{}, 'undefined'],
  ])('%o gives FORCE_COLOR %s', async (env, expected) => {
    program("console.log(String(process.env['FORCE_COLOR']))\n")
    expect((await start(env)).stdout).toBe(`${expected}\n`)
  })

  test("the program's exit code is preserved", async () => {
    program('process.exitCode = 4\n')
    expect((await start()).code).toBe(4)
  })
})

function program(text: string): void {
  writeFileSync(join(clone, 'cli', 'main.ts'), text)
}

/** Edits a source file and dates it after the build, since some file systems store only whole seconds. */
function change(text: string): void {
  const file = join(clone, 'src', 'index.ts')
  writeFileSync(file, text)
  const later = new Date(Date.now() + 2000)
  utimesSync(file, later, later)
}

function start(
  env: NodeJS.ProcessEnv = {},
  user: { readonly uid?: number; readonly gid?: number } = {},
  file = 'splitbrain.cjs',
): Promise<{ code: number | null; stdout: string; stderr: string }> {
  const { NO_COLOR, FORCE_COLOR, NODE_ENV, ...rest } = process.env
  const words = [join(clone, 'cli', file)]
  const child = spawn(process.execPath, words, {
    env: { ...rest, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    ...user,
  })
  const text = { stdout: '', stderr: '' }
  child.stdout.on('data', (chunk) => (text.stdout += chunk))
  child.stderr.on('data', (chunk) => (text.stderr += chunk))
  return new Promise((resolve) => child.on('close', (code) => resolve({ code, ...text })))
}
