/** Runs unchanged ORMs from a project's own Vitest. The project has its own lock file, so this installs its packages. */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { followReleasedPage } from '../compatible/releasedManual.ts'
import { checkPage } from '../manual/checkPage.ts'
import { runCommand } from '../manual/runPage.ts'

vi.setConfig({ testTimeout: 1_800_000 })

// These keep Prisma's command from downloading an engine that it doesn't need here, and from reporting its use.
vi.stubEnv('PRISMA_SCHEMA_ENGINE_BINARY', process.execPath)
vi.stubEnv('CHECKPOINT_DISABLE', '1')
// Vitest's colors would end up in the manual's transcripts.
vi.stubEnv('NO_COLOR', '1')

const project = mkdtempSync(join(tmpdir(), 'splitbrain-orms-'))
const installed = (...path) => join(project, 'node_modules', ...path)

beforeAll(() => {
  cpSync(join(import.meta.dirname, 'orms'), project, { recursive: true })
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--prefer-offline'], { cwd: project })
  // Vitest would transform a package that is only linked.
  for (const name of ['package.json', '.build'])
    cpSync(join(packageRoot(), name), installed('splitbrain', name), { recursive: true })
  symlinkSync(join(packageRoot(), 'node_modules', 'vitest'), installed('vitest'))
  symlinkSync(installed('vitest', 'vitest.mjs'), installed('.bin', 'vitest'))
})
afterAll(() => rmSync(project, { recursive: true, force: true }))

test('ORMs and drivers are checked unchanged', () => {
  const words = [
    'run',
    '--config=checks.config.ts',
    '--reporter=default',
    '--reporter=json',
    '--outputFile=report.json',
  ]
  const { status, stdout, stderr } = spawnSync(process.execPath, [installed('.bin', 'vitest'), ...words], {
    cwd: project,
    encoding: 'utf8',
  })
  expect(status, stdout + stderr).toBe(0)
  expect(JSON.parse(readFileSync(join(project, 'report.json'), 'utf8')).numPassedTests).toBe(13)
})

test("a check that isn't awaited fails its run", () => {
  cpSync(join(project, 'forgotten.ts'), join(project, 'forgotten.test.ts'))
  expect(runCommand('npx vitest run forgotten', project, 1)).toContain('nothing awaits')
})

test("the manual's page works as written", () => {
  checkPage('cli/manual/app/real-application.md', project)
})

test("each of the manual's recipes passes, and shows the application's lines once it has a bug", () => {
  checkPage('cli/manual/app/recipes.md', project)
  const vitest = runCommand('BUG=1 npx vitest run .test.mjs --maxWorkers 1', project, 1)
  const jest = runCommand(
    'BUG=1 NODE_OPTIONS=--experimental-vm-modules npx jest --transform={} jest.spec',
    project,
    1,
  )
  const pictures = (vitest + jest).matchAll(/✗ (\w+): Once is violated.*\s+lines of (\S+)\s+● +ann +(\d+)/g)
  expect(Array.from(pictures, ([, name, file, line]) => `${name} ${file}:${line}`).sort()).toEqual([
    'Drizzle drizzle/coupons.ts:11',
    'Express express/app.cjs:8',
    'Jest express/app.cjs:8',
    'NestJS nest/src/app.module.ts:14',
    'Prisma prisma/coupons.ts:11',
  ])
  expect(vitest + jest).not.toContain('wakes')
})

test.each(['app/real-application.md', 'app/recipes.md'])(
  '%s of release 1.5.0 has the same exit codes',
  { tags: 'long' },
  (page) => followReleasedPage(page, project),
)
