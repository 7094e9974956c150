/** The docs say what is true: pictures are what lessons print, links lead somewhere, scripts and files exist. */
import { existsSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { packageRoot } from '../../src/packageRoot.ts'
import { filesUnder, readText } from './source.ts'

const PAGES = ['README.md', 'CONTRIBUTING.md', 'SECURITY.md'].concat(
  ['src', 'cli', 'lessons', 'exercises'].flatMap(filesUnder).filter((file) => file.endsWith('/README.md')),
)

describe.each(PAGES)('%s', (page) => {
  const text = readText(page)

  test('its links lead to files that are there', () => {
    const links = [...text.matchAll(/\]\((?!https?:)([^)#]+)/g)].map((match) => match[1]!)
    const lost = links.filter((link) => !existsSync(join(packageRoot(), dirname(page), link)))
    expect(lost).toEqual([])
  })

  test('its scripts exist', () => {
    const { scripts } = JSON.parse(readText('package.json')) as { scripts: { [name: string]: string } }
    const named = [...text.matchAll(/\bnpm (?:run ([\w:-]+)|(start|test)\b)/g)].map(
      (match) => match[1] ?? match[2]!,
    )
    expect(named.filter((name) => scripts[name] === undefined)).toEqual([])
  })

  test('the files that it names are there', () => {
    const named = [...text.matchAll(/`((?:\.\.\/)*[\w-]+(?:\/[\w.-]+)+\.(?:ts|tsx|mjs|md|yaml))`/g)].map(
      (match) => match[1]!,
    )
    const places = (file: string) => [join(dirname(page), file), file]
    const isExample = (file: string) => /\bname\.|\b14-|^hidden\/|NN|NAME/.test(file)
    const lost = named.filter(
      (file) => !isExample(file) && !places(file).some((one) => existsSync(join(packageRoot(), one))),
    )
    expect(lost).toEqual([])
  })
})

test('the page on the core names every folder of src', () => {
  const text = readText('src/README.md')
  const folders = readdirSync(join(packageRoot(), 'src'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name)
  expect(folders.filter((name) => !text.includes(`| \`${name}/\` |`))).toEqual([])
})
