/** The bare `project` command, which opens a stage's screen, or prints the stages and a brief. */

import { say, t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { checksVersion } from '../../../src/exercises/format/checksVersion.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { milestoneText } from '../../../src/exercises/format/milestones.ts'
import { wordedFor } from '../../../src/exercises/format/programStore.ts'
import { FINISHED_STAGE } from '../../../src/exercises/format/project.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { highestStage, NOT_TRIED, passedOnlyEarlier } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { answerFile, workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { readStages } from '../../course/exercises/readExercises.ts'
import { alignedLines, type CliCommand, dimLine, EXIT, type Io, print } from '../command.ts'
import { applyTimeout, TIMEOUT_OPTION } from '../options/timeoutOption.ts'
import { chooseStage, STAGE_OPTION } from './chooseStage.ts'

export const show: CliCommand = {
  usage: 'project',
  says: "read a stage's brief, and check on every save",
  options: [STAGE_OPTION, TIMEOUT_OPTION],
  async run(io, _words, options) {
    applyTimeout(options)
    const stage = chooseStage(io, options)
    if (io.interactive) {
      const [{ useCourse }, { showExercise }] = await Promise.all([
        import('../useCourse.ts'),
        import('../../screens/ui.tsx'),
      ])
      return useCourse(io, (course) => showExercise(course, stage, io, () => {}, false))
    }
    const { renderMarkdown } = await import('../../../src/core/draw/markdown/markdown.ts')
    print(io, [
      ...stageLines(io, stage),
      [],
      ...renderMarkdown(
        wordedFor(answerFile({ folder: workspaceFolder(io.workspace) }, stage), stage).task,
        io.columns,
      ),
      [],
      dimLine(`check it  ${programName()} project check --stage ${stage.stage}`),
    ])
    return EXIT.good
  },
}

function stageLines(io: Io, chosen: Exercise): readonly Line[] {
  const { progress } = new ProgressFile(io.workspace)
  const stages = readStages()
  const highest = highestStage(stages, progress)
  const standing = (one: Exercise): string => {
    const { id, stage } = one
    const { passed, held, checks, failing } = progress.exercises[id] ?? NOT_TRIED
    if (passedOnlyEarlier(progress.exercises[id], checksVersion(one)))
      return t('passed before its checks became stricter')
    if (passed) return t('passed')
    if (stage! < highest) return `passed with stage ${highest}`
    return checks === 0 ? '' : (milestoneText(one, failing) ?? `${held} of ${checks} checks`)
  }
  const rows = stages.map((one) => [
    `${one.id === chosen.id ? '▸' : ' '} ${one.stage}`,
    one.title,
    say(standing(one)),
  ])
  const finished = t('Your store is finished. Run it with: {command}', {
    command: `${programName()} project run`,
  })
  return [...alignedLines(io, rows), ...(highest >= FINISHED_STAGE ? [[], toned('good', finished)] : [])]
}
