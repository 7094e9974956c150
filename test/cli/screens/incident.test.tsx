/** Solves an incident on its screen, and finds it on the course map. */
import { expect, test } from 'vitest'
import { openIncident } from '../../../cli/course/incidents/openIncident.ts'
import { readLessons } from '../../../cli/course/readLessons.ts'
import { mapItems } from '../../../cli/lines/map/mapItems.ts'
import { firstUnfinished } from '../../../cli/lines/map/mapProgress.ts'
import { IncidentScreen } from '../../../cli/screens/incident/IncidentScreen.tsx'
import { NO_PROGRESS, withLesson } from '../../../src/learner/workspace/progress.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

const incidents = practiceIncidents()

test('alibis, the puzzle, two fixes and the debrief', { tags: 'full' }, async () => {
  const course = fakeCourse([], [])
  const opened = openIncident(incidents.find(({ id }) => id === 'charged-twice')!, course)
  const { evidence, truth } = opened.engine!.mystery
  const screen = await Mounted.open(<IncidentScreen course={course} first={opened} />)
  await screen.type('<enter>a')
  expect(screen.text).toMatch(/alibi orders:.*─ orders .*◀ A/s)
  await screen.type('a')
  expect(screen.text).toContain('withdrawn')
  await screen.type(`/${truth.victim}<enter>`)
  expect(screen.text).toMatch(
    new RegExp(`orders:\\d+.*broker:\\d+.*billing:\\d+ \\S+ received ${truth.victim}`, 's'),
  )
  await screen.type('<esc><tab><tab>')
  await screen.type('<pgdn>')
  expect(screen.text).not.toContain('─ 1 of 18')
  await screen.type('<pgup>')
  expect(screen.text).toContain('─ 1 of 18')
  const places = evidence.logs[2]!.lines.map(({ place }) => place)
  for (const [i, [alibi]] of truth.alibis.entries()) {
    const down = alibi === undefined ? 0 : places.indexOf(alibi[0]!)
    if (alibi !== undefined) await screen.type(`${'j'.repeat(down)}${'abc'[i]}${'k'.repeat(down)}`)
  }
  expect(screen.text).toMatch(/one accusation a night.*accuse [ABC]/s)
  await screen.type('<enter>')
  expect(screen.text).toMatch(/Right\..*the cause.*reproduce the failure/s)
  await screen.type('<enter>S')
  expect(screen.text).toContain('The solution was shown')
  await screen.type('<enter>')
  const fix = (id: string): number => truth.fixes.findIndex((one) => one.id === id) + 1
  await screen.type(`${fix('ack-first')}`)
  expect(screen.text).toMatch(/survives the night, but the search finds a counterexample/)
  await screen.type('<enter>')
  expect(screen.text).toContain('✗ o1 was committed, but its event never takes effect')
  await screen.type(`q${fix('one-transaction')}<enter>o`)
  expect(screen.text).toMatch(/Twilio.*twilio\.com/s)
  expect(screen.visited).toEqual([{ kind: 'lesson', id: 'outbox' }])
  expect(course.progress.incidents?.['charged-twice']?.solved).toBe(false)
})

test('a failed accusation shows the cause, and offers another night', { tags: 'full' }, async () => {
  const course = fakeCourse([], [])
  const opened = openIncident(incidents.find(({ id }) => id === 'charged-twice')!, course)
  const screen = await Mounted.open(<IncidentScreen course={course} first={opened} />)
  await screen.type('<enter>ab<enter>')
  expect(screen.text).toMatch(/Not quite.*doesn't clear A.*the cause.*another night/s)
  await screen.type('n')
  expect(screen.text).toContain('seed 2')
})

test('suspects are shown in full, above as many logs as fit', { tags: 'full' }, async () => {
  const course = fakeCourse([], [])
  const opened = openIncident(incidents.find(({ id }) => id === 'two-leaders')!, course)
  const screen = await Mounted.open(<IncidentScreen course={course} first={opened} />)
  await screen.type('<enter><end><enter><down><enter>')
  expect(screen.text).toMatch(/ B .* alibi n1:342\n.*only in memory\./)
  expect(screen.text).toMatch(/3 logs +\[n1\] +n2 +n3 *\n.*─ n1 ─.*─ n2 ─/)
  expect(screen.lines.at(-1)).toMatch(/↑↓ select.*next log.*find.*hint/)
  await screen.resize(140, 45)
  expect(screen.text).toMatch(/An alert says.*─ n1 ─[^\n]*─ n2 ─[^\n]*─ n3 ─/s)
  await screen.type('<esc>')
  expect(screen.text).toContain('Exactly one suspect is guilty')
})

test('an incident is the next step only on the path of incidents', () => {
  const { lessons } = readLessons()
  const read = ['first-faults', 'exploring', 'two-phase-commit'].reduce(
    (all, id) => withLesson(all, id, { finished: true }),
    NO_PROGRESS,
  )
  const next = (path: string) =>
    firstUnfinished(mapItems({ lessons, exercises: [], incidents, progress: { ...read, path } }))?.id
  expect([next('on-call'), next('transactions')]).toEqual(['half-a-transfer', 'recovery'])
})
