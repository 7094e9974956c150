/** The `project init` command, which creates the learner's store. */

import { PROTOCOL_FILE, TEMPLATES, type Template } from '../../../src/exercises/format/programStore.ts'
import type { StoreCode } from '../../../src/exercises/format/project.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { withExercise } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { type ProgramChoice, startProgram } from '../../../src/learner/workspace/startProgram.ts'
import { startProject, updateKit } from '../../../src/learner/workspace/startProject.ts'
import {
  openAnswer,
  openWorkspace,
  projectFolder,
  workspaceFolder,
} from '../../../src/learner/workspace/workspace.ts'
import { readStages } from '../../course/exercises/readExercises.ts'
import { whyNoSolution } from '../../course/exercises/whyNoSolution.ts'
import { UsageProblem } from '../../errors.ts'
import { alignColumns, type CliCommand, EXIT, type Io, type Options, tell } from '../command.ts'

export const init: CliCommand = {
  usage: 'project init',
  says: 'create your store in the workspace',
  options: [
    ['--reference [design]', 'start from our finished store: raft (default), or paxos, which has no stage 8'],
    ['--template <language>', 'write it in python or go; our Go store has no solution to stage 8'],
    ['--program <command>', 'write it in any other language: the shell command that starts one server'],
    ['--build <command>', 'with --program: a shell command that compiles it before each check or run'],
  ],
  run(io, _words, options) {
    const code = codeOf(options)
    const program = programOf(options, code)
    const stages = readStages()
    const closed = code === 'start' ? null : stages.map(whyNoSolution).find((why) => why !== null)
    if (closed) throw new UsageProblem(closed, `start from the starter code: ${programName()} project init`)
    const workspace = openWorkspace(workspaceFolder(io.workspace))
    const isNew =
      program === null ? startProject(workspace, stages[0]!, code) : startProgram(workspace, program)
    openAnswer(workspace, stages[0]!)
    const updated = updateKit(workspace)
    if (updated.length > 0) tell(io, `Updated ${updated.join(' and ')} to the current version.\n`)
    if (code !== 'start') recordReference(io)
    const folder = displayPath(projectFolder(workspace))
    const next =
      code === 'start'
        ? [
            [`${programName()} project`, "read the first stage's brief, and check on every save"],
            [`${programName()} project run`, 'once it passes, use it with redis-cli'],
            ...(program === null && isNew
              ? [[`${programName()} project init --template python`, 'write it in Python, or in Go']]
              : []),
          ]
        : [
            [`${programName()} project run`, 'use it with redis-cli, and kill its leader'],
            [`${programName()} project --stage 7`, 'change it, and see what the checks find'],
          ]
    tell(
      io,
      `Your store is ${isNew ? '' : 'already '}in ${folder}\n${program === null ? '' : advice(program)}\n${alignColumns(next).join('\n')}\n`,
    )
    return EXIT.good
  },
}

function advice(choice: ProgramChoice): string {
  return 'template' in choice
    ? `Begin with ${TEMPLATES[choice.template].entry} and GUIDE.md. Your code will run outside the sandbox.\n`
    : `Write your program there, as ${PROTOCOL_FILE} describes. It will run outside the sandbox.\n`
}

/** Returns null for TypeScript. */
function programOf({ template, program, build }: Options, code: StoreCode): ProgramChoice | null {
  const example = `such as: ${programName()} project init --program "java Store" --build "javac *.java"`
  if (typeof program === 'string') {
    if (template !== undefined || code !== 'start')
      throw new UsageProblem(
        `--program and ${code === 'start' ? '--template' : '--reference'} cannot be combined`,
        'omit one of them',
      )
    if (program.trim() === '' || (typeof build === 'string' && build.trim() === ''))
      throw new UsageProblem('--program and --build each need a shell command', example)
    return { program, ...(typeof build === 'string' && { build }) }
  }
  if (build !== undefined) throw new UsageProblem('--build needs --program', example)
  const name = String(template ?? 'typescript').toLowerCase()
  if (name === 'typescript') return null
  if (!Object.hasOwn(TEMPLATES, name))
    throw new UsageProblem(
      `there is no template called "${template}"`,
      'choose python or go, or use --program COMMAND for another language',
    )
  if (code === 'paxos')
    throw new UsageProblem(
      'the Paxos store exists only in TypeScript',
      'use --reference raft, or omit --template',
    )
  return { template: name as Template, code }
}

function codeOf({ reference }: Options): StoreCode {
  if (reference === undefined) return 'start'
  if (reference === true || reference === 'raft') return 'raft'
  if (reference === 'paxos') return reference
  throw new UsageProblem(`there is no reference store called "${reference}"`, 'choose raft or paxos')
}

/** Like `solution --give-up`, this is recorded for each stage that the learner hasn't passed. */
function recordReference(io: Io): void {
  const file = new ProgressFile(io.workspace)
  file.record((progress) =>
    readStages()
      .filter(({ id }) => !progress.exercises[id]?.passed)
      .reduce((changed, { id }) => withExercise(changed, id, { gaveUp: true }), progress),
  )
  if (file.warning !== null) io.err(`${file.warning}\n`)
}
