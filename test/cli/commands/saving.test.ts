/** Tests that the program either writes a learner's data completely or reports the failure. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import type { Io } from '../../../cli/commands/command.ts'
import { useCourse } from '../../../cli/commands/useCourse.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { withExercise } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { withScratch } from '../../../src/lessons/run/savedResults.ts'

const PROGRAM = join(packageRoot(), 'cli', 'splitbrain.cjs')
const home = mkdtempSync(join(tmpdir(), 'splitbrain-saving-'))
const workspace = join(home, 'splitbrain')

afterAll(() => rmSync(home, { recursive: true, force: true }))

/**
 * Runs a shell command, with `splitbrain` defined, in the workspace or, before it exists, the home folder.
 */
function shell(line: string): { readonly code: number | null; readonly out: string; readonly err: string } {
  const { SPLITBRAIN_WORKSPACE: _, XDG_CONFIG_HOME: __, CI: ___, ...env } = process.env
  const command = `splitbrain() { '${process.execPath}' '${PROGRAM}' "$@"; }; ${line}`
  const { status, stdout, stderr } = spawnSync('bash', ['-c', command], {
    cwd: existsSync(workspace) ? workspace : home,
    encoding: 'utf8',
    env: { ...env, HOME: home },
  })
  return { code: status, out: stdout, err: stderr }
}

const pass = (id: string) =>
  new ProgressFile(workspace).record((progress) => withExercise(progress, id, { passed: true }))
const passed = () => Object.keys(new ProgressFile(workspace).progress.exercises)

test('export fails if there is no progress yet', () => {
  const { code, out, err } = shell('splitbrain progress export')
  expect([code, out]).toEqual([2, ''])
  expect(err).toContain('nothing was exported, because ~/splitbrain/progress.json has no progress')
})

test('redirecting an export into the progress file loses nothing', () => {
  pass('saga')
  expect(shell('splitbrain progress export > progress.json').code).toBe(0)
  expect(passed()).toEqual(['saga'])
})

test('export writes a file that import reads, and refuses to overwrite unrelated files', () => {
  const exported = shell('splitbrain progress export backup.json')
  expect(exported).toMatchObject({
    code: 0,
    out: 'Written to backup.json: 0 lessons finished, 1 exercise passed.\n',
  })
  expect(shell('splitbrain --workspace ../other progress import backup.json').code).toBe(0)
  expect(readFileSync(join(home, 'other', 'progress.json'), 'utf8')).toBe(
    readFileSync(join(workspace, 'progress.json'), 'utf8'),
  )
  writeFileSync(join(workspace, 'answer.ts'), '// mine')
  expect(shell('splitbrain progress export answer.ts').code).toBe(2)
  expect(readFileSync(join(workspace, 'answer.ts'), 'utf8')).toBe('// mine')
})

test('truncated output is reported with a message and an exit code', () => {
  const { code, err } = shell('ulimit -f 4; splitbrain lessons --json > lessons.json')
  expect(code).toBe(2)
  expect(err).toContain('splitbrain: the output is incomplete: ')
})

test('a failed write leaves the existing file unchanged', () => {
  writeFileSync(join(workspace, 'lesson.html'), 'older')
  const { code, err } = shell('ulimit -f 4; splitbrain export first-faults -o lesson.html')
  expect(code).toBe(2)
  expect(err).toContain('lesson.html cannot be written: ')
  expect(readFileSync(join(workspace, 'lesson.html'), 'utf8')).toBe('older')
})

test('init uses the folder given by --workspace', () => {
  const { out } = shell('splitbrain --workspace ../third init')
  expect(out).toContain('Your workspace is ~/third\n')
  expect(existsSync(join(home, 'third', 'answers'))).toBe(true)
})

test('unsaved work is printed when the screen closes', async () => {
  const folder = join(home, 'a file')
  writeFileSync(folder, 'where a folder should be')
  const errors: string[] = []
  const io = { workspace: folder, err: (text: string) => void errors.push(text) } as Io
  const code = await useCourse(io, async (course) => {
    const notebook = course.results(course.lessons[0]!)
    notebook.change((kept) => withScratch(kept, '', 'crash n1', 'scenario').kept)
    expect(notebook.problem).toContain('Your notebook is not saved')
    return 0
  })
  expect(code).toBe(2)
  expect(errors.join('')).toMatch(/^Your notebook is not saved: .*\n\n.*, cell mine-1:\n\ncrash n1\n$/)
})

test.runIf(process.platform === 'linux').each([4000, 4500])(
  'a check gets its verdict within %d MB of address space',
  { timeout: 120_000 },
  (megabytes) => {
    const solution = join(packageRoot(), 'exercises/01-book-once/hidden/solution.ts')
    const { code, err } = shell(`ulimit -v ${megabytes * 1024}; splitbrain check book-once '${solution}'`)
    expect([code, err]).toEqual([0, ''])
  },
)
