/** Runs the cells of a notebook as tests, and finds its protocol blocks. */
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { editNotebook } from '../../../src/lessons/notebook/editNotebook.ts'
import { parseNotebook } from '../../../src/lessons/notebook/parseNotebook.ts'
import { testCell } from '../../../src/lessons/notebook/testCell.ts'

const fence = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\`\n`

function results(...cells: string[]) {
  const notebook = parseNotebook('note.md', cells.map((text) => fence('scenario', text)).join('\n'))
  return cellsOf(notebook).flatMap((cell) => [...testCell(notebook, cell, newSession)])
}

const SETUP = 'cluster two-phase-commit tm rm1 rm2 open=t1 rule.forceVote=never\nrequest ann tm begin tx=t1'
const search = (crashes: number) => `${SETUP}\nexplore AC1 timeouts=0 crashes=${crashes}`
const SWITCHED = `# Controls: crashes=0|1\n${search(1)}`

describe('a cell as a test', () => {
  test.each([
    ['a search that holds', search(0), ['passed']],
    ['a violation that nothing expects', search(1), ['failed']],
    ['an expected violation', `# Expect: violated\n${search(1)}`, ['passed']],
    ['a violation that has gone', `# Expect: violated\n${search(0)}`, ['failed']],
    ['one word for each setting', `# Expect: held|violated\n${SWITCHED}`, ['passed', 'passed']],
    ['the words in the wrong order', `# Expect: violated|held\n${SWITCHED}`, ['failed', 'failed']],
    ['too many words', `# Expect: held|violated|held\n${SWITCHED}`, ['failed']],
    ['two words without a switch', `# Expect: held|held\n${search(0)}`, ['failed']],
    ['an unknown word', `# Expect: violate\n${search(0)}`, ['failed']],
    ['a misspelled comment', `# Expct: violated\n${search(0)}`, ['failed']],
    ['a comment without its colon', `# expect violated\n${search(0)}`, ['failed']],
    ['two comments', `# Expect: held\n# Expect: violated\n${search(0)}`, ['failed']],
    ['an ordinary comment', `# Expect trouble once a node crashes\n${search(0)}`, ['passed']],
    ['a switch for a word that is missing', `# Controls: drops=0|1\n${search(0)}`, ['mistake']],
    ['a stated verdict without a search', `# Expect: held\n${SETUP}`, ['failed']],
    ['a run without a verdict', `${SETUP}\ndeliver all`, ['unchecked']],
    ['an expect that holds', `${SETUP}\nexpect no sent nothing`, ['passed']],
    ['an expect that fails', `# Expect: violated\n${search(1)}\nexpect sent nothing`, ['failed']],
    ['a search that gives up', `# Expect: violated\n${search(1)} states=2`, ['gaveUp']],
    ['a command that cannot run', `${SETUP}\nexplore Nothing`, ['mistake']],
  ])('%s', (_, cell, outcomes) => {
    expect(results(cell).map(({ outcome }) => outcome)).toEqual(outcomes)
  })

  test('names the setting, and says if the others are untested', () => {
    expect(results(`# Expect: violated\n${SWITCHED}`)).toMatchObject([
      { setting: 'crashes=1', warnings: [expect.stringContaining('only one setting')] },
    ])
  })

  test('continues the cell above it, and reports a mistake once, at its line', () => {
    expect(results(SETUP, 'explore AC1 crashes=1')).toMatchObject([{}, { outcome: 'failed', line: 6 }])
    expect(results(`${SETUP}\ncrsh tm`, 'explore AC1')).toMatchObject([{ outcome: 'mistake', line: 4 }])
  })
})

describe('protocol blocks', () => {
  const source = `# T\n\nText.\n\n${fence('ts protocol', 'const a = 1')}\nMore.\n\n${fence('TypeScript protocol', 'const b = 2\nconst c = 3')}`

  test('form one module, with the line numbers of the file', () => {
    const { notebook, blocks } = parseNotebook('note.md', source)
    const code = notebook.protocol!.split('\n')
    expect(code).toEqual(
      source
        .split('\n')
        .slice(0, code.length)
        .map((line) => (line.startsWith('const') ? line : '')),
    )
    expect(blocks.map(({ kind }) => kind)).toEqual(['title', 'text', 'protocol', 'text', 'protocol'])
    expect(notebook.skipped).toBeNull()
  })

  test('are edited without their fences', () => {
    const block = parseNotebook('note.md', source).blocks[2]!
    const edited = editNotebook('note.md', source, { kind: 'replace', block, text: 'const a = 0' })
    expect(edited.source).toBe(source.replace('a = 1', 'a = 0'))
  })

  test('are named if their mark is missing or misspelled', () => {
    for (const info of ['ts', 'ts protocl', 'js']) {
      const { notebook } = parseNotebook('note.md', fence(info, 'export default defineProtocol({})'))
      expect(notebook).toMatchObject({
        protocol: null,
        skipped: { text: expect.stringContaining('ts protocol') },
      })
    }
  })
})

test('a misspelled scenario still runs', () => {
  expect(cellsOf(parseNotebook('note.md', fence('scenaro', SETUP)))).toMatchObject([{ kind: 'scenario' }])
})
