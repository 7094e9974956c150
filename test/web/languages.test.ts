/** Uses a website in two languages. The course brings its own catalogs, so the real ones may be out of date. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { runCli } from '../e2e/runCli.ts'
import { exportCourse, useSite } from './site.ts'

const LESSON = `---
title: Voting
unit: Basics
sources: [A paper]
---

A coordinator collects votes. See [the outcome](#the-outcome).

## The question

\`\`\`predict id=guess
Who decides?
- [x] The coordinator :: It has every vote.
- [ ] A participant :: It has only its own.
\`\`\`

## The outcome

Everyone follows the decision.

\`\`\`scenario id=commit
cluster two-phase-commit
\`\`\`
`

function catalog(entries: Readonly<Record<string, string>>, context?: string): string {
  const place = context === undefined ? '' : `msgctxt "${context}"\n`
  return Object.entries(entries)
    .map(([english, chinese]) => `${place}msgid "${english}"\nmsgstr "${chinese}"\n\n`)
    .join('')
}

const PROSE = {
  Voting: '投票',
  'A coordinator collects votes. See [the outcome](#the-outcome).':
    '协调者收集\\n**选票**。参见[结局](#the-outcome)。',
  'The question': '问题',
  'The outcome': '结局',
  'Everyone follows the decision.': '大家都服从决定。',
}
const PREDICTION = {
  'Who decides?': '谁来决定？',
  'The coordinator': '协调者',
  'It has every vote.': '它手握飞艇。',
  'A participant': '参与者',
  'It has only its own.': '它没有飞艇。',
}
const files = {
  'lessons/01-voting.md': LESSON,
  'lessons/zh-CN/voting.po': catalog(PROSE) + catalog(PREDICTION, 'guess'),
  'lessons/zh-CN/course/screens.po': catalog({
    Run: '跑一下',
    '{n} results': '找到 {n} 处',
  }),
}

const site = useSite({ files })

test('an answer given in Chinese is there in English, and cells run from the shared bundles', async () => {
  const page = await site.open('01-voting.html')
  await page.getByRole('link', { name: '中文' }).click()
  await page.getByRole('button', { name: '参与者' }).click()
  expect(await page.getAttribute('html', 'lang')).toBe('zh-CN')
  expect(await page.textContent('main')).toContain('协调者收集选票。')
  expect(await page.getByRole('link', { name: '结局' }).last().getAttribute('href')).toMatch(/#the-outcome$/)
  expect(await page.textContent('h2:has(#the-outcome)')).toBe('结局')
  await page.waitForFunction('document.querySelector("progress, meter").value === 1')
  const kernel = page.waitForEvent('requestfinished', (request) => request.url().endsWith('/web/kernel.js'))
  await page.locator('.fig-more').click()
  await page.locator('.fig-commands-button').click()
  await page.getByRole('button', { name: '跑一下' }).click()
  expect((await kernel).url()).not.toContain('zh-CN')
  await page.getByRole('link', { name: 'English' }).click()
  await page.getByRole('button', { name: 'A participant', pressed: true }).waitFor()
})

test('the Chinese search leads to the Chinese section', async () => {
  const page = await site.open('zh-CN/search.html')
  await page.fill('#words', '服从')
  expect(await page.textContent('#count')).toContain('找到 1 处')
  await page.locator('#found a').click()
  expect(await page.textContent(':target')).toBe('结局')
})

test('a worksheet has no answers in either language, and copies no bundle', () => {
  const folder = exportCourse(join(dirname(site.folder), 'sheet'), { files, flags: ['--without-answers'] })
  const texts = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
  expect(readFileSync(join(folder, 'zh-CN/01-voting.html'), 'utf8')).toContain('谁来决定？')
  expect(texts.filter((text) => /飞艇|大家都服从|It has every vote/.test(text))).toHaveLength(0)
  expect(existsSync(join(folder, 'zh-CN/web/page.js'))).toBe(false)
})

test('a handout has the catalogs of its lessons, and no others', () => {
  const course = join(dirname(site.folder), 'course')
  writeFileSync(join(course, 'lessons/zh-CN/exam.po'), catalog({ Exam: '考试' }))
  const copy = join(dirname(course), 'handout')
  const handed: string[] = JSON.parse(runCli(['handout', copy, '--course', course, '--json']).stdout).files
  expect(handed.filter((name) => name.endsWith('.po'))).toEqual([
    'lessons/zh-CN/course/screens.po',
    'lessons/zh-CN/voting.po',
  ])
})
