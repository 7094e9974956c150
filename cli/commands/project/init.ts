/** The `project init` command, which creates the learner's store. */
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { withExercise } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { startProject } from '../../../src/learner/workspace/startProject.ts'
import { openWorkspace, projectFolder, workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { readStages } from '../../course/readExercises.ts'
import { whyNoSolution } from '../../course/whyNoSolution.ts'
import { UsageProblem } from '../../errors.ts'
import { alignColumns, type CliCommand, EXIT, type Io, type Options } from '../command.ts'

export const init: CliCommand = {
  usage: 'project init',
  says: 'create your store in the workspace',
  options: [['--reference [design]', 'start from our finished store: raft (default) or paxos']],
  run(io, _words, options) {
    const code = codeOf(options)
    const stages = readStages()
    const closed = code === 'start' ? null : stages.map(whyNoSolution).find((why) => why !== null)
    if (closed) throw new UsageProblem(closed, `start from the starter code: ${programName()} project init`)
    const workspace = openWorkspace(workspaceFolder(io.workspace))
    const isNew = startProject(workspace, stages[0]!, code)
    if (code !== 'start') recordReference(io)
    const folder = displayPath(projectFolder(workspace))
    const next =
      code === 'start'
        ? [
            [`${programName()} project`, "read the first stage's brief, and check on every save"],
            [`${programName()} project run`, 'once it passes, use it with redis-cli'],
          ]
        : [
            [`${programName()} project run`, 'use it with redis-cli, and kill its leader'],
            [`${programName()} project --stage 7`, 'change it, and see what the checks find'],
          ]
    io.out(`Your store is ${isNew ? '' : 'already '}in ${folder}\n\n${alignColumns(next).join('\n')}\n`)
    return EXIT.good
  },
}

function codeOf({ reference }: Options): 'start' | 'raft' | 'paxos' {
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
