/** Tests lesson parsing and the error messages that authors see. */
import { describe, expect, test } from 'vitest'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { LessonProblem, parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { rewrite } from '../../../src/lessons/run/rewrite.ts'

const front = '---\ntitle: A title\nunit: A unit\nminutes: 5\n---\n'
const scenario =
  '```scenario id=broken\ncluster two-phase-commit rule.inDoubt=abort\nrequest client tm begin\nexplore AC1\n```\n'
const fixed = '```scenario id=fixed\ncluster two-phase-commit\nrequest client tm begin\nexplore AC1\n```\n'
const lesson = (body: string) => parseLesson('42-a-lesson.md', front + body)
const notebook = (body: string) => new LessonRun(lesson(body), { protocols, alternatives, commands })

test('ignores trailing spaces after the dashes, a byte order mark and the style of line endings', () => {
  const body = `${front}\nHello.\n\n${fixed}`
  const plain = parseLesson('42-a-lesson.md', body)
  for (const text of [
    body.replaceAll('---\n', '--- \t\n'),
    `\ufeff${body}`,
    body.replaceAll('\n', '\r\n'),
    body.replaceAll('\n', '\r'),
  ])
    expect(parseLesson('42-a-lesson.md', text)).toEqual(plain)
})

describe('an invalid lesson is reported with its file and line', () => {
  test.each<[string, string, string, string]>([
    ['an invalid file name', 'lesson.md', front, 'lesson.md:1: a lesson is called NN-slug.md'],
    ['no front matter', '42-a.md', '# Hello', '42-a.md:1: a lesson begins with its front matter'],
    [
      'front matter that is not YAML',
      '42-a.md',
      '---\ntitle: [\n---\n',
      '42-a.md:2: the front matter is not valid YAML',
    ],
    [
      'dashes converted by a word processor',
      '42-a.md',
      front.replaceAll('---', '—-'),
      'two lines of three dashes; — (U+2014) only looks like -',
    ],
    [
      'a full-width colon',
      '42-a.md',
      '---\ntitle： A title\n---\n',
      '42-a.md:2: the front matter has no fields, such as title: A title; ： (U+FF1A) only looks like :',
    ],
    [
      'quotes that are nested too deeply',
      '42-a.md',
      `${front}\n${'> '.repeat(60)}x\n`,
      '42-a.md:7: quotes and lists are nested more than 50 deep',
    ],
    [
      'lists that are nested too deeply',
      '42-a.md',
      `${front}\n${Array.from({ length: 60 }, (_, i) => `${'  '.repeat(i)}- x`).join('\n')}\n`,
      'quotes and lists are nested more than 50 deep',
    ],
    [
      'a long line',
      '42-a.md',
      `${front}\n${'*a_'.repeat(40_000)}\n`,
      '42-a.md:7: this line has 120,000 characters',
    ],
    ['a long file', '42-a.md', front + 'Hello.\n\n'.repeat(100_000), '42-a.md:1: the file has 800,0'],
    [
      'exponentially expanding YAML aliases',
      '42-a.md',
      `---\na: &a [x,x,x,x,x,x,x,x,x]\n${['ab', 'bc', 'cd', 'de'].map(([of, to]) => `${to}: &${to} [${`*${of},`.repeat(9)}]\n`).join('')}---\n`,
      '42-a.md:6: the front matter is not valid YAML: *d repeats too much',
    ],
    [
      'an unknown front matter field',
      '42-a.md',
      '---\ntitle: A title\nunit: A unit\nminuts: 5\n---\n',
      '42-a.md:4: the front matter has "minuts", which is not a field; did you mean "minutes"?',
    ],
    [
      'a scalar instead of a list',
      '42-a.md',
      '---\ntitle: A title\nunit: A unit\nminutes: 5\nneeds: order\n---\n',
      '42-a.md:5: "needs" is a list, such as: needs: [first, second]',
    ],
    [
      'an unterminated YAML list',
      '42-a.md',
      '---\ntitle: A title\nunit: A unit\nneeds: [order\nminutes: 5\n---\n',
      '42-a.md:5: the front matter is not valid YAML',
    ],
    [
      'a claim with a misspelled cell name',
      '42-a.md',
      `${front + scenario}\`\`\`claim id=X verdict=false literal=brokn:AC1 fixed=broken:AC1\nx\n\`\`\`\n`,
      'claim X names the cell "brokn", but no cell that runs has this name; did you mean "broken"?',
    ],
    ['empty front matter', '42-a.md', '---\n---\n', 'the front matter needs "title", a text'],
    ['no title', '42-a.md', '---\nunit: x\nminutes: 5\n---\n', 'the front matter needs "title", a text'],
    [
      'non-numeric minutes',
      '42-a.md',
      '---\ntitle: x\nunit: x\nminutes: long\n---\n',
      '"minutes" is not a number; if you leave it out, it is computed',
    ],
    [
      'sources that are not a list',
      '42-a.md',
      '---\ntitle: x\nunit: x\nminutes: 5\nsources: Gray\n---\n',
      '"sources" is a list',
    ],
    [
      'duplicate cell ids',
      '42-a.md',
      front + scenario + scenario,
      '42-a.md:11: two cells are called "broken"',
    ],
    [
      'a prediction with one answer',
      '42-a.md',
      `${front}\`\`\`predict\nWhat?\n- [x] this :: so\n\`\`\`\n`,
      'a prediction needs at least two answers',
    ],
    [
      'a prediction without a right answer',
      '42-a.md',
      `${front}\`\`\`predict\nWhat?\n- [ ] this :: so\n- [ ] that :: so\n\`\`\`\n`,
      'a prediction needs a right answer',
    ],
    [
      'an answer without a reason',
      '42-a.md',
      `${front}\`\`\`predict\nWhat?\n- [x] this :: so\n- [ ] that\n\`\`\`\n`,
      'the answer "that" needs a reason',
    ],
    [
      'a claim without an id',
      '42-a.md',
      `${front}\`\`\`claim verdict=false\nx\n\`\`\`\n`,
      'a claim needs an id',
    ],
    [
      'a claim with an unknown verdict',
      '42-a.md',
      `${front}\`\`\`claim id=X verdict=maybe\nx\n\`\`\`\n`,
      'a claim needs verdict= and one of true, cond, imprecise, false, opinion',
    ],
    [
      'a claim with an incomplete proof',
      '42-a.md',
      `${front + scenario}\`\`\`claim id=X verdict=false literal=broken:AC1\nx\n\`\`\`\n`,
      'a claim that is false needs literal and fixed: "fixed=CELL:PROPERTY" is missing',
    ],
    [
      'a claim that refers to a missing cell',
      '42-a.md',
      `${front + scenario}\`\`\`claim id=X verdict=false literal=broken:AC1 fixed=nowhere:AC1\nx\n\`\`\`\n`,
      'claim X names the cell "nowhere", but no cell that runs has this name',
    ],
    [
      'a flaw for a missing cell',
      '42-a.md',
      `${front + scenario + fixed}\`\`\`claim id=X verdict=false literal=broken:AC1 fixed=fixed:AC1 flaw=fixd:rule.inDoubt=abort\nx\n\`\`\`\n`,
      '42-a.md:16: claim X names the cell "fixd", but no cell that runs has this name; did you mean "fixed"?',
    ],
    [
      'a flaw for a cell that is already violated',
      '42-a.md',
      `${front + scenario + fixed}\`\`\`claim id=X verdict=false literal=broken:AC1 fixed=fixed:AC1 flaw=broken:votes=any\nx\n\`\`\`\n`,
      'claim X has a flaw for the cell "broken", which does not have to hold; name fixed instead',
    ],
    [
      'an empty flaw',
      '42-a.md',
      `${front + scenario + fixed}\`\`\`claim id=X verdict=false literal=broken:AC1 fixed=fixed:AC1 flaw=fixed\nx\n\`\`\`\n`,
      'a flaw is written flaw=CELL:WORD, such as flaw=fixed:rule.forceVote=never, or flaw=none; found "fixed"',
    ],
    [
      'flaw=none without a reason',
      '42-a.md',
      `${front + scenario + fixed}\`\`\`claim id=X verdict=false literal=broken:AC1 fixed=fixed:AC1 flaw=none\nx\n\`\`\`\n`,
      '42-a.md:16: flaw=none needs a reason: add a line to the claim that begins with "No flaw: "',
    ],
    [
      'a challenge without a goal',
      '42-a.md',
      `${front}\`\`\`challenge id=c\nx\n\`\`\`\n`,
      'a challenge needs property=NAME and steps=N',
    ],
    [
      'a challenge without a solution',
      '42-a.md',
      `${front}\`\`\`challenge id=c property=AC1 steps=3\nx\n----\ncluster two-phase-commit\n\`\`\`\n`,
      'a challenge needs a solution after it',
    ],
    [
      'a cell option that is not name=value',
      '42-a.md',
      `${front}\`\`\`scenario fast\ncluster two-phase-commit\n\`\`\`\n`,
      'expected name=value after the kind of the cell, found "fast"',
    ],
  ])('%s', (_name, file, source, message) => {
    expect(() => parseLesson(file, source)).toThrow(LessonProblem)
    expect(() => parseLesson(file, source)).toThrow(message)
  })
})

describe('a claim', () => {
  const claim = (proof: string) => `\`\`\`claim id=X verdict=false ${proof}\nIt is so.\n\`\`\`\n`
  const proofOf = (text: string) => {
    const book = notebook(scenario + fixed + claim(text))
    book.run('X')
    return book.cells.find(({ cell }) => cell.id === 'X')!.unproven
  }

  test('is proven by verdict, property and step count', () => {
    expect(proofOf('literal=broken:AC1:6 fixed=fixed:AC1')).toEqual([])
  })

  test.each([
    [
      'the wrong number of steps',
      'literal=broken:AC1:4 fixed=fixed:AC1',
      'literal: in the cell broken, expected "AC1 violated in 4 steps" but got "violated in 6 steps"',
    ],
    [
      'a property that the cell does not check',
      'literal=broken:AC2 fixed=fixed:AC1',
      'literal: the cell broken gave no verdict on AC2',
    ],
    [
      'a run that holds when it should be violated',
      'literal=fixed:AC1 fixed=fixed:AC1',
      'literal: in the cell fixed, expected "AC1 violated" but got "held"',
    ],
    [
      'a run that is violated when it should hold',
      'literal=broken:AC1 fixed=broken:AC1',
      'fixed: in the cell broken, expected "AC1 held" but got "violated in 6 steps"',
    ],
  ])('is not proven by %s', { tags: 'full' }, (_name, proof, message) => {
    expect(proofOf(proof)).toEqual([message])
  })

  test('is not proven while its cells have not run', () => {
    const book = notebook(scenario + fixed + claim('literal=broken:AC1 fixed=fixed:AC1'))
    expect(book.cells.find(({ cell }) => cell.id === 'X')?.status).toBe('idle')
  })

  test('is not proven by a search that gave up', () => {
    const book = notebook(
      `${scenario}${fixed.replace('explore AC1', 'explore AC1 depth=2')}${claim('literal=broken:AC1 fixed=fixed:AC1')}`,
    )
    expect(book.run('X').unproven).toEqual([
      'fixed: in the cell fixed, expected "AC1 held" but got "gave up"',
    ])
  })
})

describe('the flaw of a claim', () => {
  const claimWith = (flaw: string, text = 'It is so.') => {
    const source = `\`\`\`claim id=X verdict=false literal=broken:AC1 fixed=fixed:AC1 ${flaw}\n${text}\n\`\`\`\n`
    const cell = cellsOf(lesson(scenario + fixed + source)).find(({ id }) => id === 'X')
    if (cell?.kind !== 'claim') throw new Error('no claim')
    return { statement: cell.statement, flaws: cell.flaws, noFlaw: cell.noFlaw }
  }

  test('is empty if the claim names none', () => {
    expect(claimWith('')).toEqual({ statement: 'It is so.', flaws: [], noFlaw: null })
  })

  test('can have several words per cell, and values with commas', () => {
    const { flaws } = claimWith('flaw=fixed:rule.inDoubt=abort+amounts=1,1,0,fixed:protocol=dual-write')
    expect(flaws).toEqual([
      { cell: 'fixed', words: ['rule.inDoubt=abort', 'amounts=1,1,0'] },
      { cell: 'fixed', words: ['protocol=dual-write'] },
    ])
  })

  test('can be none, with a reason that is removed from the statement', () => {
    expect(claimWith('flaw=none', 'It is so.\nNo flaw: it is about\nnumbers only.')).toEqual({
      statement: 'It is so.',
      flaws: [],
      noFlaw: 'it is about numbers only.',
    })
  })

  test('can be named for some cells and none for the rest', () => {
    const { flaws, noFlaw } = claimWith('flaw=fixed:votes=any,none', 'It is so.\n\nNo flaw: for a reason.')
    expect({ flaws, noFlaw }).toEqual({
      flaws: [{ cell: 'fixed', words: ['votes=any'] }],
      noFlaw: 'for a reason.',
    })
  })
})

describe('a notebook', () => {
  const three =
    '```scenario id=one\ncluster two-phase-commit\nrequest client tm begin\n```\n\ntext\n\n```scenario id=two\ndeliver all\n```\n\n```scenario id=three\nshow costs\n```\n'

  test('runs all cells since the nearest cluster command', () => {
    const book = notebook(three)
    expect(book.run('three').output).toMatchObject({ kind: 'table' })
    expect(book.cells.map(({ status }) => status)).toEqual(['done', 'done', 'done'])
  })

  test('reports which earlier cell failed', () => {
    const book = notebook(three.replace('deliver all', 'deliver nothing'))
    expect(book.run('three').problem).toBe('it continues the cell "two", which failed')
    expect(book.cells[1]?.problem).toContain('no nothing is in flight')
  })

  test('reports whether the output matches the expected output', () => {
    const book = notebook(
      `${three}\`\`\`scenario id=four\nshow wire\n----\nnothing is in flight\n\`\`\`\n\n\`\`\`scenario id=five\nshow wire\n---- 2.0\nsomething\n\`\`\`\n`,
    )
    expect([book.run('four').matches, book.run('five').matches, book.run('three').matches]).toEqual([
      true,
      false,
      null,
    ])
  })

  test('rewriting preserves a cell swallowed by an unclosed fence', () => {
    const source = `${front}\`\`\`scenario id=one\ncluster two-phase-commit\n----\n\n\`\`\`scenario id=two\nshow wire\n\`\`\`\n`
    const book = new LessonRun(parseLesson('42-a-lesson.md', source), { protocols, alternatives, commands })
    book.runAll()
    expect(book.cells.map(({ status }) => status)).toEqual(['done'])
    expect(rewrite(source, book)).toBe(source)
  })

  test('rewriting changes nothing but the outputs', () => {
    const source = `${front}Before.\n\n${three}\nAfter.\n`
    const book = new LessonRun(parseLesson('42-a-lesson.md', source), { protocols, alternatives, commands })
    book.runAll()
    const once = rewrite(source, book)
    expect(
      once.replace(/---- 2\.0\n[\s\S]*?```/g, '```').replace(/\n\n```scenario/g, '\n\n```scenario'),
    ).toBe(source)
    const again = new LessonRun(parseLesson('42-a-lesson.md', once), { protocols, alternatives, commands })
    again.runAll()
    expect(rewrite(once, again)).toBe(once)
    expect(again.cells.every(({ matches }) => matches)).toBe(true)
  })
})
