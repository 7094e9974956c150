/** Follows a course's images into the terminal, the audit, every export and the handout. */
import { spawnSync } from 'node:child_process'
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

const PROGRAM = fileURLToPath(new URL('../../../cli/splitbrain.cjs', import.meta.url))
const root = mkdtempSync(join(tmpdir(), 'splitbrain-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))

const svg = (body: string): string => `<svg xmlns="http://www.w3.org/2000/svg">${body}</svg>`
const RING = svg('<circle r="9"/>')
const EMBEDDED = `data:image/svg+xml;base64,${btoa(RING)}`
const REFUSED = {
  '../../outside.svg': 'is outside the course folder',
  'linked.svg': 'is outside the course folder',
  'script.svg': 'contains a script',
  'grades.png': 'is not an image',
  '../exercises/01-ring/hidden/answer.svg': "is among an exercise's checks",
  'https://host.invalid/a.png': 'is not a relative path',
  '//host.invalid/a.png': 'is not a relative path',
}
const LESSON = `---
title: Rings
unit: Basics
minutes: 5
exercises: [ring]
sources: [A book]
---

![A ring](../art/a%20ring.svg) has $n - 1$ hops.

${Object.keys(REFUSED)
  .map((href) => `![refused](${href})`)
  .join('\n')}

\`\`\`predict id=p review=yes
Is ![this](<../art/a ring.svg>) a ring of $n^2$ nodes?
- [x] Yes :: See ![why](reason.svg).
- [ ] No :: It is.
\`\`\`

## Takeaways

- ![A ring][ring] has $n$ nodes.

[ring]: ../art/a%20ring.svg
`

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text)
}

function run(...words: string[]) {
  const flags = ['--course', 'course', '--workspace', 'home']
  const { status, stdout, stderr } = spawnSync(process.execPath, [PROGRAM, ...flags, ...words], {
    cwd: root,
    encoding: 'utf8',
  })
  return { status, stdout, all: (stdout + stderr).replace(/\s+/g, ' ') }
}

const read = (path: string): string => readFileSync(join(root, path), 'utf8')
const filesIn = (folder: string): string[] => globSync('**/*.{svg,png}', { cwd: join(root, folder) }).sort()

describe('a course with images', { tags: 'full' }, () => {
  beforeAll(() => {
    write('course/course.yaml', 'title: Rings\nid: rings\n')
    write('course/lessons/01-ring.md', LESSON)
    write('course/art/a ring.svg', RING)
    write('course/lessons/reason.svg', svg('<g/>'))
    write('course/lessons/script.svg', svg('<script>1</script>'))
    write('course/grades.csv', 'ann,100')
    write('outside.svg', svg('<text>private</text>'))
    symlinkSync(join(root, 'outside.svg'), join(root, 'course/lessons/linked.svg'))
    symlinkSync('../grades.csv', join(root, 'course/lessons/grades.png'))
    expect(run('new', 'exercise', 'ring').status).toBe(0)
    const task = read('course/exercises/01-ring/task.md')
    write('course/exercises/01-ring/task.md', `${task}\n![The task](task.svg) ![Gone](gone.png)\n`)
    write('course/exercises/01-ring/task.svg', RING)
    write('course/exercises/01-ring/hidden/answer.svg', RING)
  })

  test('the terminal shows the description and the file', () => {
    expect(run('learn', 'ring').all).toMatch(/\[Image: A ring\] \S+ ?\S*a ring\.svg has n − 1 hops/)
  })

  test("the learner's copy of a task refers to the course's image", () => {
    expect(run('init').status).toBe(0)
    const [copy] = globSync('home/**/task.md', { cwd: root })
    const [, path] = /!\[The task\]\(<(.+?)>\)/.exec(read(copy!))!
    expect(read(join(dirname(copy!), path!))).toBe(RING)
  })

  test('the audit gives the line and the reason for each refused image, and fails for a missing one', () => {
    write('course/lessons/02-gone.md', `${LESSON.split('![')[0]}![a](gone.png)\n\n$\\oops$\n`)
    const { status, stdout } = run('audit', '--lessons', '--json')
    rmSync(join(root, 'course/lessons/02-gone.md'))
    const issuesOf = (name: string): { rule: string }[] =>
      JSON.parse(stdout)
        .lessons.find(({ id }: { id: string }) => id === name)
        .issues.filter(({ rule }: { rule: string }) => /image|link|formula/.test(rule))
    expect(status).toBe(1)
    expect(issuesOf('ring')).toMatchObject(
      Object.values(REFUSED).map((reason, i) => ({
        line: 11 + i,
        message: expect.stringContaining(reason),
        advice: true,
      })),
    )
    expect(issuesOf('gone')).toMatchObject([
      { line: 9, message: 'gone.png does not exist', advice: false },
      { line: 11, rule: 'formula', advice: true },
    ])
  })

  test.each([
    ['export ring -o a.html', '<math>'],
    ['export ring -o a.md', '$n - 1$'],
    ['export ring -o a.ipynb', '$n - 1$'],
    ['export ring -o a.xml', '&lt;math&gt;'],
    ['review --export a.txt', '<math>'],
    ['cheatsheet ring -o b.html', '<math>'],
    ['cheatsheet ring -o b.md', '$n$'],
  ])('%s embeds the images that may be shown, and no others', (command, formula) => {
    const words = command.split(' ')
    expect(run(...words)).toMatchObject({ status: 0 })
    const text = read(words.at(-1)!)
    expect(text).toContain(formula)
    expect(text).not.toContain('host.invalid')
    const sources = new Set(text.match(/data:image[^"\\&]+/g))
    sources.delete(`data:image/svg+xml;base64,${btoa(svg('<g/>'))}`)
    expect([...sources]).toEqual([EMBEDDED])
  })

  test("a worksheet's website copies the images of the lesson and the task, but not those of answers", () => {
    const { all } = run('export', '--all', '--without-answers', '-o', 'site')
    expect(all).toContain('lessons/01-ring.md:13: script.svg contains a script')
    expect(all).toMatch(/exercises\/01-ring\/task\.md:\d+: gone\.png does not exist/)
    expect(filesIn('site/files')).toEqual(['art/a ring.svg', 'exercises/01-ring/task.svg'])
    expect(read('site/01-ring.html')).toContain('<img src="files/art/a%20ring.svg" alt="A ring">')
    expect(read('site/01-ring.html')).not.toContain('host.invalid')
    expect(read('site/exercise-ring.html')).toContain('<img src="files/exercises/01-ring/task.svg"')
  })

  test('the handout has the images, but nothing from outside the course', () => {
    write('course/lessons/01-ring.md', LESSON.replace(/^!\[refused\]\(\.\..*\n/gm, ''))
    expect(run('handout', 'handout')).toMatchObject({ status: 0 })
    expect(read('handout/art/a ring.svg')).toBe(RING)
    expect(read('handout/exercises/01-ring/task.svg')).toBe(RING)
    expect(read('handout/lessons/linked.svg')).toBe('')
    expect(read('handout/lessons/script.svg')).toBe('')
  })
})
