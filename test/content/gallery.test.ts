/** Checks the gallery against the lessons. The tests of the player's engine play its tours. */
import { expect, test } from 'vitest'
import { readLessons } from '../../cli/course/readLessons.ts'
import { protocols } from '../../src/core/protocols/index.ts'
import { explanationOf, hasTour } from '../../src/lessons/gallery/galleryEntry.ts'
import { galleryFile } from '../../src/lessons/gallery/galleryFile.ts'
import { galleryOf } from '../../src/lessons/gallery/galleryOf.ts'

const gallery = galleryOf(readLessons().lessons)

test('every protocol has an entry with a title of its own, and links to the section that it names', () => {
  expect(Object.keys(galleryFile()).sort()).toEqual(protocols.map(({ name }) => name).sort())
  expect(new Set(gallery.map(({ title }) => title)).size).toBe(protocols.length)
  for (const { name, lesson, steps, ignored } of gallery) {
    const [id, anchor] = galleryFile()[name]!.lesson.split('#')
    expect([lesson?.id, lesson?.href.includes('#')], name).toEqual([id, anchor !== undefined])
    expect(
      steps.map(({ button }) => button !== ''),
      name,
    ).toEqual(steps.map((_, i) => i > 0))
    const { properties } = protocols.find((one) => one.name === name)!
    expect(properties.map((one) => one.name)).toEqual(expect.arrayContaining([...ignored]))
  }
  expect(gallery.filter(hasTour).length).toBeGreaterThanOrEqual(12)
})

test('a step that cuts or heals the network says so', () => {
  const mentions = { heal: /heal/i, partition: /cut|partition|split|isolat/i }
  for (const { button, play, says } of gallery.flatMap(({ steps }) => steps))
    for (const [command, words] of Object.entries(mentions))
      if (play.some((line) => line.startsWith(command))) expect(`${button} ${says}`).toMatch(words)
})

test('a violation links to the section on its variant, or else on its property', () => {
  const commit = gallery.find(({ name }) => name === 'two-phase-commit')!
  const headingOf = (property: string, ...rules: string[]) => explanationOf(commit, property, rules)?.heading
  expect(headingOf('NonBlocking')).toBe('In-doubt transactions and blocking')
  expect(headingOf('AC1', 'forceVote=never')).toBe('Durable votes and decisions')
})
