/** Tests the layout of the main line's figures on a terminal of 80 by 24, in both languages. */
// @module-tag full
// @module-tag long
// isolated: it changes the language
import { describe, expect, test } from 'vitest'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { findLesson, readLessons } from '../../cli/course/readLessons.ts'
import { isCut, lastScreen, layoutFlaws, recordBrokenLines, recordMainFigures } from './figureLayout.ts'

/** This limit may only fall. */
const MAX_CUT = 10
const SAMPLE = ['first-faults', 'two-phase-commit', 'raft-election', 'signed-messages']
const PLACES = ['player', 'page'] as const
const ids = readLessons().lessons.map(({ id }) => id)

describe.each(['en', 'zh-CN'])('%s', (language) => {
  async function findTranslated(id: string) {
    await setLanguage(language)
    return findLesson(id)
  }

  for (const id of ids)
    test(`the figures of ${id} are calm, and name their damage`, {
      tags: SAMPLE.includes(id) ? ['ci'] : [],
    }, async () => {
      const lesson = await findTranslated(id)
      const flaws = [
        ...recordMainFigures(lesson).flatMap((one) => PLACES.flatMap((place) => layoutFlaws(one, place))),
        ...recordBrokenLines(lesson).flatMap((one) => layoutFlaws(one, 'player')),
      ]
      expect(flaws.join('\n\n')).toBe('')
    })

  test(`at most ${MAX_CUT} pictures are cut`, { timeout: 600_000 }, async () => {
    await setLanguage(language)
    const figures = readLessons().lessons.flatMap(recordMainFigures)
    for (const place of PLACES) {
      const cut = figures.filter((one) => isCut(lastScreen(one, place))).map(({ figure }) => figure.name)
      expect.soft(cut.length, `${place}: ${cut.join(', ')}`).toBeLessThanOrEqual(MAX_CUT)
    }
  })

  test('the first lesson cuts no picture, because its footer has no key for the rest', {
    tags: 'ci',
  }, async () => {
    const lesson = await findTranslated('first-faults')
    const figures = [...recordMainFigures(lesson), ...recordBrokenLines(lesson)]
    expect(figures.filter((one) => isCut(lastScreen(one, 'player')))).toEqual([])
  })
})
