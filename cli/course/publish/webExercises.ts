/** Prepares the exercises for the website, from only those files that a handout would contain. */

import { existsSync, readFileSync } from 'node:fs'
import { dirname, posix, resolve } from 'node:path'
import * as kit from '../../../src/checks.ts'
import { decodeLeniently } from '../../../src/core/base/formats/decodeText.ts'
import { starterIgnoresOrder } from '../../../src/exercises/check/untouchedStarter.ts'
import { startFiles } from '../../../src/exercises/format/answerFiles.ts'
import { answerCompilerOptions, GLOBALS, GLOBALS_TEXT } from '../../../src/exercises/format/answerTypes.ts'
import { bundleChecks } from '../../../src/exercises/format/bundleChecks.ts'
import { checksVersion } from '../../../src/exercises/format/checksVersion.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { checksFile, readStages } from '../../../src/exercises/format/exerciseFolders.ts'
import { privatePartOf } from '../../../src/exercises/format/handoutRecord.ts'
import { bundlePicture } from '../../../src/exercises/format/pictureFile.ts'
import { givenText } from '../../../src/exercises/format/translatedCopy.ts'
import { isBuiltIn } from '../../../src/exercises/translate/exerciseCatalogs.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { answerFolderOf } from '../../../src/learner/workspace/workspace.ts'
import { cardQuotations } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { readPublicFile } from '../../../src/lessons/format/comments/fileComments.ts'
import { assignmentsWith } from '../../../src/lessons/format/course/assignments.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { lessonOf } from '../../../src/lessons/format/course/exerciseOrder.ts'
import { exercisePageName, lessonPageName } from '../../../src/lessons/format/pages/siteNames.ts'
import {
  currentHeading,
  headingId,
  headingIds,
  linkableHeadings,
} from '../../../src/lessons/format/structure/headings.ts'
import type {
  Coursework,
  Declarations,
  Link,
  SiteExercise,
  SiteFile,
  WebChecks,
  WebExercise,
} from '../../../src/teaching/export/index.ts'
import { dataScript, numberedTitle, type SiteCourse } from '../../../src/teaching/export/index.ts'
import { isPrivateFile } from '../protocols/privateProtocols.ts'
import { stripCodeComments } from './codeComments.ts'

const IN_BROWSER = ['vitest', 'splitbrain', 'splitbrain/checks']

/** An exercise is bundled only once something depends on the result, because that takes a while. */
export interface WebExercises {
  /** The course, with the exercises marked that have an editor. */
  readonly course: SiteCourse
  scripts(): readonly SiteFile[]
  /** One sentence for each exercise that gets no editor. */
  notes(): readonly string[]
}

const bundles = new WeakMap<Exercise, WebChecks | string>()

export function webExercises(course: SiteCourse, exercises: readonly Exercise[]): WebExercises {
  const codeOf = (exercise: Exercise): WebChecks | string => {
    if (isDraft(exercise, course.lessons)) return 'it belongs to no lesson or assignment'
    return bundles.getOrInsertComputed(exercise, () => bundle(exercise))
  }
  const isLive = (exercise: Exercise): boolean => typeof codeOf(exercise) !== 'string'
  const marked = (one: SiteExercise, exercise: Exercise): SiteExercise => ({
    ...one,
    get isLive() {
      return isLive(exercise)
    },
    get guides() {
      return isLive(exercise) ? starterOf(exercise).filter(({ name }) => name.endsWith('.md')) : []
    },
  })
  return {
    course: {
      ...course,
      exercises: course.exercises.map((one) => marked(one, exercises.find(({ id }) => id === one.id)!)),
    },
    scripts() {
      const all = exercises.filter(isLive)
      const coursework: Coursework = {
        course: currentCourse().id,
        exercises: all.map((one) => ({ id: one.id, folder: answerFolderOf(one), ...linkTo(one) })),
        assignments: course.assignments,
      }
      return [
        dataScript('coursework', coursework),
        ...(all.length === 0 ? [] : [dataScript('declarations', declarations())]),
        ...all.flatMap((exercise) => [
          dataScript(`exercises/${exercise.id}`, webExercise(exercise, all, course)),
          dataScript(`checks/${exercise.id}`, codeOf(exercise)),
        ]),
      ]
    },
    notes: () =>
      exercises.flatMap((one) =>
        isLive(one) ? [] : `${one.id} has no editor on the site, because ${codeOf(one)}`,
      ),
  }
}

/** Students get no exercise that belongs to neither a lesson nor an assignment. */
export function isDraft(exercise: Exercise, lessons: SiteCourse['lessons']): boolean {
  return (
    exercise.stage === undefined &&
    lessonOf(exercise, lessons) === undefined &&
    assignmentsWith(exercise.id, currentCourse().assignments).length === 0
  )
}

/** Returns the bundles, or the reason why they can't be published or can't run in a browser. */
function bundle(exercise: Exercise): WebChecks | string {
  const file = checksFile(exercise)
  const { code, requires, inputs } = bundleChecks(file)
  const picture = bundlePicture(exercise)
  const imported = inputs.map((path) => resolve(dirname(file), path))
  const root = resolve(exercise.folder, '../..')
  if (imported.some((path) => isPrivateFile(root, path)))
    return "its public checks import a file that students don't receive"
  if (
    picture?.files.some((path) => path.startsWith(dirname(file)) && !imported.includes(path)) ||
    picture?.files.some((path) => isPrivateFile(root, path))
  )
    return "its picture imports a file that students don't receive"
  const foreign = requires.find((name) => !IN_BROWSER.includes(name))
  if (foreign !== undefined) return `its checks import ${foreign}`
  const used = `${code}${picture?.code}`.match(/(?<=\bimport_splitbrain\d*\.)\w+/g) ?? []
  const missing = used.find((name) => !(name in kit))
  if (missing !== undefined) return `its checks use ${missing}, which splitbrain/checks doesn't export`
  if (/\.to\w*Snapshot\(/.test(code)) return 'its checks use snapshots'
  const strip = (text: string): string => (isBuiltIn(exercise) ? text : stripCodeComments(text))
  return {
    checks: strip(code),
    picture: picture && strip(picture.code),
    ...(exercise.kind === 'app' && { stages: strip(readStages(exercise)) }),
  }
}

function webExercise(exercise: Exercise, all: readonly Exercise[], { lessons }: SiteCourse): WebExercise {
  const { id, kind, stage, checks, notShown, noScenarios } = exercise
  const lesson = lessons.find((one) => one.id === exercise.lesson)
  const names = [...checks.map(({ section }) => section), ...(lesson ? linkableHeadings(lesson) : [])]
  const sections = names.flatMap((section) => {
    if (section === null || lesson === undefined) return []
    const heading = currentHeading(lesson, section) ?? section
    const anchor = headingId(linkableHeadings(lesson), headingIds()(heading))
    return [
      [
        section,
        {
          title: `${numberedTitle(lesson)}: ${heading}`,
          href: lessonPageName(lesson) + (anchor ? `#${anchor}` : ''),
        },
      ],
    ]
  })
  const code = starterOf(exercise).filter(({ name }) => /\.[cm]?[jt]s$/.test(name))
  return {
    id,
    checks,
    notShown,
    noScenarios,
    ...(kind !== undefined && { kind }),
    ...(stage !== undefined && { stage }),
    starter: Object.fromEntries(code.map(({ name, text }) => [name, text])),
    starterIgnoresOrder: starterIgnoresOrder(exercise),
    edition: checksVersion(exercise),
    privatePart: privatePartOf(exercise),
    sections: Object.fromEntries(sections),
    cardLines: lesson === undefined ? [] : cardQuotations(lesson),
    next: findNext(exercise, all, lessons),
  }
}

/** A stage leads to the next one. Any other exercise leads to the next one of its lesson, or else to the next lesson. */
function findNext(
  { id, stage, lesson }: Exercise,
  all: readonly Exercise[],
  lessons: SiteCourse['lessons'],
): Link | null {
  const position = stage === undefined ? lessons.findIndex((one) => one.id === lesson) : -1
  const siblings = lessons[position]?.exercises ?? []
  const next = all.find((one) =>
    stage === undefined
      ? one.id === siblings[siblings.indexOf(id) + 1] && one.id !== id
      : one.stage === stage + 1,
  )
  if (next !== undefined) return linkTo(next)
  const following = position < 0 ? undefined : lessons[position + 1]
  return following === undefined ? null : { title: following.title, href: lessonPageName(following) }
}

function starterOf(exercise: Exercise): readonly { readonly name: string; readonly text: string }[] {
  return startFiles(exercise).map(({ name, path }) => ({
    name,
    text: givenText(path, decodeLeniently(readPublicFile(path))),
  }))
}

function linkTo(exercise: Exercise): Link {
  return { title: exercise.title, href: exercisePageName(exercise) }
}

/** Collects the declarations that an answer can reach by importing `splitbrain` or `splitbrain/app`. */
function declarations(): Declarations {
  const files: Record<string, string> = { [`/${GLOBALS}`]: GLOBALS_TEXT }
  const paths = new Set(['answer.d.ts', 'appAnswer.d.ts'])
  for (const path of paths) {
    if (!existsSync(kitFile(path))) continue
    const text = readFileSync(kitFile(path), 'utf8')
    files[`/kit/${path}`] = text
    for (const [, next] of text.matchAll(/['"](\.[^'"]*)\.[jt]s['"]/g))
      paths.add(posix.join(posix.dirname(path), `${next}.d.ts`))
  }
  const modules = { splitbrain: ['/kit/answer.d.ts'], 'splitbrain/app': ['/kit/appAnswer.d.ts'] }
  return { files, options: { ...answerCompilerOptions(), paths: modules } }
}
