/** Takes a tour of the gallery in the terminal. */
// @module-tag full
import { expect, test } from 'vitest'
import { readLessons } from '../../../cli/course/readLessons.ts'
import { Gallery } from '../../../cli/screens/Gallery.tsx'
import { galleryOf } from '../../../src/lessons/gallery/galleryOf.ts'
import { Mounted } from './mounted.tsx'

function open(): Promise<Mounted> {
  const { lessons } = readLessons()
  return Mounted.open(<Gallery gallery={galleryOf(lessons)} lessons={lessons} saveStory={() => []} />)
}

test('a tour pauses at its invitation, explains the violation, and ends at the lesson', async () => {
  const screen = await open()
  await screen.type('/collects vote<enter><enter>')
  await screen.sees(/Two-phase commit · Part 1 of 4 +32 ms · step 6 of 6/)
  await screen.sees('[Enter] Crash the coordinator')
  await screen.type('1<enter>')
  await screen.sees(/Violates “a running node that has voted/)
  await screen.type('LG<enter>')
  await screen.sees('Part 3 of 4')
  await screen.type('G<enter>')
  await screen.sees('Part 4 of 4')
  await screen.type('G<enter>')
  expect(screen.visited).toEqual([
    { kind: 'lesson', id: 'two-phase-commit', section: 'In-doubt transactions and blocking' },
    { kind: 'lesson', id: 'two-phase-commit', section: '' },
  ])
  await screen.type('<esc>')
  await screen.sees('▸ Two-phase commit')
})

test('the gallery opens on its tours by unit, Tab lists every protocol, and q leaves', async () => {
  const screen = await open()
  expect(screen.text).toMatch(/Tools .*▸ Retries and idempotency.*Atomic commit .*Two-phase commit/s)
  expect(screen.text).toContain('Lose the confirmation')
  expect(screen.text).not.toContain('The two generals')
  await screen.type('<tab><down>')
  expect(screen.text).toContain('▸ The two generals')
  await screen.type('/zzq')
  expect(screen.text).toContain('Nothing matches.')
  await screen.type('<enter><esc>?')
  expect(screen.text).toContain('Show only the tours')
  await screen.type('<esc>q')
  expect(screen.stack.exitCode).not.toBeNull()
})

test("a tour's cards show their values, and its lane names the client", async () => {
  const screen = await open()
  await screen.type('<enter>G')
  await screen.sees(/│ balance +10 │.* ann +╰─ 1.*3 properties hold/s)
})

test('in full screen, a remote goes through the parts of a tour', async () => {
  const screen = await open()
  await screen.type('/collects vote<enter><enter>Z')
  await screen.sees(/Esc leaves.*step 6 of 6/)
  expect(screen.text).not.toContain('Part 1 of 4')
  await screen.type('<pgdn><pgdn>')
  await screen.sees(/Violates “a running node that has voted/)
  await screen.type('<esc>')
  await screen.sees('Part 2 of 4')
  await screen.type('Z<pgup><esc>')
  await screen.sees('Part 1 of 4')
})

test("a property that the protocol doesn't promise isn't reported", async () => {
  const screen = await open()
  await screen.type('/graceful<enter>G<enter>')
  await screen.sees('Part 2 of 2')
  await screen.type('G<left><right>')
  await screen.sees(/step (\d+) of \1/)
  expect(screen.text).toContain('degraded')
  expect(screen.text).not.toMatch(/violate/i)
})

test('a tour narrates an earlier step, and plays on its picture instead of a card', async () => {
  const screen = await open()
  await screen.type('/hashed onto a ring<enter><enter>')
  await screen.sees(/The new node, n5, took over.*A ring of 5 nodes/s)
  expect(screen.text).not.toContain('Just now')
  await screen.type('<home>')
  await screen.sees(/Four nodes share 10,000 keys.*A ring of 4 nodes/s)
})

test('a part shows its own messages, and the last one names its lesson', async () => {
  const screen = await open()
  await screen.type('/repeated timeouts<enter>G')
  await screen.sees(/Part 1 of 4.* ask .*✗/s)
  expect(screen.text).not.toContain('What changed')
  await screen.type('<enter>G')
  await screen.sees(/Part 2 of 4.*Carl gets/s)
  expect(screen.text).not.toContain(' ask ')
  await screen.type('<enter>G')
  await screen.sees(/Part 3 of 4.*breaker +half-open.*ask for suggestions.*▶/s)
  await screen.type('<enter>G')
  await screen.sees('Read lesson 07, “Retries, rate limits and overload”')
})
