/** Tests the pictures of state in the debugger. */
import { expect, test } from 'vitest'
import { sessionWalk } from '../../../cli/course/walk.ts'
import { Debugger } from '../../../cli/screens/Debugger.tsx'
import { fakeCourse } from '../fakes.ts'
import { sessionAfter } from '../lostCoordinator.ts'
import { Mounted } from './mounted.tsx'

test('V draws the trace up to the current step, and the debugger continues from where it was left', async () => {
  const walk = sessionWalk(sessionAfter(['cluster paxos p1 a1 a2 a3', 'run until decide']))!
  const traces = [{ name: 'the original', walk }] as const
  const screen = await Mounted.open(
    <Debugger where={['story']} stories={traces} saveStory={fakeCourse().saveStory} />,
  )
  await screen.type('V')
  expect(screen.text).toMatch(/▸ votes[\s\S]*ballot 0 p1 .*A chosen/)
  await screen.type('<home>ll')
  expect(screen.text).toMatch(/ballot 0 p1 +○ +· +· +no quorum/)
  await screen.type('<tab><tab>')
  expect(screen.text).toMatch(/▸ state[\s\S]*promised .*~ ballot 0/)
  await screen.type('q')
  expect(screen.text).toContain('step 2 of')
  expect(screen.text).not.toContain('▸ state')
})
