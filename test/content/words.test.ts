/** Checks that the lessons introduce their terms and their exercises. */
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { readGlossary } from '../../src/lessons/format/glossary.ts'
import { isAppCell, type Lesson } from '../../src/lessons/format/lesson.ts'

const { lessons } = loadCourse(join(packageRoot(), 'lessons'))

describe.each(lessons)('$file', (lesson) => {
  const stressed = stressedIn(lesson)

  test('each term that the lesson introduces is highlighted, under its name or an alias', () => {
    const unmarked = readGlossary()
      .filter((entry) => entry.lessons[0] === lesson.id)
      .filter(({ term, aliases = [] }) => ![term, ...aliases].some((name) => stressed.some(hasStems(name))))
    expect(unmarked.map(({ term }) => term)).toEqual([])
  })

  test('the text introduces each exercise', () => {
    expect(lesson.exercises.filter((id) => !stressed.includes(id))).toEqual([])
  })
})

/** Returns the bold and italic phrases, and the names in code with their words separated. */
function stressedIn({ parts }: Lesson): string[] {
  const text = parts
    .map((part) => {
      if (part.kind === 'prose') return part.markdown
      // The star of a `SELECT *` would pair up with one in the prose.
      return part.cell.kind === 'scenario' || isAppCell(part.cell) ? '' : part.cell.source
    })
    .join('\n')
    .replace(/```[\s\S]*?```/g, '')
  const names = [...text.matchAll(/`([^`]+)`/g)].map(([, name]) =>
    name!.replace(/([a-z])([A-Z])/g, '$1 $2 $1$2'),
  )
  const phrases = [...text.replace(/`[^`]*`/g, ' ').matchAll(/\*\*([^*]+)\*\*|\*([^*]+)\*/g)]
  return [...names, ...phrases.map(([, bold, italic]) => bold ?? italic!)]
}

/** Compares the beginnings of words, so that "idempotence" introduces "idempotent". */
function hasStems(name: string) {
  const stems = name
    .toLowerCase()
    .split(/[ -]/)
    .map((word) => word.slice(0, 4))
  return (phrase: string) => stems.every((stem) => phrase.toLowerCase().includes(stem))
}
