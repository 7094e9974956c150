// @module-tag full
import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { checksVersion } from '../../../src/exercises/format/checksVersion.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { createUserFolder } from '../../e2e/userFolder.ts'

const EXERCISE = 'exercises/01-book-once'

const BODY = `
Retries <!-- SECRET-inline --> are safe. %%SECRET-obsidian%% ![A ring](ring.svg)

<!-- SECRET-block

See key.txt -->

[//]: # (SECRET-definition)

%%
\`\`\`ts id=draft
'SECRET-cell'
\`\`\`
%%

## A duplicate

\`\`\`predict id=guess review=yes
Is Ann charged twice? <!-- SECRET-question -->
- [x] Yes :: The bank books it again. %%SECRET-reason%%
- [ ] No :: Nothing deduplicates it.
\`\`\`

\`\`\`scenario id=duplicate
# Figure: THE-ANSWER is yes
# SECRET-scenario
cluster deposit shop bank rule.isNew=always # SECRET-command
request ann shop pay id=o1
explore EffectOnce dups=1 timeouts=0
\`\`\`

## Takeaways

- Deduplicate. <!-- SECRET-takeaway -->
`

const CATALOG = `# SECRET-translator
msgid "Retries <!-- SECRET-msgid --> are safe. ![A ring](ring.svg)"
msgstr "重试是安全的。<!-- SECRET-msgstr -->![环](ring.svg)"

msgid "SECRET-removed"
msgstr "旧"

#~ msgid "SECRET-obsolete"
#~ msgstr "旧"
`

const SVG = '<svg xmlns="http://www.w3.org/2000/svg"><!-- SECRET-svg --></svg>'

function createCourse() {
  const user = createUserFolder('--course', 'c')
  const append = (file: string, text: string) => user.write(`c/${file}`, user.read(`c/${file}`) + text)
  const copy = (from: string, to = from) =>
    cpSync(join(packageRoot(), from), join(user.folder, 'c', to), { recursive: true })
  copy(EXERCISE)
  copy('exercises/shared')
  const assignments = 'assignments: {hw1: {exercises: [book-once]}}'
  user.write('c/course.yaml', `title: C # SECRET-yaml\nid: c\nlessons: [retries]\n${assignments}\n`)
  user.write('c/lessons/46-retries.md', `---\ntitle: Retries # SECRET-front\n---\n${BODY}`)
  user.write('c/lessons/ring.svg', SVG)
  return { ...user, append, copy }
}

/** Also reads what a page embeds in Base64. */
function secretsIn(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile())
  return files.flatMap(({ parentPath, name }) => {
    const text = readFileSync(join(parentPath, name), 'latin1')
    const embedded = Array.from(text.matchAll(/(?:base64,|\.js">)([\w+/=]+)/g), ([, encoded = '']) => {
      const bytes = Buffer.from(encoded, 'base64')
      return encoded.startsWith('H4sI') ? gunzipSync(bytes) : bytes
    })
    return (
      [name, text, ...embedded]
        .join('\n')
        .match(/SECRET-\w+/g)
        ?.map((one) => `${name}: ${one}`) ?? []
    )
  })
}

test('no comment, draft or stray file reaches the handout or the website', () => {
  const { folder, write, read, run, append, copy } = createCourse()
  write('c/lessons/key.txt', 'SECRET-named')
  write('c/lessons/zh-CN/retries.po', CATALOG)
  write(
    'c/lessons/glossary.yaml',
    '# SECRET-glossary\n- {term: a, says: A <!-- SECRET-says -->, lessons: [retries]}\n- {term: b, says: SECRET-term, lessons: [exam]}\n',
  )
  write('c/pages/syllabus.md', '# Syllabus\n\n[Dates](../notes/dates.md) <!-- [SECRET-page](marks.csv) -->\n')
  write('c/notes/dates.md', 'March <!-- SECRET-linked -->\n')
  for (const file of ['marks.csv', 'syllabus.md~']) write(`c/pages/${file}`, 'SECRET-stray')
  write('c/package.json', '{"type": "module", "scripts": {"grade": "SECRET-script"}}')
  append(`${EXERCISE}/task.md`, '\n<!-- solution: SECRET-task -->\n')
  append(`${EXERCISE}/picture.ts`, '/*! SECRET-picture */\n')
  append(`${EXERCISE}/start.ts`, '// For students.\n')
  const checks = `c/${EXERCISE}/hidden/checks.test.ts`
  write(checks, read(checks).replace(/hints: \[\s*['"]/, '// SECRET-check\n$&<!-- SECRET-hint -->'))
  copy(EXERCISE, 'exercises/47-exam')
  write('c/exercises/47-exam/task.md', '# SECRET-draft\n')
  copy('lessons/incidents/charged-twice.md')
  const incident = 'c/lessons/incidents/charged-twice.md'
  write(
    incident,
    read(incident)
      .replace('```logs\n', 'SECRET-between\n\n$&# SECRET-logs\n')
      .replace(/^lesson: .*/m, 'lesson: retries'),
  )
  expect(run('audit retries --update').out).toContain('a comment in the syntax of Obsidian')
  expect(read('c/lessons/46-retries.md')).toContain(BODY.slice(0, BODY.indexOf('explore')))

  const handout = run('handout out/handout')
  expect(handout.code, handout.all).toBe(0)
  expect(handout.out).toMatch(/^Handed out\n(?: {2}.*\n)* {2}notes\/dates\.md\n/)
  expect(read(`out/handout/${EXERCISE}/start.ts`)).toContain('// For students.')
  expect(read('out/handout/lessons/zh-CN/retries.po')).toContain('重试是安全的')
  const versionIn = (course: string): string => checksVersion({ folder: join(folder, course, EXERCISE) })
  expect(versionIn('out/handout')).toBe(versionIn('c'))

  const site = run('export --all -o out/site')
  expect(site.code, site.all).toBe(0)
  expect(site.err).toContain('lessons/46-retries.md:5: this is a comment in the syntax of Obsidian')
  expect(secretsIn(join(folder, 'out'))).toEqual([])
}, 300_000)

test('no comment reaches a document, and an answer is folded', () => {
  const { folder, write, read, run } = createCourse()
  write('note.md', `# Note\n${BODY}`)
  write('ring.svg', SVG)
  for (const format of ['html', 'md', 'ipynb']) {
    run(`export retries -o out/lesson.${format}`)
    const [, between] = /Nothing deduplicates(.*?)THE-ANSWER/s.exec(read(`out/lesson.${format}`))!
    expect(between).toContain('<summary>Show the answer</summary>')
  }
  expect(read('out/lesson.md')).toMatch(/<\/details>\n\n<\/details>\n\n## Takeaways/)
  const outputs = JSON.parse(read('out/lesson.ipynb')).cells.flatMap(({ outputs = [] }) => outputs)
  const folded = outputs.filter(({ data }) => data?.['text/html'][0].includes('Show the answer'))
  expect(new Set(folded.map(({ data }) => data['text/plain'].join('').slice(0, 25)))).toEqual(
    new Set(['This output is an answer.']),
  )
  expect(run('export note.md -o out/note.md').err).toContain(
    'note.md:3: this is a comment in the syntax of Obsidian',
  )
  for (const command of ['export note.md --live -o out/live.html', 'export retries -o out/quiz.xml'])
    expect(run(command).code).toBe(0)
  expect(secretsIn(join(folder, 'out'))).toEqual([])
}, 300_000)

test('nothing is written while a linked file gives away a solution', () => {
  const { folder, write, run, copy } = createCourse()
  write(`c/${EXERCISE}/start.ts`, 'export {}\n')
  copy(`${EXERCISE}/hidden/solution.ts`, 'pages/answer.ts')
  write('c/pages/help.md', '# Help\n\n[An example](answer.ts)\n')
  for (const command of ['handout out', 'export --all -o out']) {
    const { code, err } = run(command)
    expect([code, existsSync(join(folder, 'out'))]).toEqual([3, false])
    expect(err).toContain('pages/answer.ts gives away the solution of the exercise book-once')
  }
}, 300_000)

test('audit holds each setting of a figure to "# Expect:"', () => {
  const { write, run } = createUserFolder('--course', 'c')
  const cell = (id: string, words: string): string =>
    `\`\`\`scenario id=${id}\n# Controls: rule.isNew=always\n# Expect: ${words}\ncluster deposit shop bank rule.isNew=always\nrequest ann shop pay id=o1\nexplore EffectOnce dups=1 timeouts=0\n\`\`\`\n`
  write(
    'c/lessons/46-a.md',
    `---\ntitle: A\n---\n\n${cell('true', 'violated|held')}\n${cell('false', 'violated|violated')}`,
  )
  const { code, out } = run('audit a --update --json')
  expect(code).toBe(1)
  expect(out.match(/the cell \w+ doesn't meet .*? with \S+/g)).toEqual([
    'the cell false doesn\'t meet its \\"# Expect:\\" with rule.isNew=correct:',
  ])
}, 300_000)
