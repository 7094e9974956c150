/** Displays an exercise in every form that a learner can see, and lists the English in it. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { verdictPage } from '../../cli/lines/exercise/exercisePage.ts'
import { firstFailure, reportLines } from '../../cli/lines/exercise/report.ts'
import { taskBlocks } from '../../cli/lines/exercise/taskBlocks.ts'
import { say } from '../../src/core/base/text/language.ts'
import { type Line, lineText } from '../../src/core/base/views/view.ts'
import { knownAnswers } from '../../src/exercises/audit/knownAnswers.ts'
import { runAnswers } from '../../src/exercises/audit/runAnswers.ts'
import { startFiles } from '../../src/exercises/format/answerFiles.ts'
import { bundleChecks } from '../../src/exercises/format/bundleChecks.ts'
import { replaceComments } from '../../src/exercises/format/comments.ts'
import type { CheckReport, Exercise } from '../../src/exercises/format/exercise.ts'
import { checksFile } from '../../src/exercises/format/exerciseFolders.ts'
import { exerciseTranslator } from '../../src/exercises/format/exerciseTranslator.ts'
import { readSolution, type SourceFile } from '../../src/exercises/format/solution.ts'
import { givenText } from '../../src/exercises/format/translatedCopy.ts'
import { STAGES_FILE } from '../../src/host/app/exerciseNames.ts'
import { englishIn, identifiersIn } from '../lessons/translate/pseudoLanguage.ts'

/** Wide enough that no name is cut off. */
const WIDTH = 400

/** Keys, values and client names that the checks make up, and what the known answers store or reply. */
const SAMPLES = [
  /\b(?:oat|powder|town|street|age|zap|fo|aa|somebody|fake|Bob|fay|gus|hal|ivy|undefined|v{8,})\b/g,
  /\b(?:turn|under) \d+|\b(?:value|client) of \S*| of (?: |\.$)|\bby (?:hand|[a-d]|n\d)\b|\brm\d in t\d|\bto tm(?: rm\d+)+/g,
  /not now|moved away|this server is not the leader|\w is (?:alive|susp\w*|dead)/g,
  // These are fields of a node's state.
  /\b(?:from|to)[：:]|(?<=[\w\]])\.(?:from|to)\b|(?:shards |sessions none )?data none/g,
  // An application's errors are data, in the words of its server or its own code.
  /Error\(.*|(?<=伪文：)(?:deadlock|could not|duplicate key|new row|current transaction).*/g,
  // A wrong answer has a function called `has`.
  /(?<=, )has\b(?! [a-z])|\bhas(?= +start\.ts)/g,
]

const bundled = new Map<string, string>()

/** The words that the answer, the checks and the task use as identifiers or values. */
function namesIn(exercise: Exercise, answer: readonly SourceFile[] = []): string {
  const code = bundled.get(exercise.id) ?? bundleChecks(checksFile(exercise)).code
  bundled.set(exercise.id, code)
  const bare = answer.map(({ name, text }) => replaceComments(name, text, () => '').replace(/'.* .*'/g, ''))
  const values = code.match(/(?<=["`])[\w-]+(?=["`]|\$)/g) ?? []
  const quoted = exercise.task.match(/`[^`]+`/g) ?? []
  const stages = exercise.kind === 'app' ? [readFileSync(join(exercise.folder, STAGES_FILE), 'utf8')] : []
  const inStages = stages.map((text) =>
    replaceComments(STAGES_FILE, text, () => '').replace(/checkApp\('.*'/g, ''),
  )
  return [exercise.id, ...inStages, ...identifiersIn(code), ...values, ...quoted, ...bare].join(' ')
}

function withoutCode(line: Line): string {
  return lineText(line.map((span) => (span.tone === 'code' ? { ...span, text: '·' } : span)))
}

/** Covers the task, the comments of the starter, and the name and hints of every check. */
export function englishInTask(original: Exercise): readonly string[] {
  exerciseTranslator().useChecks(original)
  const exercise = exerciseTranslator().exercise(original)
  const task = exercise.task.replace(/^```.*?^```$/gms, '')
  const given = [
    ...startFiles(exercise).map(({ path }) => path),
    ...exercise.scenarios.map((name) => join(exercise.folder, name)),
  ].filter((path) => !path.endsWith('.md'))
  const comments: string[] = []
  for (const path of given)
    replaceComments(basename(path), givenText(path), (text) => void comments.push(text))
  const sentences = [
    ...exercise.checks.flatMap(({ name, hints }) => [name, ...hints]),
    ...exercise.notShown,
    ...(exercise.changes ?? []),
    exercise.noScenarios ?? '',
  ]
  const lines = taskBlocks({ ...exercise, task }, '', true, WIDTH)
    .flatMap((block) => block.lines)
    .map(withoutCode)
  // The pseudo-language keeps the type argument of a call, which it takes for an HTML tag.
  const prose = comments.map((text) => text.replace(/<\w+>(?=\()/g, ''))
  return englishIn([exercise.title, ...lines, ...prose, ...sentences.map(say)], namesIn(original))
}

/** Covers the printed report, the screen, and what a screen reader says. The learner's own code is left out. */
export function englishInReport(
  exercise: Exercise,
  report: CheckReport,
  answer: readonly SourceFile[],
): readonly string[] {
  exerciseTranslator().useChecks(exercise)
  const options = { width: WIDTH, hints: 9, ascii: false, brief: false, keys: false, exercise, next: [] }
  const lines = [
    ...[false, true].flatMap((aloud) => reportLines(report, { ...options, aloud })),
    ...verdictPage(report, { ...options, height: 60, lessons: [], unit: [], codeWidth: 2 * WIDTH }).lines,
  ]
  const source = answer.flatMap(({ text }) => text.split('\n').map((line) => line.trim()))
  const isCode = (text: string): boolean => source.includes(text.replace(/^\s*\d+ [┃○✗▶]?/, '').trim())
  // The heading of a section is translated with its lesson.
  const section = firstFailure(report)?.section ?? '\0'
  const cells = lines
    .map(lineText)
    .map((text) => text.replace(/[\s│]*$/, '').replace(section, ''))
    .filter((text) => !isCode(text))
    // A node's state may be wrapped or cut off inside its braces.
    .map((text) => (text.endsWith('。') ? text : text.replace(/\{.*|.*\}.*/, '')))
    .map((text) => text.replace(/([ ─])\1{2,}/g, '$1$1'))
    .map((text) => SAMPLES.reduce((rest, sample) => rest.replace(sample, '·'), text))
  return englishIn(cells, namesIn(exercise, answer))
}

/** Checks the starter, the solution, and every `step`th known wrong answer. */
export async function englishInAnswers(
  exercise: Exercise,
  step = 1,
  hasSolution = true,
): Promise<readonly string[]> {
  const read = (path: string, name = 'start.ts'): SourceFile => ({ name, text: readFileSync(path, 'utf8') })
  const wrong = (await knownAnswers(exercise)).wrong.filter((_, i) => i % step === 0)
  const starter = startFiles(exercise).map(({ name, path }) => read(path, name))
  const answers = [
    { files: starter, only: undefined },
    ...(hasSolution ? [{ files: readSolution(exercise), only: undefined }] : []),
    ...wrong.map(({ source, expected }) => ({
      files: source.kind === 'file' ? [read(source.path)] : source.files,
      only: expected,
    })),
  ]
  const root = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  try {
    const runs = answers.map(({ files, only }) => {
      const folder = mkdtempSync(join(root, 'answer-'))
      for (const { name, text } of starter) writeFileSync(join(folder, name), text)
      for (const [i, { name, text }] of files.entries())
        writeFileSync(join(folder, i === 0 ? 'start.ts' : name), text)
      return { file: join(folder, 'start.ts'), stopAtFirst: true, ...(only && { only }) }
    })
    const { outcomes } = await runAnswers(exercise, runs)
    const found = outcomes.flatMap(({ report }, i) =>
      englishInReport(exercise, report, [...starter, ...answers[i]!.files]),
    )
    return [...new Set(found)]
  } finally {
    rmSync(root, { recursive: true, force: true })
  }
}
