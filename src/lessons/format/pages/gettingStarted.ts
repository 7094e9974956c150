/** Writes the students' first page: how to install the program, join the course and hand in work. */

import { t } from '../../../core/base/text/language.ts'
import { sentences } from '../../../core/base/text/phrasing.ts'

/** The course details that the page uses. A section is omitted if the course has no example for it. */
export interface FirstSteps {
  /** The title of an instructor's course, or null for the built-in course, which nobody has to join. */
  readonly course: string | null
  /** The ids to use in the examples, usually the first of each kind. */
  readonly lesson: string | undefined
  readonly exercise: string | undefined
  readonly assignment: string | undefined
  /** Whether the page is part of the website, where the terminal is optional. */
  readonly isOnSite?: boolean
  /** The address of the program's git repository, if it is known. */
  readonly repository?: string | undefined
}

/** Returns the page as Markdown. It has no relative links, so it can serve as a README or a web page. */
export function gettingStarted({
  course,
  lesson,
  exercise,
  assignment,
  isOnSite,
  repository,
}: FirstSteps): string {
  const sections = [
    `# ${t('Getting started')}`,
    isOnSite ? inBrowser(assignment !== undefined) : null,
    install(repository),
    course === null ? null : joinCourse(course),
    lesson === undefined ? null : takeLesson(lesson),
    exercise === undefined ? null : solveExercise(exercise),
    assignment === undefined ? null : handIn(assignment),
  ]
  return `${sections
    .flat()
    .filter((section) => section !== null)
    .join('\n\n')}\n`
}

const commands = (...lines: readonly string[]): string => ['```sh', ...lines, '```'].join('\n')

const inBrowser = (hasAssignments: boolean): readonly string[] => [
  `## ${t('In your browser')}`,
  sentences([
    t(
      "You don't have to install anything. Open a lesson from the menu, or open an exercise, write your answer in its editor and\npress **Check**.",
    ),
    hasAssignments ? t('Its **Hand in** tab downloads the file to upload for an assignment.') : '',
    t(
      'Your work is stored only in this\nbrowser, so download a copy from the list of exercises now and then.',
    ),
  ]),
  `## ${t('In a terminal')}`,
]

const install = (repository: string | undefined): readonly string[] => [
  t(
    'You take the lessons and check your answers with Splitbrain, a program that runs in a terminal on Linux,\nmacOS or Windows with WSL.',
  ),
  `## ${t('Install Splitbrain')}`,
  t("Splitbrain isn't on a package registry, so you need either its git repository or a package file."),
  repository === undefined
    ? t(
        '**From the repository**, with npm and Node.js 26 or later. Clone it into a folder named `splitbrain-program`, and then run:',
      )
    : t('**From the repository**, with npm and Node.js 26 or later:'),
  commands(
    ...(repository === undefined ? [] : [`git clone ${repository} splitbrain-program`]),
    'cd splitbrain-program',
    'npm ci',
  ),
  t(
    '**From a package file**, with npm and Node.js 26 or later. Replace `FILE.tgz` with\nthe path of the file, which `npm pack` creates in a clone:',
  ),
  commands('mkdir splitbrain-program', 'cd splitbrain-program', 'npm init --yes', 'npm install FILE.tgz'),
  t(
    'Either way, `npx splitbrain --version` now prints a version. **Run every command on this page in the folder\n`splitbrain-program`.** If `npx` offers to download a package, you are in another folder, so answer no.',
  ),
]

const joinCourse = (title: string): readonly string[] => [
  `## ${t('Join the course')}`,
  t(
    'Get the folder of "{title}" from your instructor, and unpack it if it is an archive. It is the folder that\ncontains `lessons` or `course.yaml`. Replace `FOLDER` with its path:',
    { title },
  ),
  commands('npx splitbrain init --course FOLDER'),
  t(
    'This creates your workspace in `~/splitbrain`, which holds your answers and progress. The program reads the\ncourse from its folder each time, so if you move the folder, run the command again. Your work is never\noverwritten.',
  ),
]

const takeLesson = (id: string): readonly string[] => [
  `## ${t('Take a lesson')}`,
  commands(`npx splitbrain learn ${id}`),
  t(
    'The lesson runs its cells and asks its questions one at a time, and the last line of the screen says what you can\ndo next. Your progress is saved as you go. `npx splitbrain` on its own returns to where you stopped.',
  ),
]

const solveExercise = (id: string): readonly string[] => [
  `## ${t('Solve an exercise')}`,
  commands(`npx splitbrain check ${id} --watch`),
  t(
    'This shows where your answer file is, and checks it each time you save it in your editor. If you are stuck,\n`npx splitbrain hint {id}` gives a hint for the first failing check, and `npx splitbrain debug {id}`\nsteps through the failure. `npx splitbrain status` shows your progress on every exercise.',
    { id },
  ),
]

const handIn = (id: string): readonly string[] => [
  `## ${t('Hand in an assignment')}`,
  commands(`npx splitbrain submit ${id}`),
  t(
    "This checks your answers to the assignment's exercises and writes one file. It doesn't send anything, so upload\nthat file where your instructor collects homework. If you change an answer, run the command again and upload the\nnew file.",
  ),
]
