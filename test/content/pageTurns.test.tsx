/** Reads lessons from start to end on a terminal of 80 by 24, in both languages, and checks every page on the way. */
// @module-tag full
// @module-tag long
// isolated: it changes the language
import { describe, expect, test } from 'vitest'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { findLesson, readLessons } from '../../cli/course/readLessons.ts'
import { t } from '../../src/core/base/text/language.ts'
import { fakeCourse } from '../cli/fakes.ts'
import { inLesson } from '../cli/screens/inLesson.tsx'

const FIRST = 'first-faults'
const EIGHT_KEYS = /^(?:Enter|Tab|↑↓|←?→|1(?:-\d)?|x|Esc|\?)$/

/** Plays every figure, answers every question and skips challenges and TypeScript. Returns each screen's rows. */
async function readThrough(id: string): Promise<(readonly string[])[]> {
  const screen = await inLesson(fakeCourse([findLesson(id)], []), { columns: 80, rows: 24 })
  const screens = [screen.lines]
  for (let presses = 0; !screen.lines.at(-1).includes(`[Enter] ${t('open')} `); presses++) {
    expect(presses, screen.text).toBeLessThan(600)
    const footer = screen.lines.at(-1)
    if ([t('begin'), t('run')].some((label) => footer.includes(`[Enter] ${label} `)))
      await screen.type('<tab>')
    else await screen.type(footer.startsWith(' [1') ? '1' : '<enter>')
    screens.push(screen.lines)
  }
  screen.close()
  return screens
}

function listKeys(footer: string): string[] {
  return footer
    .trim()
    .split(/ {2,}/)
    .map((hint) => hint.split(' ')[0].replace(/^\[|\]$/g, ''))
}

describe.each(['en', 'zh-CN'])('%s', (language) => {
  for (const { id } of readLessons().lessons)
    test(`no page of ${id} has a single line`, {
      tags: id === FIRST ? ['ci'] : [],
      timeout: 600_000,
    }, async () => {
      await setLanguage(language)
      const screens = await readThrough(id)
      const lonely = screens.filter((rows) => rows.slice(2, -2).filter((row) => row.trim() !== '').length < 2)
      expect(lonely.map((rows) => rows.join('\n'))).toEqual([])
      if (id !== FIRST) return
      const keys = new Set(screens.flatMap((rows) => listKeys(rows.at(-1))))
      expect([...keys].filter((key) => !EIGHT_KEYS.test(key))).toEqual([])
      expect(keys).toContain('x')
    })
})
