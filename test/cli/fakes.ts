/** A small in-memory course for screen tests, which needs no files or processes. */

import type { Course, EditedText, ExerciseSession, LessonText } from '../../cli/course/course.ts'
import { newLessonRun, newSession, SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { sessionWalk } from '../../cli/course/walk.ts'
import { toned, type View } from '../../src/core/base/views/view.ts'
import { storyOf, tokenOf } from '../../src/core/run/trace/token.ts'
import { ScenarioProblem } from '../../src/core/scenario/problem.ts'
import { answerLine } from '../../src/core/scenario/prompt/answerLine.ts'
import { replayRun } from '../../src/core/scenario/replayRun.ts'
import type { Result } from '../../src/core/scenario/session.ts'
import type { CheckReport, CheckResult, Exercise } from '../../src/exercises/format/exercise.ts'
import { NO_PROGRESS, type Progress } from '../../src/learner/workspace/progress.ts'
import type { ResultStore } from '../../src/learner/workspace/resultsFile.ts'
import type { ReviewStore } from '../../src/learner/workspace/reviewFile.ts'
import { mergeReviews, NO_REVIEWS } from '../../src/learner/workspace/reviews.ts'
import { cellsOf, type Lesson, type ScenarioCell } from '../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { recordFigure } from '../../src/lessons/run/figure/recordFigure.ts'
import type { KernelClient } from '../../src/lessons/run/kernel/kernel.ts'
import type { KernelRequest } from '../../src/lessons/run/kernel/kernelMessages.ts'
import type { LessonRun } from '../../src/lessons/run/lessonRun.ts'
import {
  NO_RESULTS,
  readResults,
  resultsText,
  type SavedResults,
} from '../../src/lessons/run/savedResults.ts'
import { translateCell } from '../../src/lessons/run/typed/translateCell.ts'
import type { ScenarioResult } from '../../src/library/kit/checkFacts.ts'
import type { StoryWalk } from '../../src/library/kit/trace.ts'
import { LOST_COORDINATOR, sessionAfter } from './lostCoordinator.ts'

const PICTURE: View = {
  kind: 'timeline',
  lanes: ['tm', 'rm1', 'rm2'],
  rows: [
    {
      label: '1',
      step: 0,
      what: { kind: 'message', from: 'tm', to: 'rm1', text: 'prepare', fate: 'received' },
    },
    { label: '2', step: 1, what: { kind: 'message', from: 'rm1', to: 'tm', text: 'vote', fate: 'received' } },
    { label: '3', step: 2, what: { kind: 'mark', lane: 'tm', mark: 'crash', text: 'crash' } },
  ],
}

/** The token of an answer's trace, in which the coordinator crashes before it receives any vote. */
const TOKEN = tokenOf({
  ...storyOf(sessionAfter(LOST_COORDINATOR.slice(0, -1)).token()),
  program: 'exercise:two-phase-commit/a yes vote survives a crash',
})

/** A fixture lesson, so that these tests don't depend on the real course. */
export const LESSON = parseLesson(
  '09-two-phase-commit.md',
  `---
title: Two-phase commit
unit: Atomic commit
minutes: 25
exercises: [two-phase-commit]
sources:
  - Gray, Notes on Data Base Operating Systems, 1978
---

A transfer touches *two* banks. Either both book it, or neither does.

## A guess

\`\`\`predict id=guess
The coordinator dies after both voted yes. What can a participant do?
- [ ] Commit: everybody voted yes :: It does not know that the other one did.
- [x] Nothing but wait :: Both outcomes are still possible.
\`\`\`

## The run

Prepare is forced to disk before the vote leaves.

\`\`\`scenario id=blocked
cluster two-phase-commit tm rm1 rm2
request client tm begin tx=t1
deliver all
show timeline
\`\`\`

\`\`\`scenario id=next-run
crash tm
show state
\`\`\`

## By hand

\`\`\`challenge id=doubt property=NonBlocking steps=9
Leave a participant in doubt.
----
cluster two-phase-commit tm rm1 rm2
request client tm begin tx=t1
\`\`\`

<!-- solution:
deliver all
-->

<details>
<summary>Also said</summary>

Some say otherwise.

\`\`\`scenario id=folded
cluster two-phase-commit tm rm1 rm2
show state
\`\`\`

</details>
`,
)

function declared(
  name: string,
  level: 1 | 3 | 4,
  points: number,
  hints: readonly string[] = [],
): Exercise['checks'][number] {
  return {
    name,
    rung: level,
    points,
    hints,
    section: null,
    reference: null,
  }
}

export const EXERCISE: Exercise = {
  id: 'two-phase-commit',
  number: '09',
  title: 'Two-phase commit',
  lesson: 'two-phase-commit',
  folder: 'exercises/09-two-phase-commit',
  task: '# Two-phase commit\n\nWrite a participant and a coordinator that agree.\n\n- A yes vote survives a crash.\n',
  notShown: ['two coordinators at once'],
  scenarios: [],
  noScenarios: null,
  checks: [
    declared('votes no when it cannot prepare', 1, 2),
    declared('a yes vote survives a crash', 3, 3, ['What is on the disk when the vote leaves?']),
    declared('no two participants decide differently', 4, 5),
  ],
  wrong: [],
  right: [],
}

export const SCENARIO: ScenarioResult = {
  file: 'first.scenario',
  verdict: 'failed',
  held: 1,
  line: 4,
  column: null,
  text: 'expect sent vote from rm1 to tm',
  effect: 'asserts',
  happened: 'no vote was sent; there was prepare',
  suggestion: null,
  place: null,
  printed: [],
  trace: { steps: 3, picture: PICTURE },
  log: [],
}

export function reportOf(passed: boolean): CheckReport {
  const checks = EXERCISE.checks.map((info, i): CheckResult => {
    const ok = passed || i === 0
    return {
      ...info,
      verdict: ok ? 'passed' : i === 1 ? 'failed' : 'skipped',
      earned: ok ? info.points : 0,
      expected: ok ? null : 'after its restart rm1 still knows that it voted yes for t1',
      happened: ok ? null : 'rm1 came back with nothing and aborted t1; tm had logged commit',
      why: ok
        ? null
        : 'the vote left before the disk was synced: a crash between the two makes rm1 forget a promise that tm already relied on',
      trace: ok ? null : { steps: 3, token: TOKEN, picture: PICTURE },
      bound: ok && i === 2 ? 'all 41,302 states up to depth 14' : null,
      bounds: ok && i === 2 ? [{ driver: 'explore', worlds: 41_302, depth: 14, budgets: [] }] : [],
      cost: null,
      place: ok ? null : 'start.ts:31',
      log: [],
    }
  })
  return {
    exercise: EXERCISE.id,
    verdict: passed ? 'passed' : 'failed',
    problem: null,
    checks,
    scenarios: passed ? [] : [SCENARIO],
    types: [],
    seed: 1,
    ms: 120,
  }
}

export interface FakeCourse extends Course {
  kernel(lesson: Lesson): KernelClient
  /** Whether the next check of the exercise passes. */
  passes: boolean
  saved(): void
  /** Simulates the author saving a new version of the lesson file. */
  author(text: LessonText): void
  /** Simulates editing the text in an external editor. */
  edited(text: string): EditedText
  /** The saved traces, keyed by name. */
  readonly stories: Map<string, string>
}

/** Answers a line as the real kernel does, except that it has no TypeScript. */
function runLine(notebook: LessonRun, { line, audience }: KernelRequest & { kind: 'line' }): Result {
  return audience === undefined || notebook.record.challenge !== null
    ? notebook.prompt(line)
    : answerLine(notebook.session, line, audience)
}

/** Creates a kernel that runs synchronously on the current thread. */
function directKernel(lesson: Lesson): KernelClient {
  const notebook = newLessonRun(lesson)
  return {
    notebook,
    busy: false,
    stop: () => false,
    close: () => {},
    revise: (text, kept) => notebook.revise(text, kept),
    restart: () => notebook.restart(),
    ask(ask, { done }) {
      try {
        const result = ask.kind === 'line' ? runLine(notebook, ask) : null
        if (ask.kind === 'cell') notebook.run(ask.id)
        if (ask.kind === 'next') notebook.runNext(ask.batch)
        const challenge = notebook.challengeState()
        if (ask.kind === 'translate')
          return done({ kind: 'done', result, challenge, translated: translateCell(newSession(), ask.typed) })
        if (ask.kind !== 'figure') return done({ kind: 'done', result, challenge })
        const cell = cellsOf(notebook.lesson).find(({ id }) => id === ask.id) as ScenarioCell
        const figure = recordFigure(notebook.lesson, cell, ask.setting, SESSION_INPUT)
        done({ kind: 'done', result, challenge, figure })
      } catch (problem) {
        if (!(problem instanceof ScenarioProblem)) throw problem
        done({ kind: 'problem', problem })
      }
    },
  }
}

/** Creates an in-memory notebook store that serializes to text, as the real one does. */
export function fakePlace(text = resultsText(NO_RESULTS)): ResultStore {
  let now = text
  const read = (): SavedResults => readResults(now)!
  return {
    problem: null,
    read,
    change: (by) => {
      now = resultsText(by(read()))
      return read()
    },
  }
}

/** Replays a token against the reference protocol, which stands in for the answer. */
async function walkedBy(token: string): Promise<StoryWalk> {
  const session = newSession()
  const stopped = replayRun(session, { ...storyOf(token), program: 'two-phase-commit' })
  const walk = sessionWalk(session)!
  const last = walk.steps.length
  return {
    picture: walk.picture,
    nodes: walk.nodes,
    steps: walk.steps,
    sights: Array.from({ length: last + 1 }, (_, at) => walk.sightAt(at)),
    next: await walk.nextAt(last),
    stopped,
    changed: null,
  }
}

function fakeReviews(): ReviewStore {
  const store = {
    reviews: NO_REVIEWS,
    warning: null,
    refresh: () => {},
    add: (added: ReviewStore['reviews']) => {
      store.reviews = mergeReviews(store.reviews, added)
    },
  }
  return store
}

export function fakeCourse(
  lessons: readonly Lesson[] = [LESSON],
  exercises: readonly Exercise[] = [EXERCISE],
): FakeCourse {
  let progress: Progress = NO_PROGRESS
  const history: string[] = []
  const kernels = new Map<string, KernelClient>()
  const notebooks = new Map<string, ResultStore>()
  let reread = (_: LessonText): void => {}
  let onSave = (): void => {}
  const reviews = fakeReviews()
  const course: FakeCourse = {
    reviews: () => reviews,
    passes: false,
    saved: () => onSave(),
    author: (text) => reread(text),
    edited: (text) => ({ kind: 'text', text }),
    results: ({ id }) => {
      const place = notebooks.get(id) ?? fakePlace()
      notebooks.set(id, place)
      return place
    },
    watch: (_, read) => {
      reread = read
      return () => {
        reread = () => {}
      }
    },
    editText: (text) => course.edited(text),
    lessons,
    exercises,
    problems: [],
    get progress() {
      return progress
    },
    record: (change) => {
      progress = change(progress)
    },
    saveWarning: null,
    history,
    remember: (line) => history.push(line),
    saveStory: (name, text) => {
      course.stories.set(name, text)
      return toned('good', `Saved: ${name}`)
    },
    stories: new Map(),
    spareKernel: directKernel,
    kernel: (lesson) => {
      const kernel = kernels.get(lesson.id) ?? directKernel(lesson)
      kernels.set(lesson.id, kernel)
      return kernel
    },
    openExercise: (exercise): ExerciseSession => ({
      exercise,
      shown: '~/splitbrain/answers/two-phase-commit/start.ts',
      savedAt: new Date(2026, 0, 1, 14, 2),
      isEdited: false,
      edition: 'first',
      prepare: () => null,
      check: async () => reportOf(course.passes),
      replayTrace: async (token) => ({ kind: 'walked', walked: await walkedBy(token) }),
      walk: async (file) => ({
        kind: 'played',
        result: { ...SCENARIO, file },
        walked: { ...(await walkedBy(TOKEN)), stopped: 'Line 4: no vote was sent' },
      }),
      stop: () => {},
      watch: (saved) => {
        onSave = saved
        return () => {}
      },
      editor: null,
      edit: () => null,
      reset: () => 'start.2026-01-01.ts',
      close: () => {},
    }),
  }
  return course
}
