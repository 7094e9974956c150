/** The `edit` command, which reruns a lesson on the learner's version of a protocol. */
import { join } from 'node:path'
import { plain } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { folderOf, protocols } from '../../../src/core/protocols/index.ts'
import { nearest } from '../../../src/core/scenario/words.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { cellsUsing } from '../../../src/lessons/run/cellChanges.ts'
import { lessonFor } from '../../course/protocols/lessonFor.ts'
import { findLesson } from '../../course/readLessons.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import { comparedLines, headLines, resetText } from '../../lines/versionReport.ts'
import { VersionModel } from '../../screens/version/versionModel.ts'
import { type CliCommand, EXIT, print } from '../command.ts'

export const edit: CliCommand = {
  usage: 'edit <protocol>',
  says: 'copy a protocol into your workspace, and rerun its lesson on your version after every save',
  summary: 'change a protocol and see which verdicts change',
  options: [
    ['--lesson <id>', 'the lesson to rerun; default: the one that uses the protocol most'],
    ['--plain', 'compare once and print the result; exits with 1 if a verdict changes or a cell fails'],
    ['--reset', 'start over, keeping a dated backup of your version'],
  ],
  async run(io, [word], options) {
    const protocol = editableProtocol(word!)
    const lesson = typeof options['lesson'] === 'string' ? findLesson(options['lesson']) : lessonFor(protocol)
    if (cellsUsing(lesson, protocol).length === 0)
      throw new UsageProblem(`lesson ${lesson.id} has no cell that uses ${protocol}`, 'leave out --lesson')
    if (io.interactive && options['plain'] !== true && options['reset'] !== true) {
      const { showVersion } = await import('../../screens/ui.tsx')
      const code = await showVersion({ protocol, lesson }, io)
      const folder = join(workspaceFolder(io.workspace), 'protocols', protocol)
      if (code === EXIT.good)
        io.err(`Your version is in ${displayPath(folder)}. Lessons still use the original.\n`)
      return code
    }
    const model = new VersionModel(protocol, lesson, workspaceFolder(io.workspace))
    if (options['reset'] === true) {
      print(io, wrapSpans(plain(resetText(model.copy.reset(new Date()))), io.columns))
      return EXIT.good
    }
    model.copy.open()
    try {
      await new Promise<void>((done) => {
        model.subscribe(() => {
          const { cells, total, problem, editedFiles } = model.report
          if (problem !== null || editedFiles.length === 0 || cells.length === total) done()
        })
        model.begin(false)
      })
    } finally {
      model.close()
    }
    const { report } = model
    if (report.problem !== null) throw new InvalidFiles([report.problem])
    const changed = report.cells.filter(({ kind }) => kind !== 'same')
    print(io, [
      ...headLines(report, io.columns),
      ...changed.flatMap((cell) => comparedLines(cell, io.columns)),
    ])
    return changed.some(({ kind }) => kind !== 'output') ? EXIT.failed : EXIT.good
  },
}

function editableProtocol(name: string): string {
  if (folderOf(name) !== null) return name
  const names = protocols.map((one) => one.name)
  if (names.includes(name))
    throw new UsageProblem(
      `${name} is not a reference protocol`,
      "edit its file in the course's protocols folder",
    )
  const near = nearest(name, names)
  throw new UsageProblem(
    `no protocol is called "${name}"`,
    near === null
      ? `${programName()} repl, then: help cluster`
      : `did you mean: ${programName()} edit ${near}`,
  )
}
