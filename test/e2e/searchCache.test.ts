/** Tests that the built program searches the index from the build, instead of indexing the course again. */
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { scratch } from '../systems/runtime/scratch.ts'

test('a title that is changed in the saved index appears in the results, in both languages', {
  timeout: 300_000,
}, () => {
  const copy = scratch()
  for (const name of ['package.json', '.build', 'lessons', 'exercises'])
    cpSync(join(packageRoot(), name), join(copy, name), { recursive: true })
  cpSync(join(packageRoot(), 'cli'), join(copy, 'cli'), {
    recursive: true,
    filter: (path) => /(?:cli|\.cjs)$/.test(path),
  })
  for (const [language, name, title] of [
    ['en', 'search.json', 'Vector clock'],
    ['zh-CN', 'search.zh-CN.json', '向量时钟'],
  ]) {
    const file = join(copy, '.build', name)
    const words = [join(copy, 'cli/splitbrain.cjs'), '--language', language, 'search', title, '--json']
    // A first search saves the English index. In a whole suite, the Chinese one comes from the build.
    if (language === 'en') rmSync(file, { force: true })
    if (!existsSync(file)) execFileSync(process.execPath, words)
    const cache = JSON.parse(readFileSync(file, 'utf8'))
    cache.index.entries.find(({ kind, id }) => kind === 'exercise' && id === 'vector-clock').section +=
      ' (cached)'
    writeFileSync(file, JSON.stringify(cache))
    expect(execFileSync(process.execPath, words, { encoding: 'utf8' })).toContain(`${title} (cached)`)
  }
})
