/** The `init` command, which creates a workspace and makes it the default. */

import { resolve } from 'node:path'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { shellWord } from '../../../src/host/files/shellWord.ts'
import {
  courseWorkspace,
  readCourseSetting,
  writeCourseSetting,
} from '../../../src/learner/workspace/courseSetting.ts'
import { readPreferences, rememberWorkspace } from '../../../src/learner/workspace/preferences.ts'
import {
  openAnswer,
  openScenarios,
  openWorkspace,
  workspaceFolder,
} from '../../../src/learner/workspace/workspace.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { BUILT_IN_COURSE, selectCourse } from '../../course/chooseCourse.ts'
import { chooseLanguage } from '../../course/chooseLanguage.ts'
import { readExercises } from '../../course/exercises/readExercises.ts'
import { loadOwnProtocols } from '../../course/protocols/protocolBuilds.ts'
import { type CliCommand, EXIT, tell } from '../command.ts'

export const init: CliCommand = {
  usage: 'init [folder]',
  says: 'create your workspace and make it the default, without overwriting your files. With --course, switch the workspace to that course',
  summary: 'create your workspace, or print its location',
  choosesCourse: () => true,
  async run(io, [folder], options) {
    const root = folder === undefined ? workspaceFolder(io.workspaceRoot) : resolve(folder)
    if (options['course'] === undefined) {
      selectCourse(undefined, readCourseSetting(root))
      await loadOwnProtocols()
    }
    await chooseLanguage(options['language'] as string | undefined)
    const { id, title, folder: course } = currentCourse()
    const exercises = readExercises()
    const workspace = openWorkspace(courseWorkspace(root, id)!)
    for (const exercise of exercises) {
      openAnswer(workspace, exercise)
      openScenarios(workspace, exercise)
    }
    if (options['course'] !== undefined) writeCourseSetting(root, id === null ? BUILT_IN_COURSE : course)
    const previous = readPreferences().workspace ?? root
    const remembered = rememberWorkspace(root)
    if (id !== null) tell(io, `Your course is ${title}\n`)
    tell(io, `Your workspace is ${displayPath(workspace.folder)}\n`)
    tell(io, '  answers/        a folder for each exercise: write your answer in start.ts, and\n')
    tell(io, '                  your own scenarios beside it, such as first.scenario\n')
    tell(io, '  tsconfig.json   for your editor: completion and types\n')
    if (!remembered)
      tell(
        io,
        'This machine cannot remember the folder. Name it each time, with --workspace or SPLITBRAIN_WORKSPACE.\n',
      )
    else if (previous !== root)
      tell(
        io,
        `This is now your default workspace. To switch back: ${programName()} init ${shellWord(displayPath(previous))}\n`,
      )
    const first = exercises[0]
    if (first !== undefined) tell(io, `Next: ${programName()} check ${first.id} --watch\n`)
    return EXIT.good
  },
}
