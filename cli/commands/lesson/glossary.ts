/** `glossary`: prints the terms of the course, or one of them. */

import { glossaryOf, type Term } from '../../../src/lesson/glossary.ts'
import { nearest } from '../../../src/scenario/words.ts'
import { programName } from '../../../src/workspace/programName.ts'
import { readLessons } from '../../course/readLessons.ts'
import { UsageProblem } from '../../errors.ts'
import { glossaryLines, termsWith } from '../../lines/map/glossary.ts'
import { type CliCommand, EXIT, print, printJson } from '../command.ts'

export const glossary: CliCommand = {
  usage: 'glossary [term]',
  says: 'explain the terms of the course; with a word, only the terms that contain it',
  summary: 'explain the terms of the course',
  options: [['--json', 'one JSON object']],
  run(io, [word], options) {
    const { lessons } = readLessons()
    const terms = word === undefined ? glossaryOf(lessons) : termsCalled(glossaryOf(lessons), word)
    if (options['json'] === true) printJson(io, { terms })
    else print(io, glossaryLines(terms, lessons, io.columns).slice(0, -1))
    return EXIT.good
  },
}

/** The term with exactly this name; otherwise all terms that contain it, in English or Chinese. */
function termsCalled(terms: readonly Term[], word: string): readonly Term[] {
  const wanted = word.toLowerCase()
  const exact = terms.filter(({ term, chinese }) => term.toLowerCase() === wanted || chinese === word)
  if (exact.length > 0) return exact
  const partly = termsWith(terms, word)
  if (partly.length > 0) return partly
  const near = nearest(
    wanted,
    terms.map(({ term }) => term),
  )
  throw new UsageProblem(
    `the glossary has no "${word}"`,
    near === null ? `${programName()} glossary lists all of it` : `did you mean ${near}?`,
  )
}
