/** Tests scrolling, running cells, questions and the prompt on the lesson screen. */
// @module-tag full
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { newLessonRun } from '../../../cli/course/kernels/newSession.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import {
  mergeProgress,
  NO_PROGRESS,
  progressText,
  readStoredProgress,
  withLesson,
} from '../../../src/learner/workspace/progress.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { fakeCourse, LESSON } from '../fakes.ts'
import { inLesson } from './inLesson.tsx'
import type { Mounted } from './mounted.tsx'

const SMALL = { columns: 80, rows: 24 }

const lessonOf = (...parts: readonly string[]) =>
  fakeCourse([
    parseLesson(
      '01-first.md',
      `---\ntitle: First\nunit: Tools\nminutes: 5\nsources: []\n---\n\n${parts.join('\n\n')}\n`,
    ),
  ])

/** Returns `count` numbered lines of text. */
const numbered = (count: number): string =>
  Array.from({ length: count }, (_, i) => `- line ${i + 1} of the text`).join('\n')

const RUN = `\`\`\`scenario id=lost
cluster dual-write orders inventory
request client orders place tx=t1
deliver all
show timeline
show wire
show state
check AC1
\`\`\``

const QUESTION = `\`\`\`predict id=guess
What happens?
- [ ] Nothing :: Something does.
- [x] Something :: It always does.
\`\`\``

/** Returns the first key hint in the footer, which is normally the action of Enter. */
const enter = (screen: Mounted): string => /\[(.+?\] .+?) {2}/.exec(screen.lines.at(-1)!)![1]!

test('neither the prompt nor the debugger runs a cell hidden by an unanswered question', async () => {
  const screen = await inLesson(lessonOf(numbered(3), QUESTION, RUN), SMALL)
  for (const key of [':', 't']) {
    await screen.type(key)
    expect(screen.text).toContain('The first run comes after the question')
  }
  await screen.type('2:')
  expect(screen.text).toContain('The lesson keeps your commands')
})

describe('Enter', () => {
  test('scrolls until a cell is fully visible, runs it, and continues scrolling', {
    tags: 'sample',
  }, async () => {
    const screen = await inLesson(lessonOf(numbered(50), RUN, numbered(30)), SMALL)
    const seen = new Set<string>()
    const collect = (): void => {
      for (const [line] of screen.text.matchAll(/line \d+ of the text/g)) seen.add(line)
    }
    collect()
    for (let i = 0; i < 10 && enter(screen) === 'Enter] read on'; i++) {
      await screen.type('<enter>')
      collect()
    }
    expect(seen.size).toBe(50)
    expect(enter(screen)).toBe('Enter] run')
    expect(screen.text).toMatch(/┃ ▷ Figure 1.1 · lost +not run yet\n[\s\S]*┃ {3}> check AC1\n/)
    await screen.type('<enter>')
    expect(enter(screen)).toBe('Enter] read on')
    await screen.type('<enter>')
    expect(enter(screen)).toBe('Enter] read on')
  })

  test('does not scroll past a running cell', async () => {
    const course = lessonOf(RUN, numbered(30))
    const kernelOf = course.kernel
    let answer = (): void => {}
    course.kernel = (lesson) => {
      const kernel = kernelOf(lesson)
      return {
        ...kernel,
        ask(ask, asker) {
          answer = () => kernel.ask(ask, asker)
        },
      }
    }
    const screen = await inLesson(course, SMALL)
    await screen.type('<enter>')
    expect(enter(screen)).toBe('Enter] wait for the result')
    await screen.type(':')
    expect(screen.text).toContain('Something is running.')
    await screen.type('<enter>')
    answer()
    await screen.sees(/Holds in this run: “everyone/)
    expect(enter(screen)).toBe('Enter] read on')
  })

  test('waits for a cell while the one that it builds on is running', async () => {
    const course = lessonOf(RUN, '```scenario id=then\ncrash orders\n```', numbered(30))
    const kernelOf = course.kernel
    course.kernel = (lesson) => ({ ...kernelOf(lesson), ask() {} })
    const screen = await inLesson(course, SMALL)
    await screen.type('n<enter>')
    expect(enter(screen)).toBe('Enter] wait for the result')
  })

  test('after a run, a figure starts the page, and all of its output can be read', async () => {
    const screen = await inLesson(lessonOf(numbered(18), RUN, 'The end.'), SMALL)
    await screen.type('n<enter>')
    const first = screen.lines[2]!
    expect(first).toMatch(/^┃ Figure 1.1$/)
    const pages = [screen.text]
    for (let i = 0; i < 5 && !screen.text.includes('The end.'); i++) {
      await screen.type('<enter>')
      pages.push(screen.text)
    }
    for (const part of ['client', 'nothing is in flight', 'node', 'Holds in this run'])
      expect(pages.join('\n')).toContain(part)
    expect(pages.at(-1)).toContain('The end.')
  })
})

/** Returns the visible lines of the page, ignoring which cell has the focus. */
const bodyOf = (screen: Mounted): string[] =>
  screen.lines.slice(2, -2).map((line) => line.replace('┃', '│').replace(/^ ▸ /, '   ').trimEnd())

test('pressing only Enter displays every line, for any lesson and terminal height', async () => {
  const text = fc.integer({ min: 1, max: 45 }).map((count) => ({ kind: 'text', count }) as const)
  const part = fc.oneof(
    text,
    fc.constant({ kind: 'run' } as const),
    fc.constant({ kind: 'question' } as const),
  )
  await fc.assert(
    fc.asyncProperty(
      fc.array(part, { minLength: 1, maxLength: 7 }),
      fc.integer({ min: 16, max: 45 }),
      async (parts, rows) => {
        let line = 0
        const source = parts.map((one, i) => {
          if (one.kind === 'run') return RUN.replace('id=lost', `id=run-${i}`)
          if (one.kind === 'question') return QUESTION.replace('id=guess', `id=guess-${i}`)
          return Array.from({ length: one.count }, () => `- line ${++line}`).join('\n')
        })
        const screen = await inLesson(lessonOf(...source), { columns: 80, rows })
        const seen = new Set(bodyOf(screen))
        for (let i = 0; i < 200 && !screen.text.includes('▸ Exercise'); i++) {
          await screen.type(enter(screen).includes('answer') ? '1' : '<enter>')
          for (const one of bodyOf(screen)) seen.add(one)
        }
        expect(enter(screen)).toBe('Enter] open')
        await screen.type('<home>')
        const all = new Set<string>()
        for (let before = ''; before !== screen.text;) {
          before = screen.text
          for (const one of bodyOf(screen)) all.add(one)
          await screen.type('j')
        }
        screen.close()
        expect([...all].filter((one) => !seen.has(one))).toEqual([])
      },
    ),
    { numRuns: 12 },
  )
})

describe('an unanswered question', () => {
  const course = () => lessonOf('Before.', QUESTION, 'After: something happened.', RUN)

  test('hides the rest of the page until it is answered, and then shows the explanation', {
    tags: 'sample',
  }, async () => {
    const screen = await inLesson(course())
    expect(screen.text).toContain('the lesson continues once you answer')
    expect(screen.text).not.toContain('After:')
    expect(enter(screen)).toBe('1-2] answer')
    await screen.type('1')
    expect(screen.text).toMatch(
      /1 Nothing +◀ you\n┃ +Something does\.\n┃ {3}✓ 2 Something\n┃ +It always does\./,
    )
    expect(screen.text).toMatch(/What happens\?\n┃ ✗ Incorrect\.\n┃ +1 Nothing/)
    expect(screen.text).toContain('After:')
  })

  test('is skipped by n, and can be answered later', async () => {
    const screen = await inLesson(course())
    await screen.type('n')
    expect(screen.text).toContain('After:')
    await screen.type('<shift-tab>2')
    expect(screen.text).toMatch(/✓ Correct\.\n.*1 Nothing\n.*2 Something +◀ you/)
    expect(screen.text).not.toContain('✗')
  })

  test('is where the End key stops', async () => {
    const screen = await inLesson(lessonOf(RUN, 'Then:', QUESTION, 'After.'), SMALL)
    await screen.type('<end>')
    expect(enter(screen)).toBe('1-2] answer')
  })

  test('cannot be answered while part of it is below the viewport', async () => {
    const screen = await inLesson(lessonOf(numbered(17), QUESTION, 'After.'), SMALL)
    expect(screen.text).not.toContain('[2] Something')
    await screen.type('1')
    expect(screen.text).toContain('Nothing here has this number.')
    await screen.type('<enter>')
    expect(enter(screen)).toBe('1-2] answer')
    await screen.resize(80, 16)
    await screen.type('<up><up><up>')
    expect(enter(screen)).toBe('Enter] read on')
    await screen.type('<enter>1')
    expect(screen.text).toContain('◀ you')
  })

  test('hides nothing during a search or after running all cells', async () => {
    const screen = await inLesson(course())
    await screen.type('/something happened')
    expect(screen.text).toContain('match 1 of 1')
    await screen.type('<esc>')
    expect(screen.text).not.toContain('After:')
    await screen.type('a')
    expect(screen.text).toContain('After:')
  })
})

test('n goes to the first cell of a new lesson, and does nothing at the end', async () => {
  const screen = await inLesson(lessonOf(numbered(30), RUN, numbered(40)), SMALL)
  await screen.type('n')
  expect(screen.text).toContain('┃ ▷ Figure 1.1 · lost')
  await screen.type('<end>')
  const end = screen.text
  await screen.type('n')
  expect(screen.text).toBe(end)
})

test('Enter runs a cell and its dependencies', { tags: 'sample' }, async () => {
  const screen = await inLesson()
  await screen.type('nn<enter>')
  expect(screen.text).toMatch(/Figure 9.1.*──prepare──.*Figure 9.2/s)
  expect(screen.text).not.toContain('not run yet')
})

describe('the prompt', () => {
  test('shows its cell, and marks an error with a caret and a suggestion', async () => {
    const screen = await inLesson()
    await screen.type('n<enter>:')
    expect(screen.lines[0]).toMatch(/Figure 9.1 .* 4 ms/)
    await screen.type('crash rm9<enter>')
    expect(screen.text).toMatch(/> crash rm9\n.*\^/)
    expect(screen.text).toMatch(/Try ↓ +crash rm1/)
    await screen.type('crash tm<enter>')
    expect(screen.text).toContain('> crash tm')
    await screen.type('<up>')
    expect(screen.text).toContain(' › crash tm')
    await screen.type('<esc>:')
    expect(screen.text).toContain('> crash tm')
    expect(screen.text).not.toContain('crash rm9')
  })

  test('saves a verb as it was typed', async () => {
    const course = fakeCourse()
    const screen = await inLesson(course)
    await screen.type('n<enter>:begin t2<enter>')
    expect(screen.text).toMatch(/> begin t2\n.*reply committed, t2/s)
    await screen.type('<esc>q')
    const { typed } = course
      .results(LESSON)
      .read()
      .cells.find(({ id }) => id === 'blocked')!
    expect(typed.map(({ line }) => line)).toEqual(['begin t2'])
    expect(typed.at(-1)).not.toHaveProperty('offers')
  })

  test('an error in a wrapped line is shown with an excerpt around it', async () => {
    const words = 'again '.repeat(20)
    const cell = await inLesson(lessonOf(RUN.replace('deliver all', `deliver ${words}`)))
    await cell.type('<enter>')
    expect(cell.text).toMatch(/^. {3}deliver again .*…\n. +\^ no again/m)
    const screen = await inLesson()
    await screen.type(`nn:deliver ${words}<enter>`)
    expect(screen.text).toMatch(/here: deliver again .*…\n. +\^/)
    const caret = screen.lines.findIndex((line) => /^. +\^/.test(line))
    expect(screen.lines[caret - 1]!.slice(screen.lines[caret]!.indexOf('^'))).toMatch(/^again/)
  })

  test('Ctrl-C clears the input, and Esc closes the prompt', async () => {
    const screen = await inLesson()
    await screen.type('n:crash<ctrl-c>')
    expect(screen.text).toMatch(/ › *\n/)
    expect(screen.stack.exitCode).toBeNull()
    await screen.type('<esc>')
    expect(screen.text).not.toContain(' › ')
  })

  test('shows completions', async () => {
    const screen = await inLesson()
    await screen.type('nn:deliver p')
    expect(screen.text).not.toContain('deliver prepare')
    await screen.type('<ctrl-u>request client tm begin tx=t2<enter>deliver b')
    expect(screen.text).toMatch(/ {3}deliver begin +client to tm/)
  })
})

test('a timeline keeps its lane names while it scrolls, and paging skips none of its rows', async () => {
  const cell =
    '```scenario id=long\ncluster raft-election\nrun 400ms\ncrash leader\nrun 400ms\nshow wire\n```'
  const tall = await inLesson(lessonOf(cell), { columns: 80, rows: 120 })
  // A line at the prompt shows all that it prints, whereas a figure is fitted to the page.
  const edit = '<enter>:show timeline<enter><esc>'
  await tall.type(edit)
  const isRow = (line: string): boolean => line.includes(' ms ')
  const screen = await inLesson(lessonOf(cell), SMALL)
  await screen.type(edit)
  const seen = new Set(bodyOf(screen))
  await screen.type('<enter>')
  expect(screen.lines[2]).toMatch(/^┃ +n1 +n2 +n3$/)
  for (let i = 0; i < 5; i++) {
    for (const line of bodyOf(screen)) seen.add(line)
    await screen.type('<pgdn>')
  }
  expect(bodyOf(tall).filter((line) => isRow(line) && !seen.has(line))).toEqual([])
})

test('→ expands a collapsed section', async () => {
  const screen = await inLesson()
  await screen.type('nnnn<shift-tab>')
  expect(screen.text).toContain('▸ Also said')
  expect(screen.text).not.toContain('Some say otherwise.')
  await screen.type('<right>')
  expect(screen.text).toContain('Some say otherwise.')
})

test('Enter passes a collapsed section without skipping the text after it', async () => {
  const fold = '<details><summary>Aside</summary>\n\nHidden.\n\n</details>'
  const screen = await inLesson(lessonOf(fold, numbered(60)), SMALL)
  expect(screen.lines.at(-1)).toContain('Tab optional part')
  await screen.type('<enter>')
  expect(screen.text).toContain('line 20 of')
})

test('a collapsed section may have another inside it', async () => {
  const inner = '<details><summary>Solution</summary>\n\nInside.\n\n</details>'
  const screen = await inLesson(
    lessonOf(`<details><summary>Hint</summary>\n\n${inner}\n\nBelow.\n\n</details>`),
  )
  expect(screen.text).not.toMatch(/Solution|Below/)
  await screen.type('<shift-tab><right><tab><right>')
  expect(screen.text).toMatch(/▾ Hint.*▾ Solution.*Inside\..*Below\./s)
})

test('Tab selects among optional parts in a row', async () => {
  const folds = ['A', 'B', 'C'].map(
    (name) => `<details><summary>${name}</summary>\n\nIn ${name}.\n\n</details>`,
  )
  const screen = await inLesson(lessonOf(...folds, numbered(60)), SMALL)
  await screen.type('<tab><tab>')
  expect(screen.lines.at(-1)).toContain('→ open this optional part')
  await screen.type('<right>')
  expect(screen.text).toMatch(/▾ B.*In B\..*▸ C/s)
})

test('the footer of a text has only Enter and going back, and p ignores a figure that is out of view', async () => {
  const screen = await inLesson(lessonOf(RUN, numbered(90)), SMALL)
  await screen.type('<enter><pgdn><pgdn><pgdn>')
  expect(screen.lines.at(-1)).toMatch(/^ \[Enter\] read on +Esc back/)
  await screen.type('p')
  expect(screen.text).toContain('No figure is on the screen.')
})

test.for([3, 9, 14])('pages cut no figure that fits, after %i lines of text', async (count) => {
  const figure = (id: string): string =>
    RUN.replace('id=lost', `id=${id}\n# Figure: An order`).replace(/show [\s\S]*check/, 'check')
  const screen = await inLesson(
    lessonOf(numbered(count), figure('a'), numbered(count), figure('b'), numbered(30)),
    SMALL,
  )
  await screen.type('a<home>')
  let wholeFigures = 0
  for (let i = 0; i < 12; i++) {
    const captions = screen.text.match(/Figure 1\.\d +An order/g)?.length ?? 0
    expect(screen.text.match(/Holds in this run/g)?.length ?? 0, screen.text).toBe(captions)
    expect(/^[│┃]/m.test(screen.text), screen.text).toBe(captions > 0)
    wholeFigures += captions
    await screen.type(i % 2 === 0 ? '<enter>' : '<pgdn>')
    if (screen.text.includes('is done')) break
  }
  expect(wholeFigures).toBeGreaterThanOrEqual(2)
})

test('the footer never offers an optional part that has scrolled away', async () => {
  const fold = '<details>\n<summary>Aside</summary>\n\nMore.\n\n</details>'
  const screen = await inLesson(lessonOf(fold, numbered(40)), SMALL)
  for (let i = 0; i < 8; i++) {
    expect(screen.text.includes('optional'), screen.text).toBe(screen.text.includes('Aside'))
    await screen.type('<down>')
  }
})

test('the menu says how to quit, and quits', async () => {
  const screen = await inLesson()
  await screen.type('?/quit')
  expect(screen.text).toMatch(/Ctrl-C +Save and quit/)
  await screen.type('<enter>')
  expect(screen.stack.exitCode).toBe(0)
})

test('the menu lists only what can run, and keeps the notebook in a submenu', async () => {
  const screen = await inLesson()
  await screen.type('?')
  expect(screen.text).not.toMatch(/Timeline|Add a cell/)
  await screen.type('<esc>n<enter>?')
  expect(screen.text).toMatch(/t +Timeline/)
  await screen.type('/cells<enter>')
  expect(screen.text).toContain('Add a cell below')
  expect(screen.text).not.toContain('Remove')
})

test('t opens the run in the debugger, and Esc returns to the lesson', async () => {
  const screen = await inLesson()
  await screen.type('n<enter>t<home>')
  expect(screen.text).toContain('before the first step')
  await screen.type('<right>')
  expect(screen.text).toContain('after step 1')
  await screen.type('<esc>')
  expect(screen.text).toMatch(/┃ Figure 9.1/)
})

test('t opens a counterexample found by the cell, and also lists the run itself', async () => {
  const screen = await inLesson()
  await screen.type(
    'n:cluster dual-write orders inventory<enter>request client orders place tx=t1<enter>explore AC1 drops=1<enter><esc>t',
  )
  expect(screen.text).toContain('the counterexample for AC1')
  await screen.type('o')
  expect(screen.text).toContain('the run of this cell')
})

test('completed cells are saved and restored', { tags: 'sample' }, async () => {
  const course = fakeCourse()
  const screen = await inLesson(course)
  await screen.type('2n<enter>q')
  expect(course.progress.lessons[LESSON.id]?.done).toEqual(['guess', 'blocked'])
  const again = fakeCourse()
  again.record(() => course.progress)
  expect((await inLesson(again)).text).toMatch(/blocked +ran before/)
})

test('y copies a run as a scenario that reproduces its state, and other cells as text', async () => {
  const screen = await inLesson()
  await screen.type('y')
  expect(screen.copied).toMatch(
    /^The coordinator dies .*\n\n1 Commit: everybody voted yes\n2 Nothing but wait\n$/,
  )
  await screen.type('n<enter>:crash tm<enter>crahs tm<enter><esc>y')
  const [commands, printed] = screen.copied!.split('----\n')
  expect(commands).toBe(
    'cluster two-phase-commit tm rm1 rm2\nrequest client tm begin tx=t1\ndeliver all\nshow timeline\ncrash tm\n',
  )
  const again = newLessonRun(LESSON)
  for (const line of commands!.trimEnd().split('\n')) again.prompt(line)
  expect(again.session.world.nodes['tm']!.state).toBeNull()
  expect(printed).toContain('prepare')
  expect(screen.text).toContain('Copied Figure 9.1.')
})

describe('the end of a lesson', () => {
  const CLAIM = `\`\`\`claim id=MS-2 verdict=false literal=lost:AC1 fixed=lost:EffectOnce
"It cannot break."
\`\`\``
  const lessons = () => [
    ...lessonOf(
      'Before.',
      QUESTION,
      RUN.replace('deliver all', 'deliver place\ndeliver deduct\ndrop deducted\nrun 200ms\ncheck EffectOnce'),
      CLAIM,
      'As you saw, it can.',
    ).lessons,
    parseLesson(
      '02-second.md',
      `---\ntitle: Second\nunit: Tools\nminutes: 5\nsources: []\n---\n\nIt goes on. Ann asks, *Full. Delete it?* Bob agrees.\n`,
    ),
  ]

  test('has a row for the unfinished cells, which goes to the first', async () => {
    const screen = await inLesson(fakeCourse(lessons(), []))
    await screen.type('nnn<end>')
    expect(screen.text).toContain("First isn't done yet.")
    expect(screen.text).toMatch(/▸ 02 Second.*Left: the question in "First" +\+1 more/s)
    await screen.type('<down><enter>')
    expect(enter(screen)).toBe('1-2] answer')
  })

  test("Enter leaves a claim open, like a prediction, and one that Tab skips doesn't count as judged", async () => {
    const screen = await inLesson(fakeCourse(lessons(), []))
    await screen.type('1n<enter>')
    expect(screen.lines.at(-1)).toContain('[1-3] answer   Tab skip')
    await screen.type('<enter><enter>')
    expect(screen.text).toMatch(/\[2\] False.*Press the number of your answer/s)
    expect(screen.text).not.toContain('As you saw')
    await screen.type('<tab><end>')
    expect(screen.text).toMatch(/\[2\] False.*As you saw/s)
    expect(screen.text).not.toContain('Your verdict')
  })

  test('a verdict is graded before its evidence has run, even if the claim is taller than the screen', async () => {
    const screen = await inLesson(fakeCourse(lessons(), []), { columns: 44, rows: 12 })
    await screen.type('nnn')
    for (let i = 0; i < 5 && !screen.text.includes('[1-3]'); i++) await screen.type('<enter>')
    await screen.type('2')
    expect(screen.text).toMatch(/✓ Correct\..*Press Enter for the explanation/s)
  })

  test.each([undefined, 'cond'])(
    '"It depends" is followed by the exact verdict (stored: %s)',
    async (stored) => {
      const course = lessonOf(RUN, CLAIM.replace('verdict=false', 'verdict=imprecise'))
      const judged = stored === undefined ? {} : { 'MS-2': stored }
      course.record((progress) => withLesson(progress, 'first', { done: ['MS-2'], judged }))
      const screen = await inLesson(course)
      if (stored === undefined) await screen.type('3')
      expect(screen.text).toMatch(/✓ Correct\. Your verdict: It depends.*\n.*The answer: Not precise\./)
      expect(course.progress.lessons['first']?.judged).toEqual({ 'MS-2': stored ?? 'depends' })
    },
  )

  test('a verdict survives saving and merging the progress', async () => {
    const course = fakeCourse(lessons(), [])
    await (await inLesson(course)).type('1n<enter>1q')
    const { progress, state } = readStoredProgress(progressText(course.progress))
    expect(state).toBe('whole')
    const again = fakeCourse(lessons(), [])
    again.record(() =>
      mergeProgress(progress, withLesson(NO_PROGRESS, 'first', { judged: { other: 'true' } })),
    )
    const { text } = await inLesson(again)
    expect(text).toMatch(/✗ Incorrect\. Your verdict: True\.\n.*The answer: False\./)
  })

  test('summarizes the results, and Enter replaces the lesson with the next one', {
    tags: 'sample',
  }, async () => {
    const screen = await inLesson(fakeCourse(lessons(), []))
    await screen.type('1n<enter>')
    expect(screen.text).toMatch(/\[1\] True\n.*\[2\] False\n.*\[3\] It depends/)
    expect(screen.text).not.toMatch(/False\.|As you saw/)
    await screen.type('2')
    expect(screen.text).toMatch(/✓ Correct\. Your verdict: False\.[\s\S]*As you saw/)
    expect(screen.text).toMatch(/False\.\n. {3}Evidence: AC1 is violated in the run “lost”\./)
    expect(screen.text).not.toContain('MS-2')
    await screen.type('<end>')
    for (const part of [
      '✓ First is done.',
      'First miss: First',
      '0 of 1 predictions right',
      '▸ 02 Second',
      'Ann asks, “Full. Delete it?”',
    ])
      expect(screen.text).toContain(part)
    await screen.type('<enter>')
    await screen.sees('It goes on.')
    await screen.type('q')
    await screen.sees('2 lessons')
  })
})

test('fills the terminal at every size without exceeding its width', async () => {
  const screen = await inLesson(lessonOf(numbered(9), QUESTION, RUN, numbered(30)), SMALL)
  for (const [columns, rows] of [
    [40, 20],
    [40, 10],
    [120, 40],
    [200, 50],
    [80, 24],
  ] as const) {
    await screen.resize(columns, rows)
    for (const keys of [
      '<home>',
      '<enter>',
      '2',
      'n',
      '<enter>',
      ':',
      'deliver ',
      '<esc>',
      '/line',
      '<esc>',
      'x',
      '<end>',
    ]) {
      await screen.type(keys)
      expect(screen.lines).toHaveLength(rows)
      for (const line of screen.lines) expect(textWidth(line)).toBeLessThanOrEqual(columns)
    }
  }
})

test('a wide terminal shows a sidebar with the sections', async () => {
  const text = '## A first run\n\nA **participant** votes.'
  const screen = await inLesson(lessonOf('Before.', text, RUN, '## The end', 'It ends.'), {
    columns: 120,
    rows: 40,
  })
  expect(screen.text).toMatch(/In this lesson ─+╮\n.*A first run +[○●] │\n/)
  expect(Math.max(...screen.lines.slice(2, -2).map(textWidth))).toBe(120)
  await screen.type('<enter>')
  expect(screen.text).toMatch(/A first run +●/)
})

test('warns when progress cannot be saved, even if the notebook can', async () => {
  const course = { ...lessonOf(RUN), saveWarning: 'Your progress is not saved.' }
  expect((await inLesson(course, SMALL)).text).toContain('Your progress is not saved.')
})
