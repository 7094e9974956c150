/** The website's kernel judges a course's invariants, and is as strict as the terminal. */
// @module-tag full
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { compileAnswer } from '../../src/host/compiler/compileAnswer.ts'
import type { ProtocolCode } from '../../src/host/protocolLoader/sourcePlatform.ts'
import { parseLesson } from '../../src/lessons/format/parseLesson.ts'
import { launchChromium } from '../e2e/launchChromium.ts'
import { DNS } from '../host/protocolLoader/designs.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { writeKernelPage } from './kernelPage.ts'

async function compiled(file: string, source: string): Promise<ProtocolCode> {
  writeFileSync(file, source)
  const result = await compileAnswer(file)
  if (result.kind !== 'compiled') throw new Error(result.problem.message)
  return { file, compiled: result.program, isDesign: false }
}

const cell = (cluster: string, id: number): string => `~~~scenario id=race-${id}
cluster ${cluster}
request ann enactor1 enact plan=1
request bob enactor2 enact plan=2
explore Resolves dups=1 drops=1
~~~`

test('a bug, its fix and a misspelled field', { timeout: 120_000 }, async () => {
  const folder = scratch()
  const misspelled = DNS.replace("name: 'dns'", "name: 'typo'").replace('s.active = ', 's.actve = ')
  const protocols = [
    await compiled(join(folder, 'dns.ts'), DNS),
    await compiled(join(folder, 'typo.ts'), misspelled),
  ]
  const cells = ['dns', 'dns conditional=true', 'typo'].map(cell).join('\n\n').replaceAll('~~~', '```')
  const lesson = parseLesson(
    '01-dns.md',
    `---\ntitle: DNS\nunit: Tools\nsources: [A paper]\n---\n\n${cells}\n`,
  )
  writeKernelPage(folder, [lesson], protocols)
  const browser = await launchChromium()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  await page.goto(pathToFileURL(join(folder, 'kernel.html')).href)
  const results: string = await page.evaluate("openLesson('dns').then(() => runLesson())")
  const [broken, fixed, typo] = JSON.parse(results).map((one: object) =>
    JSON.stringify(one).replaceAll('\\', ''),
  )
  expect(broken).toContain('dns has {active: 1, plans: [2]}')
  expect(fixed).toContain('held in all 906 states')
  expect(typo.replace(/\s+/g, ' ')).toMatch(
    /has no field "actve"; did you mean "active"\? \(protocols\/typo.ts:\d+\)/,
  )
})
