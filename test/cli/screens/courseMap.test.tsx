/** Tests the course map and the links screen. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { CourseMap } from '../../../cli/screens/CourseMap.tsx'
import { Links } from '../../../cli/screens/Links.tsx'
import { placesOf } from '../../../cli/screens/places.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { withLesson } from '../../../src/learner/workspace/progress.ts'
import { currentLessons } from '../../../src/lessons/format/course/course.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { fakeCourse, LESSON } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

const named = (file: string, title: string, unit: string, needs = '') =>
  parseLesson(
    file,
    `---\ntitle: ${title}\nunit: ${unit}\nminutes: 20\nneeds: [${needs}]\nsources: [Gray 1978]\n---\n\nA bank loses one of two bookings. Nobody sees it.\n`,
  )
const LESSONS = [
  named('01-first.md', 'First faults', 'Tools'),
  named('02-order.md', 'Order', 'Tools'),
  LESSON,
]

describe('the course map', () => {
  test('shows every unit and selects the first unfinished item', { tags: 'full' }, async () => {
    const course = fakeCourse(LESSONS)
    course.record((progress) => withLesson(progress, 'first', { finished: true }))
    const map = await Mounted.open(<CourseMap course={course} start={null} />)
    expect(map.text).toMatch(/1 of 3 lessons · 45 min left/)
    expect(map.text).toMatch(/ Tools .*━━━━──── 1\/2/)
    expect(map.text).toMatch(/^ Atomic commit *$/m)
    expect(map.text).toMatch(/▸ ○ 02 Order +20 min/)
    expect(map.text).toContain('[Enter] begin 02 Order')
    expect(map.text).toContain('A bank loses one')
    await map.type('<enter>')
    expect(map.visited).toMatchObject([{ kind: 'lesson', id: 'order' }])
  })

  test('the menu opens the cheat sheet', { tags: 'full' }, async () => {
    const lesson = parseLesson(
      '01-first.md',
      '---\ntitle: First\nunit: Tools\n---\n\nA story.\n\n## Takeaways\n\n- Retries need deduplication.\n',
    )
    const map = await Mounted.open(<CourseMap course={fakeCourse([lesson], [])} start={null} />)
    await map.type('?/cheat<enter>')
    await map.sees(/Retries need deduplication/)
    expect(map.text).not.toContain('A story.')
  })

  test('arrow keys move between items and between units', { tags: 'full' }, async () => {
    const course = fakeCourse(LESSONS)
    const map = await Mounted.open(<CourseMap course={course} start={null} />)
    expect(map.text).not.toContain('Exercise')
    course.record((progress) => withLesson(progress, 'order', {}))
    await map.type('g<esc><right>')
    expect(map.text).toMatch(/▸ ○ 09 Two-phase commit/)
    await map.type('j')
    expect(map.text).toMatch(/▸ +○ Exercise: Two-phase commit +\d+ min/)
    expect(map.text).not.toContain('Is it true that')
    expect(map.lines.at(-1)).toMatch(/\[Enter\] begin the exercise .*\/ search {3}q quit {3}\? more/)
    await map.resize(44, 14)
    expect(map.lines.at(-1)).toMatch(/q quit {3}\? more/)
    await map.resize(80, 24)
    await map.type('j')
    expect(map.text).toContain('▸ Notebooks')
    await map.type('jjj')
    expect(map.text).toContain('▸ Prompt')
    await map.type('kk<left>k')
    expect(map.text).toMatch(/▸ ○ 01 First faults/)
  })

  test('selects the next item once the selected one is completed', async () => {
    const course = fakeCourse(LESSONS)
    const map = await Mounted.open(<CourseMap course={course} start={{ kind: 'lesson', id: 'order' }} />)
    course.record((progress) => withLesson(progress, 'order', { finished: true }))
    await map.type('g<esc>')
    expect(map.text).toMatch(/✓ 02 Order/)
    expect(map.text).toMatch(/▸ ○ 09 Two-phase commit/)
  })

  test('shortens a long title, never its duration', { tags: 'full' }, async () => {
    const long = named('03-long.md', 'Snapshots, batching, sharding and several other long words', 'Tools')
    const map = await Mounted.open(<CourseMap course={fakeCourse([...LESSONS, long])} start={null} />)
    for (const columns of [40, 60]) {
      await map.resize(columns, 24)
      expect(map.text).toMatch(/○ 03 Snapshots, batch.*… +20 min/)
    }
  })

  test('shows only the list when narrow, and adds a preview when wide', async () => {
    const map = await Mounted.open(<CourseMap course={fakeCourse(LESSONS)} start={null} />, {
      columns: 40,
      rows: 20,
    })
    await map.resize(111, 24)
    expect(map.text).not.toContain('╭')
    await map.resize(120, 40)
    expect(map.lines[1]).toMatch(/^╭─ Everything ─+╮╭─ 01 First faults ─+╮$/)
  })

  test('opens one unit of a long course at 80 columns, and lists every lesson at 160', {
    tags: 'full',
  }, async () => {
    const lessons = currentLessons()
    const map = await Mounted.open(<CourseMap course={fakeCourse(lessons, [])} start={null} />)
    expect(map.text).toMatch(/▾ Tools.*○ 04 .*› Trade-offs/s)
    expect(map.lines[3]).toContain('▸ ○ 01 ')
    for (const name of ['CAP', 'Two-phase commit', 'Paxos', 'Raft', 'Byzantine', 'Spanner'])
      expect(map.text).toContain(name)
    expect(map.text).not.toContain('○ 05 ')
    await map.resize(160, 45)
    for (const { number, minutes } of lessons)
      expect(map.text).toMatch(new RegExp(`○ ${number === '34' ? '★' : number} .* ${minutes} min`))
  })

  test('the arrows move no row, and Enter opens the selected unit', { tags: 'full' }, async () => {
    const map = await Mounted.open(<CourseMap course={fakeCourse(currentLessons(), [])} start={null} />)
    const rows = () => map.lines.slice(2, -2).map((line) => line.slice(3).trimEnd())
    const before = rows()
    for (let down = 0; down < 6; down++) {
      await map.type('<down>')
      expect(rows()).toEqual(before)
    }
    expect(map.text).toContain('▸ Business transactions')
    await map.type('<up><enter>')
    expect(map.visited).toEqual([])
    expect(map.text).toMatch(/› Tools.*▸ ○ 09 /s)
    await map.type('<enter>')
    expect(map.visited).toMatchObject([{ kind: 'lesson', id: 'two-phase-commit' }])
  })
})

describe('the links of a lesson', () => {
  const from = named('09-after.md', 'After', 'Tools', 'order')

  test('Enter opens a lesson or copies a source', async () => {
    const links = await Mounted.open(<Links lesson={from} course={fakeCourse([...LESSONS, from])} />)
    expect(links.text).toContain('▸ 02 Order   this lesson builds on it')
    expect(links.text).toContain('[Enter] open 02 Order')
    await links.type('<enter>')
    expect(links.visited).toMatchObject([{ kind: 'lesson', id: 'order' }])
    await links.type('j<enter>')
    expect(links.copied).toBe('Gray 1978')
    expect(links.text).toContain('▸ Gray 1978')
    expect(links.text).toContain('Copied the source.')
  })
})

describe('for any keys and terminal size', () => {
  const key = fc.constantFrom(
    ...['<enter>', '<up>', '<down>', '<left>', '<right>', '<pgdn>', '<pgup>', '<home>', '<end>', '<esc>'],
    ...['<tab>', 'n', 'p', 'j', 'k', '1', '2', '9', ':', 't', 'e', 'h', 'd', 'l', '?', '/', 'q', 'a', '語'],
    ...['crash tm<enter>', 'step<enter>', 'x'],
  )
  const size = fc.record({ columns: fc.integer({ min: 1, max: 130 }), rows: fc.integer({ min: 1, max: 50 }) })

  test('the screen fills the terminal height and no line exceeds its width', { tags: 'full' }, async () => {
    await fc.assert(
      fc.asyncProperty(fc.array(fc.tuple(key, size), { minLength: 1, maxLength: 30 }), async (steps) => {
        const course = fakeCourse()
        const map = await Mounted.open(
          <CourseMap course={course} start={null} />,
          { columns: 80, rows: 24 },
          placesOf(course),
        )
        for (const [keys, { columns, rows }] of steps) {
          await map.resize(columns, rows)
          await map.type(keys)
          if (map.stack.exitCode !== null) break
          expect(map.lines).toHaveLength(rows)
          for (const line of map.lines) expect(textWidth(line)).toBeLessThanOrEqual(columns)
        }
        map.close()
      }),
      { numRuns: 40 },
    )
  })
})
