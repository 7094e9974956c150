/** Tests that the project's briefs are still filled in for each kind of store after they are translated. */

import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { findSection } from '../../cli/lines/lesson/sectionStart.ts'
import { exerciseTranslator } from '../../src/exercises/format/exerciseTranslator.ts'
import { fillStage } from '../../src/exercises/format/storeWording.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { linksIn } from '../../src/lessons/format/links.ts'
import { linkedHeading } from '../../src/lessons/format/structure/headings.ts'
import { stage } from './stores.ts'

beforeAll(() => setLanguage('zh-CN'))
afterAll(() => setLanguage('en'))

test.each([
  ['python', ['`store.py` 写起', '或为 None'], /ctx\.self/],
  ['go', ['`Execute` 函数', '或为 nil'], /ctx\.[a-z]/],
  ['other', ['`PROTOCOL.md` 定义了', '返回 `["output"'], /\bctx\b|GUIDE/],
] as const)('the Chinese briefs for %s use its own names', (language, wanted, unwanted) => {
  const text = [1, 2, 3, 4, 5, 6, 7]
    .map((n) => fillStage(exerciseTranslator().exercise(stage(n)), language).task)
    .join('\n')
  for (const phrase of wanted) expect(text).toContain(phrase)
  expect(text).not.toMatch(unwanted)
  expect(text).not.toMatch(/\.ts\b|\{ type: '|raft-log`|Raft 练习|<!--(?! formerly)|未翻译/)
})

test('each link from a Chinese brief to a lesson finds its translated section', () => {
  const { lessons } = loadCourse(join(packageRoot(), 'lessons'))
  const titles = [1, 2, 3, 4, 5, 6, 7]
    .flatMap((n) => linksIn(exerciseTranslator().exercise(stage(n)).task))
    .filter(({ href }) => href.includes('/lessons/'))
    .map(({ href }) => {
      const lesson = lessons.find(({ file }) => href.includes(file))!
      return findSection(lesson, linkedHeading(lesson, href) ?? href)?.title ?? `missing: ${href}`
    })
  expect(titles[0]).toBe('崩溃与持久性')
  expect(titles.filter((title) => title.startsWith('missing'))).toEqual([])
})
