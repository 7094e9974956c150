/**
 * Selects what to run after a change. It goes by text and not by imports, because most tests start the built program.
 * A *target* is a test file, a lesson's file, an exercise's folder or a page of the manual.
 */
import { dirname, relative } from 'node:path'
import { po } from 'gettext-parser'
import {
  findLostPhrases,
  isCode,
  listPhrases,
  listStrings,
  normalize,
  PLACEHOLDER,
  subtract,
} from './phrases.ts'

/** The text of each file, by its path from the root. */
export type Files = ReadonlyMap<string, string>

export interface Selection {
  readonly targets: readonly string[]
  /** The catalogs that translate a changed text. */
  readonly catalogs: readonly string[]
}

/** A shorter phrase, such as "in the", also occurs by chance, so it counts only if it selects few targets. */
const DISTINCTIVE_BYTES = 14
const FEW_TARGETS = 3

/** These fail on any text that has no translation, without quoting it. */
const TRANSLATION_TESTS = ['test/cli/translations.test.ts', 'test/lessons/translate/coverage.test.tsx']

/** `before` has the earlier text of each changed file, which is empty for a new one. */
export function selectTests(files: Files, before: Files): Selection {
  const changed = [...before.keys()]
  const readStrings = (texts: Files): string[] =>
    changed
      .filter((file) => isCode(file) && !file.startsWith('test/'))
      .flatMap((file) => listStrings(file, texts.get(file) ?? ''))
  const [old, current] = [readStrings(before), readStrings(files)]
  const [removed, added] = [subtract(old, current), subtract(current, old)]
  const entries = findEntries(new Map([...files, ...before]), old, removed)
  const phrases = [
    ...removed.flatMap((text) => findLostPhrases(text, added)),
    ...entries
      .flatMap(({ translation }) => translation.split(PLACEHOLDER).flatMap(listPhrases))
      .filter(isDistinctive),
  ]
  const changesText = added.length > 0 || changed.some((file) => /^(?:lessons|exercises)\//.test(file))
  const targets = [
    ...changed.flatMap((file) => findTargets(files, file).filter((one) => one === file || !isSlow(one))),
    ...findQuotingTargets(files, new Set(phrases), new Set(removed.map(normalize))),
    ...(changed.some((file) => /[A-Z]\.md$/.test(file)) ? ['test/house/guides.test.ts'] : []),
    ...(changesText ? TRANSLATION_TESTS : []),
  ]
  return { targets: [...new Set(targets)].sort(), catalogs: [...new Set(entries.map(({ file }) => file))] }
}

/** The code in the folders of `test/compatible` is data. */
const isTestCode = (file: string): boolean => isCode(file) && /^test\/(?!compatible\/.*\/)/.test(file)
const isSlow = (target: string): boolean => target.endsWith('.slow.ts')
const isDistinctive = (phrase: string): boolean => Buffer.byteLength(phrase.trim()) >= DISTINCTIVE_BYTES

function findQuotingTargets(
  files: Files,
  phrases: ReadonlySet<string>,
  whole: ReadonlySet<string>,
): string[] {
  if (phrases.size === 0) return []
  const quoted = [...files].map(([file, text]) => ({
    file,
    words: normalize(listQuotations(file, text).join('\0')),
  }))
  const known = new Map<string, string[]>()
  return [...phrases].flatMap((phrase) => {
    const quoting = quoted.filter(({ words }) => words.includes(phrase)).map(({ file }) => file)
    for (const file of quoting) if (!known.has(file)) known.set(file, findTargets(files, file))
    const targets = [...new Set(quoting.flatMap((file) => known.get(file)))]
    if (isDistinctive(phrase) || (whole.has(phrase) && phrase.trim().includes(' '))) return targets
    return targets.length <= FEW_TARGETS ? targets.filter((target) => !isSlow(target)) : []
  })
}

/** Returns the parts of a file that a test may compare with the program's output. */
function listQuotations(file: string, text: string): string[] {
  if (isCode(file)) return isTestCode(file) ? listStrings(file, text) : []
  if (file.endsWith('.svg')) return [text.replace(/<[^>]*>/g, ' ')]
  if (/^lessons\/(?:evidence\/)?\d/.test(file)) return text.match(/^----$.*?^```/gms) ?? []
  if (file.startsWith('test/') || file.endsWith('.scenario')) return [text]
  return file.endsWith('.md') ? (text.match(/^(`{3,}).*?^\1$/gms) ?? []) : []
}

/** Returns the target that a file belongs to, or else those that name the file, also through a helper. */
function findTargets(files: Files, file: string, seen = new Set<string>()): string[] {
  if (seen.has(file)) return []
  seen.add(file)
  const lesson = /^(?:lessons(?:\/\w+)?|test\/content\/lessons\/runs)\/(\d\d-[\w-]+)\./.exec(file)?.[1]
  const exercise = /^exercises\/\d\d-[\w-]+/.exec(file)?.[0]
  if (lesson !== undefined) return [`lessons/${lesson}.md`]
  if (exercise !== undefined) return [exercise]
  if (file.startsWith('cli/manual/') || (isTestCode(file) && /\.(?:test|labs|slow)\./.test(file)))
    return files.has(file) ? [file] : []
  const users = findUsers(files, file)
  // Nearly every test reaches a source file through some helper, so only its own tests count.
  const isSource = isCode(file) && !file.startsWith('test/')
  return users
    .filter((user) => !isSource || user.includes('.test.'))
    .flatMap((user) => findTargets(files, user, seen))
}

/** Returns the code in `test/` that names a file. For test data, naming one of its folders is enough. */
function findUsers(files: Files, used: string): string[] {
  const paths = [used]
  if (!isTestCode(used)) while (/^test\/.*\//.test(paths.at(-1))) paths.push(dirname(paths.at(-1)))
  const names = (file: string, path: string): boolean =>
    [path, relative(dirname(file), path)]
      .filter((name) => /\w/.test(name))
      .some((name) => ["'", "/'", '/${'].some((end) => files.get(file).includes(name + end)))
  return [...files.keys()].filter((file) => isTestCode(file) && paths.some((path) => names(file, path)))
}

/** Finds the entries whose original is made of `old` strings, of which some have been `removed`. */
function findEntries(
  files: Files,
  old: readonly string[],
  removed: readonly string[],
): { file: string; translation: string }[] {
  const [known, lost] = [new Set(old.map(normalize)), new Set(removed.map(normalize))]
  const isLost = (original: string): boolean => {
    const parts = original
      .split(PLACEHOLDER)
      .map(normalize)
      .filter((words) => words.trim() !== '')
    return parts.every((part) => known.has(part)) && parts.some((part) => lost.has(part))
  }
  const catalogs = lost.size === 0 ? [] : [...files].filter(([file]) => /^lessons\/.*\.po$/.test(file))
  return catalogs.flatMap(([file, text]) =>
    Object.values(po.parse(text).translations)
      .flatMap(Object.values)
      .filter(({ msgid }) => isLost(msgid))
      .map(({ msgstr }) => ({ file, translation: msgstr[0] })),
  )
}
