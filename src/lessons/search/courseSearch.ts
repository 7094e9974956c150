/** Ranks the entries of a course for a query. The terminal and the website both run this code. */
import MiniSearch, { type SearchOptions } from 'minisearch'
import { t } from '../../core/base/text/language.ts'
import { keyOf } from '../format/language/termLabel.ts'
import { chineseTerms, hasSynonym } from './chineseQuestion.ts'
import { findComparison } from './comparisons.ts'
import { englishTerms, synonymsOf } from './englishQuestion.ts'
import type { Entry } from './entries.ts'
import { namedProtocols } from './namedProtocols.ts'
import { type Clause, parseQuery, Vocabulary } from './parseQuery.ts'
import { QuestionScorer, type QuestionTerm } from './questionScores.ts'
import { MINISEARCH_OPTIONS, type SearchIndex, termToken } from './searchIndex.ts'
import { type Snippet, snippetOf } from './snippet.ts'
import { meantNames, TermNames, WEIGHTS } from './termNames.ts'
import { concatenateWords, indexTerms, isChinese, isStopWord, stemOf, type Word, wordsOf } from './words.ts'

export interface SearchResult {
  readonly entry: Entry
  /** Quotes about `length` characters. It is computed on demand, because most results are never shown. */
  snippet(length: number): Snippet
}

export interface SearchOutcome {
  readonly results: readonly SearchResult[]
  /** The query with its typos corrected and its words completed, or null if it is unchanged. */
  readonly corrected: string | null
  /** The words of the query that occur nowhere in the course. */
  readonly unmatched: readonly string[]
  /** Terms to try instead. Empty if there are results. */
  readonly suggestions: readonly string[]
}

/** What one clause contributes to the ranking. */
interface Evidence {
  /** The score of each matching entry, by position. A perfect match of the text scores about 1. */
  readonly hits: Map<number, number>
  /** The bonus for every matching entry of a lesson, by lesson id. */
  readonly lessons: Map<string, number>
}

interface Ranking {
  /** The positions of the matching entries, best first. */
  readonly ranked: readonly number[]
  /** The clauses that match nothing. */
  readonly missed: readonly Clause[]
}

interface Scored {
  /** The entry's position. */
  readonly at: number
  readonly score: number
}

const ABBREVIATION = /^[A-Z\d]{2,}$/
const MAX_RESULTS = 40
const MAX_QUERY_LENGTH = 200
/** The bonuses for a lesson that is named after a term, introduces it or covers it. They outweigh the text. */
const TEACHES = { title: 5, first: 3.5, other: 1.5 }
const KIND_WEIGHTS = { lesson: 1, exercise: 0.4, incident: 0.4, glossary: 0.4 }
/** Each further result from the same lesson is worth this fraction of the previous one. */
const REPEAT_DECAY = 0.4
/** A question is about one thing, so its answers may well come from one lesson. */
const QUESTION_DECAY = 0.96
/** A question may name a protocol only in passing, so the name counts less than among keywords. */
const NAMED = { keywords: { weight: 2, reach: Infinity }, question: { weight: 1.1, reach: 1.45 } }
/** The position of the definition of a term that was asked for: after the best lessons, on the first screen. */
const DEFINITION_AT = 3

export class CourseSearch {
  readonly #entries: readonly Entry[]
  readonly #postings: MiniSearch
  readonly #questions: QuestionScorer
  readonly #names: TermNames
  readonly #vocabulary: Vocabulary
  /** Whether most of the course is in Chinese. Otherwise, a Chinese query can match only the glossary's names. */
  readonly #isChinese: boolean
  /** The position of each lesson's opening entry, by lesson id. */
  readonly #openings = new Map<string, number>()
  /** The ids of the lessons that are named after a term, by the term's index. */
  readonly #titled = new Map<number, string[]>()

  constructor({ entries, terms, vocabulary, postings }: SearchIndex) {
    this.#entries = entries
    this.#postings = MiniSearch.loadJS(postings, MINISEARCH_OPTIONS)
    this.#questions = new QuestionScorer(postings, entries)
    this.#names = new TermNames(terms)
    this.#vocabulary = new Vocabulary(vocabulary)
    this.#isChinese = entries.filter(({ section }) => isChinese(section)).length > entries.length / 4
    for (const [at, { kind, id, section, source }] of entries.entries()) {
      if (kind !== 'lesson' || section !== '') continue
      this.#openings.set(id, at)
      const title = source.replace(/^\d+ /, '')
      for (const words of [title, id, ...title.split(/, | and |[、与和]/)].map(wordsOf)) {
        const whole = this.#names.at(words, 0).find(({ to }) => to === words.length)
        for (const { term, weight } of whole?.names ?? [])
          if (weight > WEIGHTS.related) this.#titled.set(term, [...(this.#titled.get(term) ?? []), id])
      }
    }
  }

  /** Returns a few queries that work in this course: the terms that the most lessons cover. */
  examples(): string[] {
    const terms = this.#names.terms.filter(({ everyday }) => everyday !== true)
    const common = terms.toSorted((a, b) => b.lessons.length - a.lessons.length).map(({ term }) => term)
    const titles = [...this.#openings.values()].map((at) => this.#entries[at]!.source.replace(/^\d+ /, ''))
    return [...common, ...titles].slice(0, 3)
  }

  search(typed: string): SearchOutcome {
    const text = typed.slice(0, MAX_QUERY_LENGTH).trim()
    const query = parseQuery(text, this.#names, this.#vocabulary)
    const { corrected } = query
    const isQuestion = this.#isChinese && isChinese(text) && !isOneWord(query.clauses)
    const clauses = isQuestion ? query.clauses.map(withoutPartialNames) : query.clauses
    const { ranked, missed } = isQuestion
      ? this.#answer(corrected ?? text, clauses)
      : this.#match(text, clauses)
    const named = [...this.#findLesson(text), ...this.#findIncidents(corrected ?? text)]
    const definitions = this.#definitions(clauses)
    const comparison = findComparison(text, clauses, this.#entries, this.#names)
    const others = [...new Set([...named, ...this.#findQuestion(text), ...comparison, ...ranked])].filter(
      (at) => !definitions.includes(at),
    )
    const results = others
      .toSpliced(DEFINITION_AT, 0, ...definitions)
      .slice(0, MAX_RESULTS)
      .map((at): SearchResult => {
        const entry = this.#entries[at]!
        return { entry, snippet: (length) => snippetOf(entry, clauses, this.#names, length) }
      })
    const unmatched = (named.length === 0 ? missed : []).map(({ words }) =>
      text.slice(words[0]!.from, words.at(-1)!.to),
    )
    if (results.length > 0) return { results, corrected, unmatched, suggestions: [] }
    const nearest = this.#names.nearest(concatenateWords(wordsOf(text)).slice(0, 40), 3)
    return { results, corrected, unmatched, suggestions: nearest.length > 0 ? nearest : this.examples() }
  }

  /** Ranks by keywords, which an entry should all match, or by a sentence, of which it may match only some words. */
  #match(text: string, clauses: readonly Clause[]): Ranking {
    const evidence = clauses.map((clause) => this.#evidenceFor(clause, clauses.length))
    const found = evidence.filter(({ hits }) => hits.size > 0)
    const missed = clauses.filter((_, i) => evidence[i]!.hits.size === 0)
    const scored = this.#favorNamed(this.#score(found, text), clauses, NAMED.keywords)
    const ranked = this.#rankResults(scored, REPEAT_DECAY)
    // A task answers no question, but stays on the first screen if it is the best match of the keywords.
    const task = ranked.slice(0, 1).filter((at) => this.#entries[at]!.kind !== 'lesson')
    const isSentence = clauses.length > 1 && wordsOf(text).some((word) => isStopWord(word.text))
    if (isSentence && !this.#isChinese)
      return {
        ranked: this.#rankAnswers(englishTerms(clauses), clauses).toSpliced(2, 0, ...task),
        missed: missed.filter(({ words }) => words.every(({ stem }) => synonymsOf(stem).length === 0)),
      }
    const isAboutOneTerm = clauses.length === 1 && wordsOf(text).length > clauses[0]!.words.length + 1
    if (!isAboutOneTerm) return { ranked, missed }
    // "How does Raft work?" needs more of the lesson that teaches the term, before any other lesson.
    const terms = this.#isChinese ? chineseTerms(text, this.#names) : englishTerms(clauses)
    const lesson = this.#entries[ranked[0] ?? -1]?.lesson
    const own = this.#rankAnswers(terms, clauses).filter((at) => this.#entries[at]!.lesson === lesson)
    return { ranked: [...ranked.slice(0, 1), ...own.slice(0, DEFINITION_AT), ...ranked], missed }
  }

  #rankAnswers(terms: readonly QuestionTerm[], clauses: readonly Clause[]): number[] {
    const scored = [...this.#questions.scores(terms)].map(([at, score]) => ({
      at,
      score: score * KIND_WEIGHTS[this.#entries[at]!.kind],
    }))
    return this.#rankResults(this.#favorNamed(scored, clauses, NAMED.question), QUESTION_DECAY)
  }

  /**
   * Raises the entries about a protocol that the query names by `weight`. The best of them comes first, unless the
   * top score is more than `reach` times its own.
   */
  #favorNamed(
    scored: Scored[],
    clauses: readonly Clause[],
    { weight, reach }: typeof NAMED.question,
  ): Scored[] {
    const tests = clauses.length > 1 ? namedProtocols(clauses, this.#entries, this.#names, this.#titled) : []
    const named = new Set(scored.filter(({ at }) => tests.some((test) => test(this.#entries[at]!))))
    const [best] = [...named].sort((a, b) => b.score - a.score)
    const top = Math.max(...scored.map(({ score }) => score))
    return scored.map((one) => {
      const score = one === best && one.score * reach >= top ? top : one.score
      return named.has(one) ? { ...one, score: score * weight } : one
    })
  }

  /** Ranks for a Chinese question. Its words aren't delimited, so only a Latin one can be reported as missed. */
  #answer(text: string, clauses: readonly Clause[]): Ranking {
    const isUnknown = ({ text }: Word): boolean =>
      !isChinese(text) && !this.#vocabulary.has(text) && !hasSynonym(text)
    return {
      ranked: this.#rankAnswers(chineseTerms(text, this.#names), clauses),
      missed: clauses.filter(({ words, names }) => names.length === 0 && words.every(isUnknown)),
    }
  }

  /** Returns the opening of the lesson whose number, title or abbreviated title is the query. */
  #findLesson(text: string): number[] {
    const key = keyOf(text)
    const abbreviated = [...this.#titled].flatMap(([index, lessons]) => {
      const { term, aliases = [] } = this.#names.terms[index]!
      return [term, ...aliases].some((name) => ABBREVIATION.test(name) && keyOf(name) === key) ? lessons : []
    })
    return [...this.#openings.values()].filter((at) => {
      const { id, source } = this.#entries[at]!
      if (abbreviated.includes(id)) return true
      if (/^\d+$/.test(text)) return Number.parseInt(source, 10) === Number(text)
      return [source, source.replace(/^\d+ /, '')].some((title) => keyOf(title) === key)
    })
  }

  /** Returns every incident if the query is the label that they have among the results, in English or translated. */
  #findIncidents(text: string): number[] {
    const isAskedFor = (label: string): boolean => stemOf(keyOf(label)) === stemOf(keyOf(text))
    return this.#entries.flatMap((entry, at) =>
      entry.kind === 'incident' && [entry.source, t('Incident')].some(isAskedFor) ? at : [],
    )
  }

  /** Returns the interview questions that begin with the query, whose stop words may be all that tells them apart. */
  #findQuestion(text: string): number[] {
    const words = wordsOf(text)
    if (words.length < 3 || !isStopWord(words[0]!.text)) return []
    const start = text.toLowerCase().replace(/\?$/, '')
    return this.#entries.flatMap(({ section }, at) =>
      section.toLowerCase().split(/[,?]/, 1)[0] === start ? at : [],
    )
  }

  /** Returns the glossary entry that best matches each of the first two terms in the query. */
  #definitions(clauses: readonly Clause[]): number[] {
    const found = clauses.flatMap(({ names }) => {
      const best = names.toSorted((a, b) => b.weight - a.weight)[0]
      if (best === undefined) return []
      const { term, everyday } = this.#names.terms[best.term]!
      // In a longer query, an everyday word probably has its everyday meaning.
      if (everyday === true && clauses.length > 1) return []
      return this.#entries.findIndex(({ kind, id }) => kind === 'glossary' && id === term)
    })
    return [...new Set(found)].filter((at) => at >= 0).slice(0, 2)
  }

  /** Looks up index terms, and scales the scores so that the best section of a lesson has 1. */
  #lookUp(terms: readonly string[], options: SearchOptions = {}): Map<number, number> {
    const found = terms.length === 0 ? [] : this.#postings.search(terms.join(' '), options)
    const best = found.find(({ id }) => this.#entries[id as number]!.kind === 'lesson') ?? found[0]
    return new Map(found.map(({ id, score }) => [id as number, Math.min(1, score / best!.score)]))
  }

  #evidenceFor({ words, names }: Clause, clauseCount: number): Evidence {
    const terms = indexTerms(words)
    const isTerm = names.some(({ weight }) => weight > WEIGHTS.related)
    const hits = new Map<number, number>()
    const lessons = new Map<string, number>()
    // The stem of an unknown word may begin an unrelated one, as that of "Tars" begins "target".
    const isKnown = this.#vocabulary.has(words.at(-1)!.text)
    const literal = this.#lookUp(terms, {
      prefix: (term, i) =>
        !isTerm && i === terms.length - 1 && ((isKnown && term.length >= 3) || isChinese(term)),
      combineWith: isChinese(words[0]!.text) && names.length === 0 ? 'OR' : 'AND',
    })
    if (words.length > 1)
      for (const [at, score] of this.#lookUp([stemOf(concatenateWords(words))])) raise(literal, at, score)
    // The words of a term often occur apart from each other, which says little.
    const literalWeight = !isTerm ? 1 : terms.length === words.length && words.length === 1 ? 0.5 : 0.25
    const meant = meantNames({ names })
    for (const { term, weight } of meant)
      for (const [at, score] of this.#lookUp([termToken(term)])) raise(hits, at, score * weight ** 2)
    for (const [at, score] of literal) hits.set(at, (hits.get(at) ?? 0) + score * literalWeight)

    // A lesson that mentions a word often is more likely to be about it.
    for (const [at, score] of hits) {
      const { kind, id } = this.#entries[at]!
      if (kind === 'lesson') lessons.set(id, Math.min(0.5, (lessons.get(id) ?? 0) + score / 8))
    }
    for (const [id, bonus] of this.#teachers({ words, names })) {
      if (!lessons.has(id)) hits.set(this.#closestSection(id, meant[0]!.term), 0.1)
      // With several clauses, matching all of them matters more than teaching one.
      lessons.set(id, (lessons.get(id) ?? 0) + bonus / clauseCount)
    }
    return { hits, lessons }
  }

  /** Returns the bonus of each lesson that teaches a term of the clause. */
  #teachers({ names }: Clause): Map<string, number> {
    const bonuses = new Map<string, number>()
    for (const { term, weight } of names) {
      for (const id of this.#titled.get(term) ?? []) raise(bonuses, id, TEACHES.title * weight)
      for (const [i, id] of this.#names.terms[term]!.lessons.entries())
        if (this.#openings.has(id)) raise(bonuses, id, (i === 0 ? TEACHES.first : TEACHES.other) * weight)
    }
    return bonuses
  }

  /** Returns the section most like a term's definition, in a lesson that teaches the term without naming it. */
  #closestSection(lesson: string, term: number): number {
    const { term: name, says } = this.#names.terms[term]!
    const isOwn = ({ kind, id }: Entry): boolean => kind === 'lesson' && id === lesson
    const [best] = this.#postings.search(indexTerms(wordsOf(`${name} ${name} ${says}`)).join(' '), {
      combineWith: 'OR',
      boostDocument: (at: number) => (isOwn(this.#entries[at]!) ? 1 : 0),
    })
    return (best?.id as number | undefined) ?? this.#openings.get(lesson)!
  }

  #score(evidence: readonly Evidence[], text: string): Scored[] {
    const rarities = evidence.map(({ hits }) => Math.log(1 + this.#entries.length / (hits.size + 5)))
    const total = rarities.reduce((sum, rarity) => sum + rarity, 0)
    const phrase = evidence.length > 1 ? text.toLowerCase() : null
    return [...new Set(evidence.flatMap(({ hits }) => [...hits.keys()]))].map((at) => {
      const { kind, lesson, section, paragraphs } = this.#entries[at]!
      let [score, covered] = [0, 0]
      for (const [i, { hits, lessons }] of evidence.entries()) {
        const bonus = lessons.get(lesson ?? '') ?? 0
        score += rarities[i]! * ((hits.get(at) ?? 0) + bonus)
        covered += rarities[i]! * (hits.has(at) ? 1 : Math.min(0.7, bonus))
      }
      if (kind === 'glossary' && covered < total) score = 0
      const isQuoted =
        phrase !== null &&
        covered === total &&
        [section, ...paragraphs].some((one) => one.toLowerCase().includes(phrase))
      return { at, score: score * (covered / total) ** 2 * KIND_WEIGHTS[kind] * (isQuoted ? 2 : 1) }
    })
  }

  /** Returns the positions, best first. Each further result from a lesson is worth `decay` of the previous one. */
  #rankResults(scored: Scored[], decay: number): number[] {
    const byScore = (a: Scored, b: Scored): number => b.score - a.score || a.at - b.at
    const seen = new Map<string | null, number>()
    return scored
      .sort(byScore)
      .filter(({ score }) => score > scored[0]!.score / 50)
      .map((one) => {
        const { lesson } = this.#entries[one.at]!
        const before = seen.get(lesson) ?? 0
        seen.set(lesson, before + 1)
        return { ...one, score: one.score * decay ** before }
      })
      .sort(byScore)
      .map(({ at }) => at)
  }
}

/** Returns whether a query asks for just one term or short word, which may still be incomplete. */
function isOneWord([first, ...rest]: readonly Clause[]): boolean {
  if (first === undefined) return true
  const isName = first.names.some(({ key }) => key.includes(concatenateWords(first.words)))
  return rest.length === 0 && (isName || first.words.length <= 2)
}

/** In a sentence, a word that is only a part of a name doesn't mean the term. */
function withoutPartialNames({ words, names }: Clause): Clause {
  return { words, names: names.filter(({ weight }) => weight > WEIGHTS.partial) }
}

function raise<Key>(scores: Map<Key, number>, key: Key, score: number): void {
  scores.set(key, Math.max(scores.get(key) ?? 0, score))
}
