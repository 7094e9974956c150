/** Displays every lesson, incident and protocol in a pseudo-language, and lists the English that remains. */
import { afterAll, expect, test } from 'vitest'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { readLessons } from '../../cli/course/readLessons.ts'
import { practiceIncidents } from '../../src/lessons/format/incident/loadIncidents.ts'
import { galleryOf } from '../../src/lessons/gallery/galleryOf.ts'
import { englishInLesson, resultsOf } from '../lessons/translate/displayed.ts'
import { usePseudoLanguage } from '../lessons/translate/pseudoLanguage.ts'
import {
  englishInChallenges,
  englishInGalleryEntry,
  englishInIncident,
} from '../lessons/translate/screens.tsx'

await usePseudoLanguage()
afterAll(() => setLanguage('en'))
const { lessons } = readLessons()

test.each(lessons)('lesson $id', async (lesson) => {
  expect(englishInLesson(lesson, await resultsOf(lesson))).toEqual([])
})

test.each(lessons)('challenges of $id', (lesson) => {
  expect(englishInChallenges(lesson)).toEqual([])
})

test.each(practiceIncidents())('incident $id', (incident) => {
  expect(englishInIncident(incident)).toEqual([])
})

test.each(galleryOf(lessons))('protocol $name', (entry) => {
  expect(englishInGalleryEntry(entry)).toEqual([])
})
