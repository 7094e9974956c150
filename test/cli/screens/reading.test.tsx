/** Tests read-only pages and the key dispatch shared by all screens. */
import { Text } from 'ink'
import { useState } from 'react'
import { describe, expect, test } from 'vitest'
import { Reading } from '../../../cli/components/Reading.tsx'
import { useKeys, useLend } from '../../../cli/hooks/keys.tsx'
import { useNavigation } from '../../../cli/hooks/navigation.ts'
import { Glossary } from '../../../cli/screens/Glossary.tsx'
import { plain } from '../../../src/core/base/views/view.ts'
import { fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

describe('a page to read', () => {
  const page = (
    <Reading title="Rows" linesAt={() => Array.from({ length: 50 }, (_, i) => plain(`row ${i}.`))} />
  )

  test('shows the number of remaining lines and stops scrolling at the end', async () => {
    const screen = await Mounted.open(page)
    expect(screen.text).toMatch(/─── \d+ more lines: ↓ ───/)
    await screen.type('j')
    expect(screen.lines[2]).not.toContain('row 0.')
    await screen.type('<end><pgdn><down>')
    expect(screen.text).not.toContain('more line')
    await screen.type('<home>')
    expect(screen.lines[2]).toContain('row 0.')
  })

  test('fills the terminal at every size, and reports when it is too small', async () => {
    const screen = await Mounted.open(page)
    for (const [columns, rows] of [
      [120, 40],
      [40, 20],
      [40, 10],
      [80, 24],
    ] as const) {
      await screen.resize(columns, rows)
      expect(screen.lines).toHaveLength(rows)
      expect(screen.lines.every((line) => line.length <= columns)).toBe(true)
      expect(screen.lines.at(-1)).toContain('[Enter] close')
    }
    await screen.resize(30, 8)
    expect(screen.text.replaceAll('\n', ' ')).toContain('30 columns and 8 rows')
  })
})

test('the glossary can be searched for a term', async () => {
  const screen = await Mounted.open(<Glossary course={fakeCourse()} />)
  expect(screen.text).toMatch(/^ Glossary/)
  expect(screen.text).not.toMatch(/^ participant/m)
  await screen.type('/participant')
  expect(screen.lines[2]).toMatch(/^ participant/)
  expect(screen.text).toContain('[Enter] close')
  await screen.type('zzz')
  expect(screen.text).toContain('No term in the glossary matches.')
  await screen.type('<esc>')
  expect(screen.text).toContain('/ find')
  expect(screen.text).not.toMatch(/^ participant/m)
})

/** A test screen that counts key presses. Enter opens another one, and Page Up briefly lends the terminal. */
function Counter({ name }: { readonly name: string }) {
  const [count, setCount] = useState(0)
  const { show, back } = useNavigation()
  const lend = useLend()
  useKeys('help', {
    close: ({ name: key }) => (key === 'enter' ? show(<Counter name={`${name}'`} />) : back()),
    up: () => setCount(count - 1),
    down: () => setCount(count + 1),
    pageUp: () => void lend(() => {}),
    pageDown: () => {},
    first: () => setCount(0),
    last: () => false,
    find: () => {},
  })
  return <Text>{`${name} ${count}`}</Text>
}

describe('keys', () => {
  test('pressed right after another program returns the terminal are not lost', async () => {
    const screen = await Mounted.open(<Counter name="a" />)
    screen.onFrame = () => screen.write('j')
    await screen.type('<pgup>')
    await screen.sees('a 1')
  })

  test('that arrive in one write are handled in order', async () => {
    const screen = await Mounted.open(<Counter name="a" />)
    screen.write('jjjjk')
    await screen.sees('a 3')
    screen.write('jj\rjj')
    await screen.sees("a' 2")
    await screen.type('q')
    expect(screen.text).toBe('a 5')
  })

  test('go to the foreground screen while the background screen keeps its state', async () => {
    const screen = await Mounted.open(<Counter name="a" />)
    await screen.type('j<enter>jj')
    expect(screen.text).toBe("a' 2")
    await screen.type('<esc>')
    expect(screen.text).toBe('a 1')
  })

  test('that no screen handles reach the global bindings, so Ctrl-C exits with 130', async () => {
    const screen = await Mounted.open(<Counter name="a" />)
    await screen.type('<ctrl-c>')
    expect(screen.stack.exitCode).toBe(130)
  })
})
