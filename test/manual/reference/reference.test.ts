/** Tests that the generated pages of the reference are up to date. `npm run docs` rewrites them. */
// @module-tag full
import { realpathSync } from 'node:fs'
import { expect, test } from 'vitest'
import { scratch } from '../../systems/runtime/scratch.ts'
import { runPage } from '../runPage.ts'
import { commandsPage } from './commands.ts'
import { libraryPage } from './library.ts'
import { promptPage } from './prompt.ts'
import { protocolsPage } from './protocols.ts'
import { scenarioLanguagePage } from './scenarioLanguage.ts'

const PAGES = {
  commands: commandsPage,
  'scenario-language': scenarioLanguagePage,
  prompt: promptPage,
  protocols: protocolsPage,
  library: libraryPage,
}

test.each(Object.entries(PAGES))('%s.md is up to date', { timeout: 600_000 }, async (name, generate) => {
  const page = runPage(await generate(), realpathSync(scratch()))
  await expect(page).toMatchFileSnapshot(`../../../cli/manual/reference/${name}.md`, 'run "npm run docs"')
})
