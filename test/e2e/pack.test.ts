/** Packs the package, installs it in an empty folder, and uses it there without a clone. */
// @module-tag long
import { execFileSync, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  copyFileSync,
  cpSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { localLinks } from '../house/localLinks.ts'
import { filesUnder, readText } from '../house/source.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { courseWith } from '../web/pageChecker.ts'
import { checkInPage } from './checkInPage.ts'
import { packCopy } from './packCopy.ts'
import { plainEnv } from './plainEnv.ts'
import { startPreview } from './startPreview.ts'

// Each step waits for npm to end. This limit only ends a test that hangs.
vi.setConfig({ testTimeout: 300_000 })

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-pack-'))
const { version } = JSON.parse(readText('package.json'))
let tarball: string
let packed: readonly string[]

beforeAll(() => {
  // `prepare` would build the website's scripts, but it also rebuilds the program under the other tests.
  execFileSync(process.execPath, [join(packageRoot(), 'cli/build/bundleWeb.mjs')])
  ;({ tarball, files: packed } = packCopy(folder))
  npm(folder, ['install', '--prefer-offline', '--no-audit', '--no-fund', tarball])
}, 300_000)

afterAll(() => rmSync(folder, { recursive: true, force: true }))

describe('the tarball', { tags: 'ci' }, () => {
  test('contains every lesson and every file needed to check an answer', () => {
    const wanted = [
      ...filesUnder('lessons'),
      ...filesUnder('exercises').filter(
        (file) =>
          !/\/(?:hidden|project)\/(?:wrong\/|right\/|(?:wrong|right|equivalent|coverage)\.md$)/.test(file),
      ),
    ]
    expect(wanted.filter((file) => !packed.includes(file))).toEqual([])
  })

  test('contains the program, its types and its main documents', () => {
    const papers = ['README.md', 'LICENSE', 'SECURITY.md']
    const built = ['cli.cjs', 'kernel.cjs', 'index.js', 'index.d.ts'].map((name) => `.build/${name}`)
    const wanted = [...built, 'cli/splitbrain.cjs', ...papers]
    expect(wanted.filter((file) => !packed.includes(file))).toEqual([])
  })

  test('contains every file that one of its guides links to', () => {
    const guides = packed.filter((file) => /(?:^|\/)[A-Z]+\.md$/.test(file))
    const targets = guides.flatMap((guide) =>
      localLinks(readText(guide)).map(({ file }) => join(dirname(guide), file || basename(guide))),
    )
    expect(targets).toContain('cli/manual/README.md')
    expect(targets.filter((file) => !packed.includes(file))).toEqual([])
  })

  test('contains the license of every bundled package', () => {
    expect(packed).toContain('.build/THIRD-PARTY-LICENSES.md')
    const sections = readText('.build/THIRD-PARTY-LICENSES.md')
      .split(/^## (?=\S+ \d\S* \()/m)
      .slice(1)
    const noticed = sections.map((section) => section.split(' ')[0])
    // esbuild names each source file in a comment. The program itself is minified, so its main libraries are listed here.
    const bundled = packed
      .filter((file) => /^\.build\/[^/]+\.js$/.test(file))
      .flatMap((file) =>
        [...readText(file).matchAll(/^\/\/ .*node_modules\/((?:@[^/]+\/)?[^/]+)/gm)].map(([, name]) => name),
      )
    expect(bundled).toContain('ses')
    expect(noticed).toEqual(
      expect.arrayContaining([...bundled, 'react', 'ink', 'yoga-layout', 'highlight.js', 'commander']),
    )
    const terms = /Permission (?:is hereby granted|to use)|Redistribution and use|Apache License/
    expect(sections.filter((section) => !terms.test(section))).toEqual([])
  })

  test('contains no known wrong or right answers, no sources and no tests', () => {
    const surplus = /\/hidden\/(?:wrong|right)\b|^(?:src|test|cli)\/(?!.*\.(?:cjs|md|svg)$)|^\./
    expect(packed.filter((file) => surplus.test(file) && !file.startsWith('.build/'))).toEqual([])
  })
})

describe('installed in an empty folder', () => {
  test('npx splitbrain --version', () => {
    expect(splitbrain('--version')).toMatchObject({ status: 0, stderr: '', stdout: `${version}\n` })
  })

  test('takes about as much space as the manual says', () => {
    const [, all, alone] = /about (\d+) MB to (\d+)/.exec(readText('cli/manual/reference/settings.md'))
    for (const [path, stated] of [
      ['node_modules', all],
      ['node_modules/splitbrain', alone],
    ]) {
      const entries = readdirSync(join(folder, path), { recursive: true, withFileTypes: true })
      const sizes = entries.map(({ parentPath, name }) => lstatSync(join(parentPath, name)).size)
      const megabytes = sizes.reduce((sum, size) => sum + size) / 2 ** 20
      expect(Math.abs(megabytes / stated - 1), `${path} has ${megabytes} MB`).toBeLessThan(0.2)
    }
  })

  test('npx with the tarball itself, and nothing installed', () => {
    const empty = mkdtempSync(join(folder, 'empty-'))
    copyFileSync(tarball, join(empty, basename(tarball)))
    expect(npx(empty, ['--yes', `./${basename(tarball)}`, '--version'])).toMatchObject({
      status: 0,
      stdout: `${version}\n`,
    })
  })
})

describe('the installed course', () => {
  test('the lessons are all there', () => {
    const { lessons } = json('lessons', '--json') as { lessons: { number: string; id: string }[] }
    expect(lessons.map(({ number, id }) => `lessons/${number}-${id}.md`).sort()).toEqual(
      filesUnder('lessons').filter((file) => /^lessons\/\d\d-[^/]+\.md$/.test(file)),
    )
  })

  test('lists every exercise, without its known wrong and right answers', () => {
    const { exercises } = json('exercises', '--json') as {
      exercises: { number: string; id: string; checks: unknown[]; wrong: unknown[]; right: unknown[] }[]
    }
    const tasks = exercises.map(({ number, id }) => `exercises/${number}-${id}/task.md`)
    expect(tasks).toEqual(filesUnder('exercises').filter((file) => /^exercises\/[^/]+\/task\.md$/.test(file)))
    for (const { checks, wrong, right } of exercises)
      expect({ checks: checks.length > 0, wrong, right }).toEqual({ checks: true, wrong: [], right: [] })
  })

  test('the first lesson is printed where there is no terminal', () => {
    const run = splitbrain()
    expect(run).toMatchObject({ status: 0, stderr: '' })
    expect(run.stdout.split('\n').length).toBeGreaterThan(50)
  })

  test('a correct answer passes, and the starter fails', { tags: 'ci' }, () => {
    const exercise = join(packageRoot(), 'exercises', '09-two-phase-commit')
    const good = check(join(exercise, 'hidden', 'solution.ts'))
    expect(good.report).toMatchObject({ schemaVersion: 1, exercise: 'two-phase-commit', verdict: 'passed' })
    expect(good.status).toBe(0)
    const start = check(join(exercise, 'start.ts'))
    expect(start.report).toMatchObject({ verdict: 'failed' })
    expect(start.status).toBe(1)
  })

  test('exports a website on which an exercise can be checked', async () => {
    const course = join(folder, 'course')
    mkdirSync(join(course, 'lessons'), { recursive: true })
    for (const [name, text] of Object.entries(courseWith(['vector-clock', 'store-durable'])))
      writeFileSync(join(course, name), text)
    expect(splitbrain('--course', course, 'export', '--all', '-o', 'site')).toMatchObject({ status: 0 })
    expect(readdirSync(join(folder, 'site/web/checks'))).toEqual(['store-durable.js', 'vector-clock.js'])
    expect(readFileSync(join(folder, 'site/web/declarations.js'), 'utf8')).toContain('interface NodeDisk')
    await checkInPage(join(folder, 'site/exercise-vector-clock.html'))
  })

  test('previews the built-in course', async () => {
    const preview = await startPreview([], join(folder, 'node_modules/splitbrain'))
    try {
      for (const name of ['index.html', 'web/page.js', 'zh-CN/web/wording.js'])
        expect((await fetch(preview.address + name)).status, name).toBe(200)
    } finally {
      await preview.stop()
    }
  })

  test('an unknown lesson is a usage error without a stack trace', () => {
    const run = splitbrain('learn', 'no-such-lesson')
    expect(run).toMatchObject({ status: 2, stdout: '' })
    expect(run.stderr).not.toContain('    at ')
  })
})

describe("the manual's check of a project", { tags: 'ci' }, () => {
  const [handler, checks, asserting] =
    readText('cli/manual/app/project.md').match(/(?<=^```ts\n).*?(?=^```)/gms)
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text)

  test('passes in node:test, and fails once the handler has a bug', () => {
    const runTest = () =>
      spawnSync(process.execPath, ['--test', 'stock.node.mts'], {
        cwd: folder,
        encoding: 'utf8',
        env: plainEnv(),
      })
    write('stock.check.ts', checks)
    write('stock.node.mts', asserting)
    write('stock.ts', handler)
    expect(runTest()).toMatchObject({ status: 0 })
    write('stock.ts', handler.replace(' AND free > 0', ''))
    expect(runTest()).toMatchObject({ status: 1, stdout: expect.stringContaining('OneWinner') })
  })

  test('has types that catch a misspelled request, option or command', () => {
    write(
      'typed.ts',
      `import { checkApp, createRedis, fakeApi } from 'splitbrain/app'
      const redis = createRedis()
      const bank = fakeApi({ total: 0, add(n: number) { this.total += n } })
      const requests = { ann: () => redis.incr('n'), bob: () => bank.add(1) }
      checkApp('right', { requests, atEnd: { One: ({ ann }) => ann === bank.total }, faults: { crashes: 1 } })
      checkApp('request', { requests, atEnd: { One: ({ anne }) => anne === 1 } })
      checkApp('option', { requests, atEnd: {}, faults: { crashs: 1 } })
      redis.inrc('n')`,
    )
    const flags = ['--noEmit', '--strict', '--module', 'nodenext', '--pretty', 'false']
    const { stdout } = npx(folder, ['--no-install', 'tsc', ...flags, 'typed.ts'])
    expect(stdout.match(/^\S+\(\d+/gm)).toEqual(['typed.ts(6', 'typed.ts(7', 'typed.ts(8'])
  })
})

describe('as a library', () => {
  const project = join(packageRoot(), 'test', 'library', 'project')
  const lock = readFileSync(join(project, 'lock.ts'), 'utf8')
  const vitest = () => {
    const { status, stdout, stderr } = npx(folder, [
      '--no-install',
      'vitest',
      'run',
      '--reporter=tap',
      '--root',
      folder,
    ])
    return { status, said: stdout + stderr }
  }

  test('finds the bug in a lock server, and its token fails until the bug is fixed', () => {
    for (const file of ['lock.ts', 'lock.test.ts']) copyFileSync(join(project, file), join(folder, file))
    const found = vitest()
    expect(found).toEqual({
      status: 1,
      said: expect.stringMatching(/ann and bob hold the lock[\s\S]*●──lock──/),
    })

    const [call] = /byHand\(model, 'sb1[^']+'\)/.exec(found.said)!
    const again = `import { byHand } from 'splitbrain/checks'
import { test } from 'vitest'
import { lock as model } from './lock.ts'
test('a crash does not free the lock', () => { ${call} })
`
    writeFileSync(join(folder, 'lock.test.ts'), again)
    expect(vitest()).toEqual({ status: 1, said: expect.stringContaining('ann and bob hold the lock') })

    const mended = lock
      .replace('start: () => ({ free: true })', "start: (ctx) => ({ free: ctx.disk.read('taken') === null })")
      .replace(
        'state.free = false',
        "state.free = false\n      ctx.disk.write('taken', true)\n      ctx.disk.sync()",
      )
    writeFileSync(join(folder, 'lock.ts'), mended)
    expect(vitest()).toMatchObject({ status: 0 })
  })

  test('works in node:test without the optional dependencies', () => {
    // Use a separate folder, because Node would otherwise resolve the packages installed in the parent.
    const light = mkdtempSync(join(tmpdir(), 'splitbrain-light-'))
    onTestFinished(() => rmSync(light, { recursive: true, force: true }))
    writeFileSync(join(light, 'package.json'), JSON.stringify({ type: 'module' }))
    npm(light, ['install', '--omit=optional', '--prefer-offline', '--no-audit', '--no-fund', tarball])
    expect(readdirSync(join(light, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual([
      'splitbrain',
    ])
    writeFileSync(join(light, 'lock.ts'), lock)
    const asked = readFileSync(join(project, 'lock.test.ts'), 'utf8').replace(
      "from 'vitest'",
      "from 'node:test'",
    )
    writeFileSync(join(light, 'lock.test.ts'), asked)
    const words = ['--test', join(light, 'lock.test.ts')]
    const run = spawnSync(process.execPath, words, { cwd: light, encoding: 'utf8', env: plainEnv() })
    expect(run).toMatchObject({ status: 1, stdout: expect.stringContaining('ann and bob hold the lock') })
    expect(npx(light, ['--no-install', 'splitbrain', 'check', 'two-phase-commit'])).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(
        /needs (?:esbuild|vitest), which was left out[\s\S]*npm install --include=optional/,
      ),
    })
  })
})

function json(...words: string[]): { readonly [name: string]: unknown } {
  const run = splitbrain(...words)
  expect(run).toMatchObject({ status: 0, stderr: '' })
  const value = JSON.parse(run.stdout) as { readonly [name: string]: unknown }
  expect(value['schemaVersion']).toBe(1)
  return value
}

/** Checks a copy of an answer in its own folder, as a learner would. */
function check(answer: string) {
  const copy = join(mkdtempSync(join(folder, 'answer-')), 'answer.ts')
  copyFileSync(answer, copy)
  const run = splitbrain('check', 'two-phase-commit', copy, '--json')
  return { status: run.status, report: JSON.parse(run.stdout) as unknown }
}

function npm(cwd: string, words: readonly string[]): string {
  return execFileSync('npm', words, {
    cwd,
    encoding: 'utf8',
    env: plainEnv(),
    stdio: ['ignore', 'pipe', 'pipe'],
  })
}

function splitbrain(...words: string[]) {
  return npx(folder, ['--no-install', 'splitbrain', ...words])
}

function npx(cwd: string, words: readonly string[]) {
  const env = { ...plainEnv(), SPLITBRAIN_WORKSPACE: join(folder, 'workspace') }
  const run = spawnSync('npx', words, { cwd, encoding: 'utf8', env, stdio: ['ignore', 'pipe', 'pipe'] })
  return { status: run.status, stdout: run.stdout, stderr: run.stderr }
}

test('a project with BullMQ 5 installs the tarball, and only a queue asks for a newer one', async () => {
  const cwd = scratch()
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ dependencies: { bullmq: '5', ioredis: '5' } }))
  npm(cwd, ['install', '--save-dev', '--prefer-offline', '--no-audit', '--no-fund', tarball])
  const listener = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void listener.close())
  await once(listener, 'listening')
  expect(
    npx(cwd, [
      '--no-install',
      'splitbrain',
      'worker',
      '--queue',
      `redis://127.0.0.1:${listener.address().port}`,
    ]),
  ).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('but found 5.'),
  })
})

test("the manual's workflow installs the tarball, and checks a design", {
  tags: 'ci',
  timeout: 300_000,
}, () => {
  const cwd = scratch()
  cpSync(tarball, join(cwd, 'tools/splitbrain.tgz'))
  cpSync(join(packageRoot(), 'lessons/notebooks/example-design.md'), join(cwd, 'design.md'))
  const commands = readText('cli/manual/design/ci.md').match(/(?<=- run: ).*/g)
  const output = execFileSync('sh', ['-ec', commands.join('\n')], { cwd, encoding: 'utf8', env: plainEnv() })
  expect(output.match(/design\.md:\d+/g)).toHaveLength(4)
})
