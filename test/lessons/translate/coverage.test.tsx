/** Displays every screen, and a sample of the course, in a pseudo-language. `test/slow` displays all of it. */
// @module-tag full
// isolated: modules that it loads first would keep their phrases in the pseudo-language
import { afterAll, beforeAll, expect, test } from 'vitest'
import { setLanguage } from '../../../cli/course/chooseLanguage.ts'
import { openIncident } from '../../../cli/course/incidents/openIncident.ts'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { readLessons } from '../../../cli/course/readLessons.ts'
import { startReview } from '../../../cli/course/startReview.ts'
import { CheatSheet } from '../../../cli/screens/CheatSheet.tsx'
import { ChoosePath } from '../../../cli/screens/ChoosePath.tsx'
import { CourseMap } from '../../../cli/screens/CourseMap.tsx'
import { FirstStart } from '../../../cli/screens/FirstStart.tsx'
import { Gallery } from '../../../cli/screens/Gallery.tsx'
import { IncidentScreen } from '../../../cli/screens/incident/IncidentScreen.tsx'
import { Lesson } from '../../../cli/screens/lesson/Lesson.tsx'
import { LessonModel } from '../../../cli/screens/lesson/lessonModel.ts'
import { Presentation } from '../../../cli/screens/Presentation.tsx'
import { PresentationModel } from '../../../cli/screens/presentationModel.ts'
import { Repl } from '../../../cli/screens/Repl.tsx'
import { ReplModel } from '../../../cli/screens/replModel.ts'
import { Review } from '../../../cli/screens/review/Review.tsx'
import { inEnglish } from '../../../src/core/base/text/language.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { goldenText } from '../../../src/core/scenario/play.ts'
import { withLesson } from '../../../src/learner/workspace/progress.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { galleryOf } from '../../../src/lessons/gallery/galleryOf.ts'
import { fakeCourse } from '../../cli/fakes.ts'
import { LOST_COORDINATOR, sessionAfter } from '../../cli/lostCoordinator.ts'
import { englishInLesson, namesIn, resultsOf } from './displayed.ts'
import { englishIn, usePseudoLanguage } from './pseudoLanguage.ts'
import {
  englishInChallenges,
  englishInDebugger,
  englishInGalleryEntry,
  englishInIncident,
  englishOnScreen,
} from './screens.tsx'

const FULL = { timeout: 120_000 }
const sample = () => readLessons().lessons.find(({ id }) => id === 'recovery')!

beforeAll(() => usePseudoLanguage(), 120_000)
afterAll(() => setLanguage('en'))

test('a verdict is translated on the screen, but not in a recording or a token', FULL, () => {
  const explore = () => {
    const session = sessionAfter(LOST_COORDINATOR.slice(0, 2))
    const { view } = session.execute('explore NonBlocking crashes=1')
    return { view, text: goldenText([view]), token: session.token() }
  }
  const [english, translated] = [inEnglish(explore), explore()]
  expect(translated).toEqual(english)
  const names = LOST_COORDINATOR.join(' ')
  expect(englishIn(english.text.split('\n'), names).join()).toContain('counterexample')
  expect(englishIn(viewText(translated.view).split('\n'), names)).toEqual([])
})

test('a lesson, an incident and a tour have no English left', FULL, async () => {
  expect([
    ...englishInLesson(sample(), await resultsOf(sample())),
    ...englishInChallenges(sample()),
    ...englishInIncident(practiceIncidents()[0]!),
    ...galleryOf(readLessons().lessons, 'two-phase-commit').flatMap(englishInGalleryEntry),
    ...(await englishInDebugger(LOST_COORDINATOR)),
  ]).toEqual([])
})

test('no screen has any English left', FULL, async () => {
  const lesson = sample()
  const course = fakeCourse([lesson], [])
  course.record((progress) => withLesson(progress, lesson.id, { finished: true }))
  const typed = [
    ...LOST_COORDINATOR,
    'help',
    'help drop',
    'settings',
    'AC1?',
    'check AC1 SomeCommit',
    'crash nobody',
    'show state',
    'show wire',
    'show disk',
    'simulate',
    'fuzz AC1 seeds=2',
    'cluster two-phase-commit',
    'begin t1',
    'why',
    'undo',
    'check',
    'break',
  ]
  const commands = newSession().commands.flatMap(({ name, example }) => [name, example])
  const screens = [
    [<FirstStart key="" course={course} />],
    [<CourseMap key="" course={course} start={null} />, ['?', '<end>', '\r']],
    [<ChoosePath key="" course={course} target={undefined} />],
    [<CheatSheet key="" lessons={[lesson]} />],
    [<Gallery key="" gallery={galleryOf([lesson])} lessons={[lesson]} saveStory={course.saveStory} />],
    [<Lesson key="" lesson={new LessonModel(lesson, course)} course={course} />, [...'n\rn\rn\r']],
    [
      <Presentation
        key=""
        model={new PresentationModel(course.kernel(lesson))}
        saveStory={course.saveStory}
      />,
      [...'\r\r\r\r'],
    ],
    [
      <Review
        key=""
        first={await startReview(course, 'due', null, () => new Date(2100, 0))}
        kernelFor={course.kernel}
      />,
      [...'1\r\r'],
    ],
    [
      <IncidentScreen key="" course={course} first={openIncident(practiceIncidents()[0]!, course)} />,
      ['\r', 'a'],
    ],
    [<Repl key="" repl={new ReplModel(course.kernel(lesson), course)} saveStory={course.saveStory} />, typed],
  ]
  const names = [
    namesIn(lesson),
    ...typed,
    ...commands,
    'check quick',
    'request ann leader submit',
    JSON.stringify(practiceIncidents()[0]!.system),
  ].join('\n')
  const found = []
  for (const [screen, keys] of screens) found.push(...(await englishOnScreen(screen, keys, names)))
  expect(found).toEqual([])
})
