/**
 * Translates a finished English sentence by finding the templates that built it, such as `{1} was aborted by {2}`.
 * A sentence is translated completely or not at all, and a single word is always taken for a name or a value.
 *
 * The search is a backtracking parser. `read` tries every way to read a text, each of which calls `read` on the parts
 * of that text, and the reading with the highest score wins. For example:
 *
 *     held in 12 states; 1 crash     divided at the semicolon        4 + 1 + 1
 *       held in 12 states            fits `held in {1}`              4 + 1
 *         12 states                  fits `{n} states`               1
 *       1 crash                      fits `{n} crash`                1
 *
 * This file only searches. `reading.ts` has the scores, and `slotRules.ts` decides what a slot may hold. To fix a
 * mistranslation, first try a longer template in the catalog, which outscores the short ones that it covers.
 */
import type { Phrases } from '../../base/text/language.ts'
import { SLOT } from '../../base/text/localizableText.ts'
import { isData, isFragment, isWholeClause, lowerFirst, peel, wordsIn } from './english.ts'
import { asData, type Entry, fillEntry, type Place, type Reading, scoreOfWords } from './reading.ts'
import { acceptInSlot, mayFillSlot, placeInside, readNumber } from './slotRules.ts'
import { punctuate } from './typography.ts'

/**
 * The separators that divide a text, so that one side is translated even if the other isn't. A value's own
 * punctuation, as in `id=x! to s1`, ends no sentence.
 */
const BOUNDARY = /(?<=[.?!]["”]?)(?!(?<==\S*[?!]) [a-z]) |\s{2,}|\n| · /
/** The separators within a sentence: punctuation, a dash or `=` between spaces, and the space before a parenthesis. */
const JOINT = /[;:,]\s+| [—=-] | (?=\()/g
const SLOT_JOINT = new RegExp(`${JOINT.source}|${BOUNDARY.source}`, 'g')

/** The most sentences that one entry may span. */
const MAX_SENTENCES = 5
/** Bounds the work for one text, which otherwise stays in English. */
const MAX_ATTEMPTS = 20_000
const MAX_LENGTH = 2_000
const MAX_CACHED = 20_000

export class Templates {
  private readonly exact = new Map<string, string>()
  /** Each template is listed under its longest word. */
  private readonly byWord = new Map<string, Entry[]>()
  private readonly cache = new Map<string, Reading | null>()
  /** The keys of the calls to `read` that haven't returned yet. */
  private readonly inProgress = new Set<string>()
  /** The places at which the search has tried to cut the current text. Only `readWhole` resets this. */
  private attempts = 0

  constructor(phrases: Phrases = {}) {
    this.add(phrases)
  }

  add(phrases: Phrases): void {
    this.cache.clear()
    for (const [english, translated] of Object.entries(phrases)) {
      const [before, core, after] = peel(english)
      const inner = translated.startsWith(before) ? translated.slice(before.length) : translated
      const translation = after === '' ? inner : inner.replace(/[\s.,;:。，；：]+$/, '')
      this.exact.set(core, translation)
      if (SLOT.test(core)) this.index(core, translation)
    }
  }

  /** Returns the entry for a template or a label, with the punctuation around it. */
  lookUp(english: string): string | undefined {
    const [before, core, after] = peel(english)
    const found = this.exact.get(core) ?? this.exact.get(lowerFirst(core))
    return found === undefined ? undefined : before + found + punctuate(found, after)
  }

  say(text: string): string {
    if (this.cache.size > MAX_CACHED) this.cache.clear()
    const whole = /\. /.test(text) ? this.lookUp(text) : undefined
    if (whole !== undefined) return whole
    // The pieces alternate between sentences and the separators after them.
    const pieces = text.split(new RegExp(`(${BOUNDARY.source})`))
    let said = ''
    let from = 0
    while (from < pieces.length) {
      const { translation, end } = this.readLongestRun(pieces, from)
      said += translation + (pieces[end] ?? '')
      from = end + 1
    }
    return said
  }

  /** An entry may span several sentences. If not even the first one has a reading, it stays in English. */
  private readLongestRun(pieces: readonly string[], from: number): { translation: string; end: number } {
    const first = pieces[from]!
    for (let end = Math.min(pieces.length, from + 2 * MAX_SENTENCES - 1); end > from; end -= 2) {
      const isSeveral = end > from + 1 && isWholeClause(first)
      const reading = this.readWhole(pieces.slice(from, end).join(''), isSeveral)
      if (reading !== null) return { translation: reading.text, end }
    }
    return { translation: first, end: from + 1 }
  }

  private readWhole(text: string, isSeveral: boolean): Reading | null {
    this.attempts = 0
    const reading = text.length > MAX_LENGTH ? null : this.read(text, isSeveral ? 'sentences' : 'sentence')
    return reading?.score && !this.hasGivenUp ? reading : null
  }

  /** Counts an attempt, and returns whether the search may still make it. */
  private spendAttempt(): boolean {
    this.attempts++
    return !this.hasGivenUp
  }

  private get hasGivenUp(): boolean {
    return this.attempts > MAX_ATTEMPTS
  }

  private index(template: string, translation: string): void {
    const pieces = template.split(SLOT)
    const literals = pieces.filter((_, i) => i % 2 === 0)
    const [words, whole] = [wordsIn(literals.join(' ')), wordsIn(literals.join('_'))]
    const key = (whole.length > 0 ? whole : words)
      .reduce((a, b) => (b.length > a.length ? b : a), '')
      .toLowerCase()
    const slots = pieces.filter((_, i) => i % 2 === 1)
    const entry = { literals, slots, words: words.length, translation }
    this.byWord.set(key, [...(this.byWord.get(key) ?? []), entry])
  }

  /** Returns null if the text is neither data nor completely translatable. */
  private read(text: string, place: Place): Reading | null {
    const key = `${place} ${text}`
    const cached = this.cache.get(key)
    if (cached !== undefined) return cached
    // A template may end in a slot that matches everything but its other, empty slots. This ends that recursion.
    if (this.inProgress.has(key)) return null
    this.inProgress.add(key)
    const reading = this.bestReading(text, place)
    this.inProgress.delete(key)
    // An unfinished search may have missed the best reading, so its result is neither used nor cached.
    if (this.hasGivenUp) return null
    this.cache.set(key, reading)
    return reading
  }

  /** Of two readings with the same score, the earlier one wins. */
  private bestReading(text: string, place: Place): Reading | null {
    const [before, core, after] = peel(text)
    const isSingleWord = /^[\w-]*$/.test(core)
    let best: Reading | null = isData(core) ? asData(core) : null
    for (const reading of isSingleWord ? [] : this.readings(core, place))
      if (best === null || reading.score > best.score) best = reading
    if (best === null) return null
    const end = best.score === 0 ? after : punctuate(best.text, after)
    return { ...best, text: before + best.text + end }
  }

  /** Yields every way to read a text. An entry for the exact text rules out all others. */
  private *readings(text: string, place: Place): Iterable<Reading> {
    const exact = this.readExact(text)
    if (exact !== null) return yield exact
    if (place === 'sentences') return yield* this.matches(text, place, spansSentences)

    const divisions = [...this.divisions(text, place)]
    // Only a template with punctuation of its own can span two clauses that each have a translation.
    const hasClauses = divisions.some((division) => division.hasClauses)
    yield* this.matches(text, place, (entry) => !hasClauses || spansClauses(entry))
    yield* this.inParentheses(text)
    yield* this.afterSubject(text, place)
    yield* divisions
  }

  private readExact(text: string): Reading | null {
    const translation = this.lookUp(text)
    if (translation === undefined || SLOT.test(text)) return null
    if (translation === text) return asData(text)
    return { text: translation, score: scoreOfWords(Math.max(1, wordsIn(text).length)) }
  }

  /** Reads a text such as `(1 crash)`. */
  private *inParentheses(text: string): Iterable<Reading> {
    const [, inner] = /^\(([^()]*)\)$/.exec(text) ?? []
    const reading = inner === undefined ? null : this.read(inner, 'slot')
    if (reading !== null) yield { ...reading, text: `(${reading.text})` }
  }

  /** Yields a reading for each way in which an allowed template fits the whole text. */
  private *matches(text: string, place: Place, isAllowed: (entry: Entry) => boolean): Iterable<Reading> {
    for (const entry of this.candidatesFor(text, isAllowed)) {
      const [opening = ''] = entry.literals
      // A template that keeps its opening, such as that of a stack frame, needs the exact spelling.
      const keepsSpelling = entry.translation.startsWith(opening) || text.startsWith(opening)
      const spelling = keepsSpelling ? text : lowerFirst(text)
      if (!spelling.startsWith(opening)) continue
      for (const parts of this.fits(entry, spelling.slice(opening.length), 0))
        if (place === 'slot' || !isFragment(entry.literals) || parts.every(isKnown))
          yield fillEntry(entry, parts)
    }
  }

  /** Returns the templates whose literals occur in the text, apart from a first letter, longest opening first. */
  private candidatesFor(text: string, isAllowed: (entry: Entry) => boolean): Entry[] {
    return [...new Set(wordsIn(text.toLowerCase()))]
      .flatMap((word) => this.byWord.get(word) ?? [])
      .filter((entry) => entry.literals.every((one) => text.includes(one.slice(1))) && isAllowed(entry))
      .sort((a, b) => b.literals[0]!.length - a.literals[0]!.length || b.words - a.words)
  }

  /** Programs often put a node's name before a finished predicate, which is then an entry of its own. */
  private *afterSubject(text: string, place: Place): Iterable<Reading> {
    const [, subject, predicate = ''] = /^(\w+ )(.*)/.exec(text) ?? []
    if (subject === undefined || !isData(`${subject}_`)) return
    const words = wordsIn(predicate).length
    const said = words > 1 ? this.lookUp(predicate) : undefined
    if (said !== undefined) return yield { text: subject + said, score: scoreOfWords(words) }
    // Only a template of two clauses says enough to take the word before it for a name.
    const isPredicate = ({ literals }: Entry): boolean =>
      literals[0] !== '' && /, \w/.test(literals.join('_'))
    for (const reading of this.matches(predicate, place, isPredicate))
      yield { ...reading, text: subject + reading.text }
  }

  /** Yields a reading for each joint at which the text divides into two sides that can both be read. */
  private *divisions(text: string, place: Place): Iterable<Reading> {
    for (const { 0: joint, index } of text.matchAll(place === 'slot' ? SLOT_JOINT : JOINT)) {
      const before = text.slice(0, index)
      if (!this.spendAttempt() || !isWholeClause(before)) continue
      const left = this.read(before, place)
      const right = this.read(text.slice(index + joint.length), place)
      if (left === null || right === null) continue
      // A list in which an item of several words has no entry is a dump of state, such as `term 1, command x`.
      if (joint === ', ' && [left, right].some(isUntranslatedPhrase)) continue
      const between = punctuate(left.text + right.text, joint)
      yield {
        text: left.text + between + right.text,
        score: left.score + right.score,
        hasClauses: /^[,;]/.test(joint) && left.score > 0 && right.score > 0,
      }
    }
  }

  /** Yields the readings of the slots from `slot` on, for each way in which they fit the rest of the text. */
  private *fits(entry: Entry, rest: string, slot: number): Iterable<readonly Reading[]> {
    const literal = entry.literals[slot + 1]!
    const isLast = slot === entry.slots.length - 1
    for (let at = isLast ? rest.length - literal.length : 0; at <= rest.length; at++) {
      at = rest.indexOf(literal, at)
      if (at < 0 || !this.spendAttempt()) return
      const part = this.readSlot(entry, slot, rest.slice(0, at))
      if (isLast) return part === null ? undefined : yield [part]
      if (part !== null)
        for (const others of this.fits(entry, rest.slice(at + literal.length), slot + 1))
          yield [part, ...others]
    }
  }

  /** Returns null if the value doesn't belong in the slot, so that the template doesn't fit in this way. */
  private readSlot(entry: Entry, slot: number, value: string): Reading | null {
    if (entry.slots[slot] === 'n') return readNumber(value)
    if (!mayFillSlot(entry, slot, value)) return null
    const reading = this.read(value, placeInside(entry))
    return reading === null ? null : acceptInSlot(entry, slot, value, reading)
  }
}

function spansSentences({ literals }: Entry): boolean {
  return literals.some((literal) => BOUNDARY.test(literal))
}

function spansClauses({ literals }: Entry): boolean {
  return literals.some((literal) => /[,;:(—]/.test(literal))
}

function isUntranslatedPhrase({ text, score }: Reading): boolean {
  return score === 0 && /[a-z]{2} /i.test(text)
}

/** A fragment, as the outermost template, says too little to take a word beside it for data. */
function isKnown({ text, score }: Reading): boolean {
  return score > 0 || wordsIn(text).every((word) => word === 'ms')
}
