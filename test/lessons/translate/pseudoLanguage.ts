/**
 * Switches the program to a language in which every text that `translate` counts is replaced by Han characters,
 * and finds the English that is still displayed.
 */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { COMMANDS } from '../../../cli/commands/index.ts'
import { templateCatalogs } from '../../../cli/commands/translate/templateSources.ts'
import { type Translatable, translatableIn } from '../../../cli/commands/translate/translatable.ts'
import { setLanguage } from '../../../cli/course/chooseLanguage.ts'
import { readLessons } from '../../../cli/course/readLessons.ts'
import {
  type GeneratedTranslator,
  type Phrases,
  setPhrases,
  t,
} from '../../../src/core/base/text/language.ts'
import { createTranslator } from '../../../src/core/draw/translate/createTranslator.ts'
import { translateExercises } from '../../../src/exercises/translate/translateExercises.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { setTranslator } from '../../../src/lessons/format/language/translator.ts'
import {
  type Replace,
  replaceIncident,
  replaceLesson,
  replaceProse,
} from '../../../src/lessons/translate/passages.ts'

/** Replaces each word by one or two wide characters, and keeps slots, tags and the targets of links. */
export function pseudo(text: string): string {
  return text.replace(/\{\w+\}|\]\([^)]*\)|<[^>]*>|([A-Za-z][A-Za-z']*)/g, (all, word) =>
    word === undefined ? all : word.length > 3 ? '伪文' : '伪',
  )
}

function phrasesOf(catalogs: readonly Translatable[]): Phrases {
  const texts = catalogs.flatMap(({ passages }) => passages.flatMap(({ texts }) => texts))
  return Object.fromEntries(texts.map((text) => [text, pseudo(text)]))
}

/** The pairs of adjacent words in everything that a view has marked as data, such as `in doubt` in a dump of state. */
const DATA_PAIRS = new Set<string>()

function pairsIn(text: string): readonly string[] {
  const words = text.match(/\w+/g) ?? []
  return words.slice(1).map((word, i) => `${words[i]} ${word}`)
}

function collectData(part: unknown, isData = false): void {
  if (typeof part === 'string' && isData) for (const pair of pairsIn(part)) DATA_PAIRS.add(pair)
  if (typeof part !== 'object' || part === null) return
  // The label of a scene's message is data unless it is marked.
  const isMarked = part['marking'] === 'data' || ('fate' in part && part['marking'] === undefined)
  for (const [key, inner] of Object.entries(part))
    if (key === 'text' || key === 'label') collectData(inner, isMarked || 'column' in part)
    else if (key === 'request' || key === 'reply') collectData(inner, part['markings']?.[key] === 'data')
    else collectData(inner, key === 'values' || (isData && Array.isArray(part)))
}

function collectingData(translator: GeneratedTranslator): GeneratedTranslator {
  const seen = new WeakSet<object>()
  const collecting = (translate) => (original) => {
    if (!seen.has(original)) collectData(original)
    const result = translate(original)
    seen.add(original)
    if (typeof result === 'object') seen.add(result)
    return result
  }
  const { say, view, scene, live } = translator
  return {
    ...translator,
    say: collecting(say),
    view: collecting(view),
    scene: collecting(scene),
    live: collecting(live),
  }
}

/** Removes the words that continue a piece of data. */
function withoutData(line: string): string {
  const words = [...line.matchAll(/\w+/g)]
  const isPair = (i: number): boolean => DATA_PAIRS.has(`${words[i]?.[0]} ${words[i + 1]?.[0]}`)
  let i = 0
  return line.replace(/\w+/g, (word) => (isPair(i++ - 1) || isPair(i - 1) ? '0' : word))
}

/** Lasts until `setLanguage('en')`. `say` knows an exercise's templates only once the program asks for them. */
export async function usePseudoLanguage(exercises: readonly string[] = []): Promise<void> {
  await setLanguage('en')
  const catalogs = translatableIn('zh-CN', readLessons().lessons)
  const counted = phrasesOf(catalogs)
  const generated = await templateCatalogs('zh-CN', COMMANDS, (name) =>
    exercises.includes(name.slice('exercises/'.length)),
  )
  const templates = phrasesOf(generated.filter(({ name }) => !name.startsWith('exercises/')))
  const replace: Replace = ({ texts }) => texts.map((text) => counted[text] ?? text)
  setPhrases(
    'zh-CN',
    phrasesOf(catalogs.filter(({ name }) => /^course\/(?:screens|names|gallery)$/.test(name))),
    collectingData(createTranslator(() => templates)),
  )
  setTranslator({
    lesson: (lesson) => ({ ...replaceLesson(lesson, replace), unit: t(lesson.unit) }),
    incident: (incident) => replaceIncident(incident, replace),
    definition: (says) => counted[says] ?? says,
    brief: (markdown) => replaceProse(markdown, replace),
  })
  translateExercises('zh-CN', (file) => phrasesOf(generated.filter((one) => one.file === file)))
}

export const PROTOCOL_SOURCE = readdirSync(join(packageRoot(), 'src/core/protocols'), { recursive: true })
  .filter((name) => name.endsWith('.ts'))
  .map((name) => readFileSync(join(packageRoot(), 'src/core/protocols', name), 'utf8'))
  .join('\n')

/** The kinds of text that stay in English. A line is searched after they have been removed from it. */
const ALLOWED = {
  'a command': /^[\s│▌]*> .*|\b(?:splitbrain|npm start)\b.*/g,
  'the usage of a command': /^[\s│]*[a-z]+ \[?[A-Z]{4}\S*(?: \S+)*/g,
  'an address or a token': /\b(?:https?:\/\/|sb\d\.)\S+/g,
  'a setting, a path or a qualified name': /[\w-]+(?:[=./_:@-][\w-]+)+|\w+=/g,
  SQL: /\b(?:SELECT|UPDATE|INSERT|DELETE|CREATE|EXISTS)\b.*/g,
  "a legend's entry for a message that carries an empty set": /^\s*\d+\. has\s*$/g,
  'the label of a message that carries an empty value': /\bhas（伪文）/g,
  'the name of the course': /Split¦?brain/g,
  JSON: /\{[^伪]*\}|"[\w ]*"/g,
  'a name with a digit or an inner capital': /\w*\d\w*|\b\w+[A-Z]\w*/g,
  'a word that was cut off': /\w+…/g,
  'a key or a unit':
    /\b(?:Enter|Esc|Tab|Space|Home|End|Ctrl|Alt|esc|Shift|Backspace|ms|ok|true|false|null|nil|Yes|No)\b/g,
}

/** No identifier excuses these. */
const GRAMMAR = /^(?:the|an|is|are|was|were|has|have|of|and|or|but|not|that|with|for|its?|in|at|to|from|by)$/i

/** Returns the names that code declares: message types, fields and their values, handlers, timers, properties and so on. */
export function identifiersIn(code: string): readonly string[] {
  const bare = code.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')
  const found = bare.matchAll(
    /\b(?:type|name|timer)(?::| ===) '(\w+)'|\barm\('(\w+)'|(\w+)\??: |^ +(\w+)\(.*\{$|\| '(\w+)'|'(\w+)'(?= \|)/gm,
  )
  return [...found].map((match) => match.slice(1).find(Boolean))
}

/** Values of fields that `identifiersIn` can't find: a coordinator's `phase`, and the `reason` of a rollback. */
const VALUES = ['recovering', 'deadlock', 'same']

const PROTOCOL_NAMES = new Set([...identifiersIn(PROTOCOL_SOURCE), ...VALUES])

/**
 * Returns the lines that contain English, each after the words in question. `names` is a text whose words are
 * names or values, such as the commands of a run. Three such words in a row still count as English.
 */
export function englishIn(lines: readonly string[], names = ''): readonly string[] {
  const own = new Set(names.match(/[A-Za-z]+/g))
  const isName = (word: string): boolean =>
    !GRAMMAR.test(word) &&
    (own.has(word) || PROTOCOL_NAMES.has(word.toLowerCase()) || PROTOCOL_NAMES.has(word))
  return [...new Set(lines)].flatMap((line) => {
    const rest = Object.values(ALLOWED).reduce((text, kind) => text.replace(kind, '·'), withoutData(line))
    const words = (rest.match(/[A-Za-z]{2,}/g) ?? []).filter((word) => !isName(word))
    const phrases = (rest.match(/\b[a-z]{2,}(?: [a-z]{2,}){2,}/g) ?? []).filter(
      (phrase) => !phrase.split(' ').every((word) => own.has(word)),
    )
    const found = words.length > 0 ? words : phrases
    return found.length === 0 ? [] : `${found.join(' ')}  <<  ${line.trim()}`
  })
}
