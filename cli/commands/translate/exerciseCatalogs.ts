/** Lists the catalogs of the course's exercises, of the command line and of the manual, and the text of each. */
import { join } from 'node:path'
import { CLIENT_REFERENCE } from '../../../src/exercises/format/clientReference.ts'
import { CONTEXT_REFERENCE } from '../../../src/exercises/format/contextReference.ts'
import { EXERCISES, SHARED } from '../../../src/exercises/format/exerciseFolders.ts'
import { loadExercisesIn } from '../../../src/exercises/format/loadExercise.ts'
import { PROJECT_FOLDER, stageFolders } from '../../../src/exercises/format/project.ts'
import {
  catalogName,
  catalogOfFile,
  GUIDES,
  isBuiltIn,
} from '../../../src/exercises/translate/exerciseCatalogs.ts'
import {
  checkPassages,
  exercisePassages,
  filePassages,
  namePassages,
} from '../../../src/exercises/translate/exercisePassages.ts'
import { replaceGuide } from '../../../src/exercises/translate/exerciseTexts.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { listManualPassages, MANUAL_CATALOG } from '../../../src/lessons/manual/readManual.ts'
import { type Passage, passagesOf } from '../../../src/lessons/translate/passages.ts'
import { listExercises } from '../../course/exercises/listExercises.ts'
import type { Commands } from '../command.ts'
import { filesBelow } from '../handout/selectFiles.ts'

/** Texts that extraction can't find: those with a single word in a slot, and the commonest errors of JavaScript. */
const WHOLE = [
  'on the disk of {1}: nothing',
  'no exercise is called "{1}"',
  'no lesson is called "{1}"',
  'Cannot read properties of {1} (reading {2})',
  'Cannot set properties of {1} (setting {2})',
  '{1} is not a function',
  'Cannot destructure property {1} of {2} as it is undefined.',
  '{1} is not iterable',
]

type Entry = readonly [name: `${string}/${string}`, passages: readonly Passage[]]

export async function exerciseCatalogs(
  language: string,
  commands: Commands,
  isWanted: (name: string) => boolean,
): Promise<readonly Entry[]> {
  const { id } = currentCourse()
  const own = listExercises().filter((one) => (id === null || !isBuiltIn(one)) && isWanted(catalogName(one)))
  const exercises = loadExercisesIn(own.map(({ folder }) => folder))
  return [
    ...(id === null ? await builtInEntries(language, commands) : []),
    ...exercises.map((one): Entry => [catalogName(one), exercisePassages(one)]),
  ]
}

async function builtInEntries(language: string, commands: Commands): Promise<readonly Entry[]> {
  const stages = loadExercisesIn(stageFolders().map(({ folder }) => folder))
  const guides = filesBelow(PROJECT_FOLDER).filter(
    (path) => catalogOfFile(path, language) !== null && !/(?:task|[\\/]wrong[\\/]\w+)\.md$/.test(path),
  )
  const project = [...filesBelow(join(PROJECT_FOLDER, SHARED)), join(PROJECT_FOLDER, 'picture.ts')]
  return [
    ['commands/help', namePassages(await helpTexts(commands))],
    [MANUAL_CATALOG, listManualPassages()],
    [
      'checks/shared',
      [...filesBelow(join(EXERCISES, SHARED)).flatMap(checkPassages), ...namePassages(WHOLE)],
    ],
    [
      GUIDES,
      [
        ...[CONTEXT_REFERENCE, CLIENT_REFERENCE].flatMap((text) =>
          passagesOf((replace) => replaceGuide(text, replace)),
        ),
        ...guides.flatMap(filePassages),
      ],
    ],
    [
      catalogName(stages[0]!),
      [...namePassages(stages.flatMap(({ notShown }) => notShown)), ...project.flatMap(checkPassages)],
    ],
  ]
}

/** A description may list subcommands, each in a row of two columns. */
async function helpTexts(loaders: Commands): Promise<readonly string[]> {
  const commands = await Promise.all(Object.values(loaders).map((load) => load()))
  return commands
    .flatMap(({ says, summary = '', options = [] }) => [summary, says, ...options.map(([, text]) => text)])
    .flatMap((text) => text.split('\n'))
    .map((line) => line.replace(/^ .* {2}/, ''))
}
