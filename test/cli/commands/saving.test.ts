/** What the program writes for a learner arrives as a whole, or the learner is told that it did not. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import type { Io } from '../../../cli/commands/command.ts'
import { useCourse } from '../../../cli/commands/useCourse.ts'
import { withScratch } from '../../../src/notebook/savedNotebook.ts'
import { packageRoot } from '../../../src/packageRoot.ts'
import { withExercise } from '../../../src/workspace/progress.ts'
import { ProgressFile } from '../../../src/workspace/progressFile.ts'

const PROGRAM = join(packageRoot(), 'cli', 'splitbrain.cjs')
const home = mkdtempSync(join(tmpdir(), 'splitbrain-saving-'))
const workspace = join(home, 'splitbrain')

afterAll(() => rmSync(home, { recursive: true, force: true }))

/** Runs a line of a shell in the workspace, or in the home folder while there is none. `splitbrain` is the program. */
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

test('there is nothing to export before there is progress, and the exit code says so', () => {
  const { code, out, err } = shell('splitbrain progress export')
  expect([code, out]).toEqual([2, ''])
  expect(err).toContain('nothing was exported, because ~/splitbrain/progress.json has no progress')
})

test('an export into the progress file itself loses nothing', () => {
  pass('saga')
  expect(shell('splitbrain progress export > progress.json').code).toBe(0)
  expect(passed()).toEqual(['saga'])
})

test('export writes a file that import reads, and no file of another kind', () => {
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

test('output that does not fit on the disk is told by a sentence and the exit code', () => {
  const { code, err } = shell('ulimit -f 4; splitbrain lessons --json > lessons.json')
  expect(code).toBe(2)
  expect(err).toContain('splitbrain: the output is not complete: ')
})

test('a file that cannot be written as a whole stays as it was', () => {
  writeFileSync(join(workspace, 'lesson.html'), 'older')
  const { code, err } = shell('ulimit -f 4; splitbrain export first-faults -o lesson.html')
  expect(code).toBe(2)
  expect(err).toContain('lesson.html cannot be written: ')
  expect(readFileSync(join(workspace, 'lesson.html'), 'utf8')).toBe('older')
})

test('init uses the folder of --workspace', () => {
  const { out } = shell('splitbrain --workspace ../third init')
  expect(out).toContain('Your workspace is ~/third\n')
  expect(existsSync(join(home, 'third', 'answers'))).toBe(true)
})

test('what could not be saved is printed when the screen closes', async () => {
  const folder = join(home, 'a file')
  writeFileSync(folder, 'where a folder should be')
  const said: string[] = []
  const io = { workspace: folder, err: (text: string) => void said.push(text) } as Io
  const code = await useCourse(io, async (course) => {
    const notebook = course.notebook(course.lessons[0]!)
    notebook.change((kept) => withScratch(kept, '', 'crash n1', 'scenario').kept)
    expect(notebook.problem).toContain('Your notebook is not saved')
    return 0
  })
  expect(code).toBe(2)
  expect(said.join('')).toMatch(/^Your notebook is not saved: .*\n\n.*, cell mine-1:\n\ncrash n1\n$/)
})
