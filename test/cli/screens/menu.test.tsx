/** Tests the menu that `?` opens on every screen. */
import { Text } from 'ink'
import { useState } from 'react'
import { expect, test } from 'vitest'
import { Frame } from '../../../cli/components/Frame.tsx'
import { everyAction, useKeys } from '../../../cli/hooks/keys.tsx'
import { KEYS } from '../../../cli/terminal/keys.ts'
import { Mounted } from './mounted.tsx'

/** A screen with a lesson's keys, which lists what it was asked to do. */
function Recorder() {
  const [done, setDone] = useState('')
  const did = (what: string) => (): void => setDone(`${done} ${what}`)
  useKeys(
    'lesson',
    { ...everyAction('lesson', did('other')), menu() {}, copy: did('copy'), runAll: did('runAll') },
    {
      says: { copy: 'Copy it', timeline: '', takeOver: '', flaw: '', glossary: '', wholeCard: '' },
      moves: () => [
        { says: 'Crash it', group: 'n2', run: did('crash') },
        { says: 'Pause it', group: 'n2', detail: 'pause n2', run: did('pause') },
      ],
    },
  )
  return (
    <Frame where={['Test']} keys={KEYS.lesson}>
      <Text>{`did:${done}.`}</Text>
    </Frame>
  )
}

async function inMenu(): Promise<Mounted> {
  const screen = await Mounted.open(<Recorder />)
  await screen.type('?')
  return screen
}

test("the selection's moves come first, and Enter runs one", async () => {
  const screen = await inMenu()
  expect(screen.text).toMatch(/did:\.[\s\S]*╭─ More .*\n│ n2 ─.*\n│ +Crash it/)
  await screen.type('<down>')
  expect(screen.lines.at(-2)).toContain('pause n2')
  await screen.type('<enter>')
  expect(screen.text).toContain('did: pause.')
  expect(screen.text).not.toContain('More')
})

test('/ finds an action, also in a submenu, but none that the screen has left out', {
  tags: 'full',
}, async () => {
  const screen = await inMenu()
  await screen.type('/glossary')
  expect(screen.text).toContain('Nothing matches.')
  await screen.type('<enter><esc>/every cell<enter>')
  expect(screen.text).toContain('did: runAll.')
})

test('a shortcut works in the menu, and no other key reaches the screen', async () => {
  const screen = await inMenu()
  await screen.type('Rg1<ctrl-t>')
  expect(screen.text).toMatch(/did:\.[\s\S]*y +Copy it/)
  await screen.type('y')
  expect(screen.text).toContain('did: copy.')
  await screen.type('?<ctrl-c>')
  expect(screen.stack.exitCode).toBe(130)
})

test('the last entry lists the twelve keys, and Esc goes back one menu at a time', async () => {
  const screen = await inMenu()
  await screen.type('<up><enter>')
  expect(screen.text).toMatch(/Ctrl-Z +Suspend to the shell[\s\S]*p +Play or pause/)
  await screen.type('<esc>')
  expect(screen.text).toContain('╭─ More')
  await screen.type('<esc>')
  expect(screen.text).toMatch(/did:\.[^╭]*$/)
})

test('the menu scrolls in the smallest terminal, and closes when another screen opens', async () => {
  const screen = await inMenu()
  await screen.resize(40, 10)
  await screen.type('<end>')
  expect(screen.lines).toHaveLength(10)
  expect(screen.text).toContain('The twelve keys…')
  screen.stack.show(<Recorder />)
  await screen.sees('? more')
})
