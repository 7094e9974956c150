/** Scaffolds an instructor's course and new protocols within it. */

import { existsSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { capitalize } from '../../../src/core/base/text/text.ts'
import { plain } from '../../../src/core/base/views/view.ts'
import { folderOf, protocols } from '../../../src/core/protocols/index.ts'
import { GLOBALS, GLOBALS_TEXT } from '../../../src/exercises/format/answerTypes.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { shellWord } from '../../../src/host/files/shellWord.ts'
import { RESERVED_PROTOCOLS } from '../../../src/host/protocolLoader/reservedProtocols.ts'
import { idOf } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { UsageProblem } from '../../errors.ts'
import { type Io, print } from '../command.ts'
import { courseTsconfig } from './courseTsconfig.ts'
import { withOutput } from './newLesson.ts'
import { courseFiles, EXAMPLE, GITIGNORE } from './templates/course.ts'
import { lessonText } from './templates/lesson.ts'
import { protocolText } from './templates/protocol.ts'
import { printSteps, shortPath, writeInto, writeNew } from './writeNew.ts'

export function newCourse(io: Io, word: string): number {
  const folder = resolve(word)
  const name = basename(folder)
  const title = capitalize(name.replace(/[-_]+/g, ' ').trim())
  const suffix = Math.floor(Math.random() * 36 ** 4)
    .toString(36)
    .padStart(4, '0')
  const hasGitignore = existsSync(join(folder, '.gitignore'))
  writeInto(io, folder, {
    ...courseFiles({ id: `${idOf(name)}-${suffix}`, title, program: programName() }),
    [`lessons/${EXAMPLE}.md`]: withOutput(`${EXAMPLE}.md`, lessonText('Example')),
    'tsconfig.json': courseTsconfig(),
    [GLOBALS]: GLOBALS_TEXT,
    ...(!hasGitignore && { '.gitignore': GITIGNORE }),
  })
  const shown = shortPath(folder)
  print(io, [
    plain(`Created a course in ${displayPath(folder)}`),
    plain('  course.yaml     the title, the assignments and the order of the lessons'),
    plain(`  lessons/        with ${EXAMPLE}.md, which has a narrated figure with a control`),
    plain('  exercises/  protocols/'),
    plain('  tsconfig.json   types and completion for your editor, on this machine only'),
    ...(hasGitignore ? [] : [plain('  .gitignore      keeps tsconfig.json, caches and grades out of git')]),
    plain(''),
  ])
  return printSteps(io, [], '', [
    ...(hasGitignore
      ? [
          `${join(shown, '.gitignore')} was left unchanged: add node_modules/, /tsconfig.json and *-grades/ to it`,
        ]
      : []),
    `switch to the course: ${programName()} init --course ${shellWord(shown)}`,
    `draft a lesson: ${programName()} new lesson NAME --protocol PROTOCOL. To choose a protocol: ${programName()} manual reference/protocols`,
    `or first write a protocol of your own: ${programName()} new protocol NAME`,
    `${join(shown, 'course.yaml')}: set the title and list the lessons`,
    `check the course: ${programName()} audit`,
  ])
}

export function newProtocol(io: Io, word: string): number {
  const { id } = currentCourse()
  const name = word.replace(/^\d{2,}-/, '')
  if (id === null)
    throw new UsageProblem(
      'new protocol needs a course of your own, but the built-in course is selected',
      `create one: ${programName()} new course FOLDER. To add a protocol to splitbrain itself, see "Adding things" in CONTRIBUTING.md`,
    )
  if (!/^[a-z][a-z0-9]*(?:-[a-z0-9]+)*$/.test(name))
    throw new UsageProblem(
      `"${word}" is not a valid name for a protocol`,
      'use lowercase letters, digits and dashes, such as ticket-server',
    )
  // A course may take the name of a built-in protocol that isn't reserved, as it could before we added that protocol.
  const isOwn = protocols.some((one) => one.name === name) && folderOf(name) === null
  if (isOwn || RESERVED_PROTOCOLS.includes(name))
    throw new UsageProblem(`a protocol named "${name}" already exists`, 'choose another name')
  const path = join('protocols', `${name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())}.ts`)
  const files = writeNew(io, { [path]: protocolText(name) })
  return printSteps(io, files, 'This is a complete example protocol for you to adapt. ', [
    `try it: ${programName()} repl ${name}`,
    `model-check it: ${programName()} explore ${name} --after "request ann n1 take; request bob n2 take" --crashes 1`,
    `${path}: replace the nodes, requests and properties with your own`,
    `create a lesson about it: ${programName()} new lesson ${name} --protocol ${name}`,
  ])
}
