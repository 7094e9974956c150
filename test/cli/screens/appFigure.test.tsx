/** Tests the figure of a `ts app` block at 80x24, on a real kernel. */
// @module-tag full
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { NotebookStorage } from '../../../cli/course/notebookStorage.ts'
import { CourseMap } from '../../../cli/screens/CourseMap.tsx'
import { showNotebook } from '../../../cli/screens/notebook/Notebooks.tsx'
import { placesOf } from '../../../cli/screens/places.ts'
import { appBlock, BUG, ENDLESS, FIX, fence } from '../../lessons/run/appBlocks.ts'
import { scratch } from '../../systems/runtime/scratch.ts'
import { fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

/** Opens a notebook, selects its only block, and starts to run it. */
async function runBlock(block: string): Promise<{ screen: Mounted; path: string }> {
  const course = { ...fakeCourse(), spareKernel: (lesson, make) => make(lesson) }
  const storage = new NotebookStorage({ workspace: scratch() })
  const path = join(storage.workspace, 'note.md')
  writeFileSync(path, `# Note\n\n${block}`)
  const screen = await Mounted.open(
    <CourseMap course={course} start={null} />,
    undefined,
    placesOf(course),
    storage,
  )
  showNotebook(screen.stack, course, storage, path)
  await screen.sees('no current result')
  await screen.type('<tab>a')
  return { screen, path }
}

async function openFigure(...checks: string[]): Promise<Mounted> {
  const { screen } = await runBlock(appBlock('seats', ...checks))
  await screen.sees('Every cell has run')
  await screen.type('<right>')
  await screen.sees('step 0 of')
  return screen
}

test('stepping changes the table and the marked line, and a digit switches to the fix', async () => {
  const screen = await openFigure(BUG, FIX)
  expect(screen.text).toMatch(/7 +NULL/)
  await screen.type('<right><right><right>')
  expect(screen.text).toMatch(/7 +'ann'/)
  await screen.type('<end>')
  expect(screen.text).toMatch(/▸.* bob +5 +UPDATE[\s\S]*7 +'bob'/)
  await screen.type('c')
  expect(screen.text).toMatch(/▸ +5 +await db\.query\('UPDATE/)
  await screen.type('c1')
  await screen.sees(/fix: OneWinner held[\s\S]*7 +'ann'/)
})

test('the learner causes the race by hand, undoes it, and avoids it', async () => {
  const screen = await openFigure(BUG)
  await screen.type('w')
  await screen.sees('your run')
  await screen.type('1211')
  await screen.sees('✗ OneWinner is violated')
  await screen.type('<left><left><left>11')
  await screen.sees('✓ OneWinner held')
  await screen.type('<esc>')
  await screen.sees('step 0 of')
})

test.each([
  [FIX, 'the fix holds'],
  ["checkApp('no fix', race(unsafe)); checkApp('fix', race(safe))", 'violated OneWinner'],
])('the title of a block with a bug and %s says "%s"', async (checks, status) => {
  const { screen } = await runBlock(appBlock('seats', BUG, checks))
  await screen.sees('Every cell has run')
  await screen.type('<home>')
  await screen.sees(status)
})

test('the learner takes over from the page, also while reading the text below the block', async () => {
  const text = 'Try it.\n\n'.repeat(30)
  const { screen } = await runBlock(`${appBlock('seats', BUG)}${text}The end.\n`)
  await screen.sees('Every cell has run')
  await screen.type('<end><esc><pgdn><pgdn><pgdn><pgdn>')
  await screen.sees('The end.')
  await screen.type('w')
  await screen.sees('your run')
})

test("the learner crashes either request, within the check's limit", async () => {
  const screen = await openFigure("checkApp('crash', { ...race(safe), faults: { crashes: 1 } })")
  await screen.type('w')
  await screen.sees('Faults for ann')
  await screen.type('<tab>')
  expect(screen.text).toMatch(/Faults for bob.*\n.*▸.*bob crashes/)
  await screen.type('<enter>')
  await screen.sees(/^(?![\s\S]*Faults for)[\s\S]*bob.*crashes/)
})

test('a save runs the block again, and Ctrl-C stops a long search', async () => {
  const { screen, path } = await runBlock(appBlock('seats', FIX))
  await screen.sees('Every cell has run')
  writeFileSync(path, `# Note\n\n${fence('ts app id=seats', ENDLESS)}`)
  await screen.sees(/exploring .* states/)
  await screen.type('<ctrl-c>')
  await screen.sees(/stopped by hand|interrupted/)
})
