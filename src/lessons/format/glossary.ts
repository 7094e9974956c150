/** Loads the glossary, which defines the course's terms and lists the lessons that cover them. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { decodeText } from '../../core/base/formats/decodeText.ts'
import { parseYaml } from '../../core/base/yaml/parseYaml.ts'
import { yamlProblem } from '../../core/base/yaml/yamlProblem.ts'
import { dropComments } from '../../core/draw/markdown/comments.ts'
import { contentKey } from '../../host/files/contentKey.ts'
import { hasCourseFile, readCourseFile, readCourseText } from '../../host/files/courseFiles.ts'
import { kitFile } from '../../host/files/kitFile.ts'
import { packageRoot } from '../../host/files/packageRoot.ts'
import { tryReadJson } from '../../host/files/tryRead.ts'
import { CourseProblem } from './course/courseFolder.ts'
import { currentCourse } from './course/currentCourse.ts'
import { translator } from './language/translator.ts'

export const GLOSSARY_FILE = 'glossary.yaml'

export interface Term {
  readonly term: string
  /** The Chinese translation of the term, or an empty string. */
  readonly chinese: string
  /** Other names for the term: abbreviations, synonyms and further translations. */
  readonly aliases?: readonly string[] | undefined
  /** Search words that lead to the entry but don't mean the same as the term. */
  readonly related?: readonly string[] | undefined
  readonly says: string
  /**
   * The ids of the lessons that cover the term, starting with the lesson that introduces it. Some of these
   * lessons may not exist yet.
   */
  readonly lessons: readonly string[]
  /** Whether the word also has an everyday meaning, so that it counts as a term only in its `lessons`. */
  readonly everyday?: boolean | undefined
}

const TERMS: v.GenericSchema<unknown, readonly Term[]> = v.array(
  v.strictObject({
    term: v.string(),
    chinese: v.optional(v.string(), ''),
    aliases: v.optional(v.array(v.string())),
    related: v.optional(v.array(v.string())),
    says: v.string(),
    lessons: v.array(v.string()),
    everyday: v.optional(v.boolean()),
  }),
)

const ENTRY_FORMAT =
  'an entry has term:, says: and lessons: [ID], and may have aliases: [NAME], chinese: and everyday: true'

/**
 * The parsed glossary, which the build stores next to the bundle because parsing the YAML takes longer than
 * drawing a frame.
 */
interface GlossaryCache {
  readonly key: string
  readonly terms: readonly Term[]
}

const CACHE = kitFile('glossary.json')

let glossary: { readonly folder: string; readonly terms: readonly Term[] } | undefined

/**
 * Returns the terms of `lessons/glossary.yaml` in alphabetical order. A missing file counts as empty. An
 * instructor's course adds its terms to the built-in ones and may override their definitions.
 */
export function readGlossary(): readonly Term[] {
  const { folder } = currentCourse()
  if (glossary?.folder !== folder) glossary = { folder, terms: termsOf(folder) }
  return glossary.terms
}

/** Returns only the terms that the course in `folder` defines itself. */
export function ownTerms(folder: string): readonly Term[] {
  return readTerms(join(folder, 'lessons', GLOSSARY_FILE))
}

function termsOf(folder: string): readonly Term[] {
  const own = ownTerms(folder)
  if (folder === packageRoot()) return own
  const builtIn = ownTerms(packageRoot())
  const isOwn = ({ term }: Term): boolean => own.some((one) => one.term.toLowerCase() === term.toLowerCase())
  return [...own, ...builtIn.filter((one) => !isOwn(one))].sort((a, b) =>
    a.term.toLowerCase() < b.term.toLowerCase() ? -1 : 1,
  )
}

function readTerms(file: string): readonly Term[] {
  if (!hasCourseFile(file)) return []
  const content = readCourseFile(file)
  const cache = tryReadJson<GlossaryCache>(CACHE)
  if (cache?.key === contentKey(content)) return cache.terms
  return parseTerms(file, readCourseText(file))
}

function parseTerms(file: string, text: string): readonly Term[] {
  const { document, lineAt } = parseYaml(text)
  const [error] = document.errors
  if (error !== undefined)
    throw new CourseProblem(file, `line ${lineAt(error.pos[0])}: ${yamlProblem(error)}`, ENTRY_FORMAT)
  const read = v.safeParse(TERMS, document.toJS())
  if (read.success) return read.output.map((term) => ({ ...term, says: dropComments(term.says) }))
  const [issue] = read.issues
  const index = issue.path?.[0].key
  const entry = typeof index === 'number' ? `entry ${index + 1}: ` : ''
  throw new CourseProblem(file, entry + issue.message, ENTRY_FORMAT)
}

/**
 * Parses the glossary in `file` and writes the cache to `to`. A missing or invalid glossary is silently
 * skipped, because `readGlossary` reports any error later.
 */
export function cacheGlossary(file: string, to: string): void {
  try {
    const content = readFileSync(file)
    const terms = parseTerms(file, decodeText(content))
    writeFileSync(to, `${JSON.stringify({ key: contentKey(content), terms } satisfies GlossaryCache)}\n`)
  } catch {}
}

/** Returns the terms covered by at least one of `lessons`, dropping references to any other lesson. */
export function glossaryOf(lessons: readonly { readonly id: string }[]): readonly Term[] {
  return readGlossary().flatMap((entry) => {
    const existing = entry.lessons.filter((id) => lessons.some((lesson) => lesson.id === id))
    return existing.length === 0
      ? []
      : [{ ...entry, says: translator().definition(entry.says), lessons: existing }]
  })
}
