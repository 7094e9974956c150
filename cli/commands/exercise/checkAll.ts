/** Implements `check --all`, which prints one line per exercise and the report of the first failure. */

import { attempt } from '../../../src/core/base/errors.ts'
import { say } from '../../../src/core/base/text/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { justify, lineWidth } from '../../../src/core/draw/wrap.ts'
import { type CheckOptions, checkExercise } from '../../../src/exercises/check/checker.ts'
import type { CheckReport, Exercise } from '../../../src/exercises/format/exercise.ts'
import { exerciseTranslator } from '../../../src/exercises/format/exerciseTranslator.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { recordCheck } from '../../../src/learner/workspace/recordCheck.ts'
import {
  answerFile,
  hasAnswer,
  openWorkspace,
  workspaceFolder,
} from '../../../src/learner/workspace/workspace.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import { readExercises } from '../../course/exercises/readExercises.ts'
import { readLessons } from '../../course/readLessons.ts'
import { reportLines } from '../../lines/exercise/report.ts'
import { dimLine, EXIT, exitForVerdicts, type Io, print, printJson } from '../command.ts'
import { nextCommand } from './nextCommand.ts'
import { reportToJson } from './reportToJson.ts'

export async function checkAll(io: Io, options: CheckOptions, json: boolean, hints: number): Promise<number> {
  const folder = workspaceFolder(io.workspace)
  const answered = readExercises().filter((exercise) => hasAnswer({ folder }, exercise))
  // After an upgrade, this points the learner's editor to the new installation's types.
  if (answered.length > 0) attempt(() => openWorkspace(folder), null)
  const found: { readonly exercise: Exercise; readonly report: CheckReport }[] = []
  for (const exercise of answered) {
    const report = await checkExercise(exercise, answerFile({ folder }, exercise), options)
    const problem = recordCheck(io.workspace, exercise, report)
    if (problem !== null) io.err(`${problem}\n`)
    found.push({ exercise, report })
    if (!json) print(io, summary(exercise, report, io.columns))
  }
  if (json) printJson(io, { reports: found.map(({ report }) => reportToJson(report)) })
  else if (answered.length === 0)
    print(io, [plain(say('No exercise has an answer yet.')), dimLine(`${programName()} status lists them`)])
  const first = found.find(({ report }) => report.verdict !== 'passed')
  const last = found.at(-1)
  if (first === undefined) {
    if (!json && last !== undefined) {
      const next = nextCommand(last.exercise, new ProgressFile(io.workspace).progress)
      print(io, [plain(''), dimLine(`what comes next  ${next}`)])
    }
    return EXIT.good
  }
  const { exercise, report } = first
  exerciseTranslator().useChecks(exercise)
  if (!json)
    print(io, [
      plain(''),
      ...reportLines(report, {
        width: io.columns,
        ascii: io.ascii,
        aloud: io.aloud,
        hints,
        brief: true,
        keys: false,
        exercise,
        lessons: readLessons().lessons,
        next: [dimLine(`work on it  ${programName()} check ${exercise.id} --watch`)],
      }),
    ])
  return exitForVerdicts(found.map((one) => one.report.verdict))
}

/**
 * Summarizes how many of the checks and the learner's scenarios passed. On a narrow screen, the scenario
 * count moves to a second line.
 */
function summary(exercise: Exercise, report: CheckReport, width: number): Line[] {
  const passed = report.verdict === 'passed'
  const held = report.checks.filter((check) => check.verdict === 'passed').length
  const words = say(report.problem === null ? `${held} of ${report.checks.length} held` : 'does not run')
  const name: Line = [
    { text: passed ? '✓ ' : '✗ ', tone: passed ? 'good' : 'bad' },
    { text: `${exerciseNumber(exercise)} ${exercise.id}`, tone: 'plain' },
  ]
  const own = say(scenarioWords(report))
  const tone = passed ? 'good' : 'plain'
  const beside = [
    { text: words, tone } as const,
    ...(own === '' ? [] : [{ text: ` · ${own}`, tone: 'dim' } as const]),
  ]
  if (lineWidth(name) + lineWidth(beside) < width) return [justify(name, beside, width)]
  return [justify(name, toned(tone, words), width), ...(own === '' ? [] : [dimLine(`     ${own}`)])]
}

function scenarioWords({ scenarios }: CheckReport): string {
  const passed = scenarios.filter(({ verdict }) => verdict === 'passed').length
  if (scenarios.length === 0) return ''
  const all = count(scenarios.length, 'scenario')
  return passed === scenarios.length ? all : `${passed} of ${all}`
}
