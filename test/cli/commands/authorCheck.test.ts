/** Tests that `audit`, `export`, `handout` and `preview` report the same problems, and when those fail the audit. */
import { spawnSync } from 'node:child_process'
import {
  appendFileSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { temporaryFolder } from '../../../src/host/files/temporaryFolder.ts'
import { startPreview } from '../../e2e/startPreview.ts'

const home = temporaryFolder()
const course = join(home, 'course')
const FLAGS = ['--course', course, '--workspace', join(home, 'workspace')]
afterAll(() => rmSync(home, { recursive: true, force: true }))

const EXAMPLE = 'lessons/00-example.md'
const SVG = '<svg xmlns="http://www.w3.org/2000/svg"/>'

function run(line: string, flags = FLAGS) {
  const words = [join(packageRoot(), 'cli/splitbrain.cjs'), ...flags, ...line.split(' ')]
  return spawnSync(process.execPath, words, { cwd: home, encoding: 'utf8' })
}

const read = (file: string): string => readFileSync(join(course, file), 'utf8')

function write(file: string, text: string): void {
  mkdirSync(dirname(join(course, file)), { recursive: true })
  writeFileSync(join(course, file), text)
}

function audit(flags = '') {
  const { status, stdout } = run(`audit --json ${flags}`.trim())
  const lessons: { file: string; issues: Record<string, string>[] }[] = JSON.parse(stdout).lessons
  const issues = lessons.flatMap(({ file, issues }) => issues.map((one): typeof one => ({ file, ...one })))
  const problems = issues.filter(({ problem }) => problem)
  return {
    status,
    issues,
    problems: problems.map(({ file, line, message, remedy }) => `${file}:${line}: ${message}; ${remedy}`),
  }
}

describe('a new course', { tags: 'full', timeout: 120_000 }, () => {
  beforeAll(() => {
    run('new course course', [])
    write('course.yaml', read('course.yaml').replace('  - first-faults\n', ''))
  })

  test('notes with other names become lessons by following the advice, and their long lines are fine', () => {
    const names = ['Week 2.md', 'Week 10.md', 'RPC.md', 'Locks.md', '时钟.md', 'old/Week 2.markdown']
    // The image's name has a combining accent, as on macOS.
    write('lessons/cafe\u0301.svg', SVG)
    for (const name of names) write(`lessons/${name}`, `${'word '.repeat(50)}![A](caf\u00e9.svg)\n`)
    const original = read('course.yaml')
    const renamed = audit().issues.map(({ message, remedy }) => {
      const [, file, entry] = /rename it to (\S+\.md),.* add "(.*?)"/.exec(remedy!)!
      renameSync(join(course, /^(.*) is not in/.exec(message!)![1]!), join(course, file!))
      write(file!, `---\ntitle: Notes\nunit: Notes\nsources: [A book]\n---\n${read(file!)}`)
      write('course.yaml', `${read('course.yaml')}  ${entry}\n`)
      return file!
    })
    expect(renamed).toHaveLength(names.length)
    expect(audit()).toMatchObject({ status: 0, issues: [] })
    for (const file of renamed) rmSync(join(course, file))
    write('course.yaml', original)
  })

  test.each([
    ['2PC in brief.md', '2pc-in-brief'],
    ['3. 2PL and 2PC.md', '2pl-and-2pc'],
  ])('the advice for %s keeps the digits of its words', (name, slug) => {
    write(`lessons/${name}`, 'Notes\n')
    onTestFinished(() => rmSync(join(course, 'lessons', name)))
    expect(audit().issues[0].remedy).toMatch(new RegExp(`lessons/\\d+-${slug}\\.md`))
  })

  test('a lesson or a page in GBK is refused at its line', () => {
    const lesson = read(EXAMPLE)
    onTestFinished(() => {
      write(EXAMPLE, lesson)
      rmSync(join(course, 'pages'), { recursive: true })
    })
    write('pages/notes.md', '# Notes\n\n')
    for (const file of [EXAMPLE, 'pages/notes.md'])
      appendFileSync(join(course, file), Buffer.from('b7d6b2bccabdd2bbd6c2d0d40a', 'hex'))
    const garbled = `${EXAMPLE}:${lesson.split('\n').length}: this text is not in UTF-8`
    const { status, problems } = audit()
    expect(status).toBe(3)
    for (const words of [garbled, 'notes.md:3: this text is not'])
      expect(problems).toContainEqual(expect.stringContaining(words))
    expect(run('export example --to md').stderr).toContain(garbled.replace('lessons/', ''))
  })

  test('wiki links and broken addresses fail the audit, whatever "rules:" a stored course names', () => {
    const [lesson, settings] = [read(EXAMPLE), read('course.yaml')]
    onTestFinished(() => {
      write(EXAMPLE, lesson)
      write('course.yaml', settings)
    })
    write(EXAMPLE, `${lesson}\nSee [[Quorums]].[^flp-1985] <https://example.org/Lecture 9.pdf>\n\n`)
    const { status, problems } = audit()
    expect(status).toBe(1)
    for (const words of ['[[Quorums]]', '[^flp-1985]', 'Lecture 9'])
      expect(problems).toContainEqual(expect.stringContaining(words))

    write('course.yaml', `rules: 2\n${settings}`)
    expect(audit()).toMatchObject({ status: 1, problems })
  })

  test('unbalanced tags fail its audit, in lessons and pages', () => {
    const lesson = read(EXAMPLE)
    write(EXAMPLE, `${lesson}\n</details>\n\n<details>\n[A](gone.md)\n</details>\n`)
    write('pages/notes.md', '# Notes\n\n10<sup>3\n')
    const line = lesson.split('\n').length + 1
    const issues = [
      { file: 'pages/notes.md', line: 3 },
      { file: EXAMPLE, line },
      { file: EXAMPLE, line: line + 3, rule: 'link' },
    ]
    try {
      expect(audit()).toMatchObject({ status: 1, issues })
    } finally {
      write(EXAMPLE, lesson)
      rmSync(join(course, 'pages'), { recursive: true })
    }
  })

  test('preview notices an image in a folder whose name is a number', async () => {
    const original = read(EXAMPLE)
    write(EXAMPLE, `${original}\n![A](img/01/a.svg)\n`)
    const preview = await startPreview(['example', ...FLAGS])
    const shows = (text: string) =>
      vi.waitFor(async () => expect(await (await fetch(preview.address)).text()).toContain(text), 60_000)
    try {
      await shows('img/01/a.svg does not exist')
      write('lessons/img/01/a.svg', SVG)
      await shows('src="files/lessons/img/01/a.svg"')
    } finally {
      write(EXAMPLE, original)
      await preview.stop()
    }
  })

  test('every command reports the same problems, and only a strict audit fails', () => {
    write('lessons/big.png', '')
    truncateSync(join(course, 'lessons/big.png'), 21 * 2 ** 20)
    write('lessons/notes.pdf', '')
    write('lessons/zh-CN/example.po', 'msgid "Example"\nmsgstr "例子”\n\nmsgid "a"\nmsgstr "b"\n')
    write('pages/syllabus.md', '# Syllabus\n\n<center>Welcome</center>\n')
    const added = ['$\\frac{a$', '![A](big.png)', '[Notes](notes.pdf)', '```mermaid\na\n```']
    const changed = read(EXAMPLE)
      .replace('# Controls:', '# Control:')
      .replace(/^#\d+:(?=.*\n[a-z])/m, '#99:')
    write(EXAMPLE, [changed, ...added].join('\n\n'))
    const at = (text: string, message: string) => {
      const line = read(EXAMPLE).split(text)[0]!.split('\n').length
      return expect.stringMatching(`^${EXAMPLE}:${line}: .*${message}`)
    }
    const { status, problems } = audit()
    expect(status).toBe(1)
    expect(problems).toEqual([
      expect.stringMatching(/^pages\/syllabus.md:3: this HTML tag/),
      at('# Control:', 'write "# Controls: TEXT"'),
      at('#99:', 'past the last step'),
      at(added[0]!, 'this formula'),
      at(added[1]!, 'larger than 20 MB'),
      at(added[2]!, 'no link to notes.pdf'),
      at(added[3]!, 'this diagram'),
      expect.stringMatching(/^lessons\/zh-CN\/example.po:2: .*not valid PO/),
    ])
    const reported = (command: string): string[] => {
      const { status, stderr } = run(command)
      expect(status).toBe(0)
      return stderr.match(/^\S+:\d+: .*/gm)!.sort()
    }
    expect(reported('export example -o example.html')).toEqual(problems.slice(1).sort())
    expect(reported('handout handout')).toEqual(problems.toSorted())
    write('course.yaml', read('course.yaml').replace('strict: true', ''))
    expect(audit()).toMatchObject({ status: 0, problems })
    expect(audit('--strict')).toMatchObject({ status: 1, problems })
  })
})
