/** Checks that the links, commands, scripts and files that the guides mention exist, and that the manual's pages stay short. */
import { existsSync, globSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { marked } from 'marked'
import { describe, expect, test } from 'vitest'
import { COMMANDS } from '../../cli/commands/index.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { localLinks } from './localLinks.ts'
import { readText } from './source.ts'

const GUIDES = globSync(['[A-Z]*.md', '{src,cli,lessons,exercises}/**/[A-Z]*.md', 'cli/manual/**/*.md'], {
  cwd: packageRoot(),
}).sort()

const GLOBAL_FLAGS = ['--workspace', '--course', '--language', '--plain', '--ascii', '--help', '--version']

test('the README links to every guide, directly or through another one', () => {
  const reached = new Set(['README.md'])
  for (const guide of reached)
    for (const { file } of localLinks(readText(guide)))
      if (file.endsWith('.md')) reached.add(join(dirname(guide), file))
  expect(GUIDES).toEqual([...reached].sort())
})

test('the README has at most 105 lines', () => {
  expect(readText('README.md').trimEnd().split('\n').length).toBeLessThanOrEqual(105)
})

test.each(GUIDES.filter((page) => /^cli\/manual\/(?!reference\/)/.test(page)))(
  '%s is within its word limit',
  (page) => {
    const prose = marked
      .lexer(readText(page))
      .filter(({ type, raw }) => type !== 'code' && !raw.startsWith('<!--'))
    const words = prose.flatMap(({ raw }) => raw.match(/\S*\w\S*/g) ?? [])
    const limit = page.startsWith('cli/manual/tutorials/') ? 2_500 : 900
    expect(words.length, 'move a topic to another page, and keep the examples').toBeLessThanOrEqual(limit)
  },
)

describe.each(GUIDES)('%s', (page) => {
  const text = readText(page)

  test('its links point to existing files and headings', () => {
    const dead = localLinks(text).filter(({ file, anchor }) => {
      const target = file === '' ? page : join(dirname(page), file)
      if (!existsSync(join(packageRoot(), target))) return true
      return anchor !== undefined && !anchorsOf(readText(target)).includes(anchor)
    })
    expect(dead).toEqual([])
  })

  test('its splitbrain commands and their flags exist', async () => {
    const unknown: string[] = []
    for (const [line, name, rest] of codeIn(text).matchAll(
      /(?:^|^\$ |npx )splitbrain ([a-z]+)(.*?)(?: {2}|[|;&]|$)/gm,
    )) {
      const command = await COMMANDS[name!]?.()
      const known = [...GLOBAL_FLAGS, ...(command?.options ?? []).flatMap(([flags]) => flagsIn(flags))]
      const used = flagsIn(rest!.replaceAll(/"[^"]*"/g, ''))
      if ((command === undefined && name !== 'help') || used.some((flag) => !known.includes(flag)))
        unknown.push(line)
    }
    expect(unknown).toEqual([])
  })

  test('its npm scripts exist', () => {
    const { scripts } = JSON.parse(readText('package.json')) as { scripts: { [name: string]: string } }
    const named = [...text.matchAll(/\bnpm (?:run ([\w:-]+)|(start|test)\b)/g)].map(
      (match) => match[1] ?? match[2]!,
    )
    expect(named.filter((name) => scripts[name] === undefined)).toEqual([])
  })

  test('the files that it names exist', () => {
    const named = [...text.matchAll(/`((?:\.\.\/)*[\w-]+(?:\/[\w.-]+)+\.(?:ts|tsx|mjs|md|yaml))`/g)].map(
      (match) => match[1]!,
    )
    const places = (file: string) => [join(dirname(page), file), file]
    const isExample = (file: string) =>
      /\bname\.|FAMILY|^systems\/(?:protocols|course|lessons)|-tickets\b|^(?:hidden|pages|STUDENT)\/|\/ID\/|NN|NAME/.test(
        file,
      )
    const lost = named.filter(
      (file) => !isExample(file) && !places(file).some((one) => existsSync(join(packageRoot(), one))),
    )
    expect(lost).toEqual([])
  })
})

test('src/README.md describes every folder of src', () => {
  const text = readText('src/README.md')
  const folders = readdirSync(join(packageRoot(), 'src'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name)
  expect(folders.filter((name) => !text.includes(`| \`${name}/\` |`))).toEqual([])
})

function flagsIn(text: string): string[] {
  return text.match(/--[a-z][a-z-]*/g) ?? []
}

/** The code spans and code blocks of a page, one after the other. */
function codeIn(markdown: string): string {
  const code: string[] = []
  marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'code' || token.type === 'codespan') code.push(token.text)
  })
  return code.join('\n')
}

/** The anchors that GitHub gives to a page's headings. */
function anchorsOf(markdown: string): string[] {
  return marked.lexer(markdown).flatMap((token) =>
    token.type === 'heading'
      ? [
          token.text
            .toLowerCase()
            .replaceAll(/[^\w -]/g, '')
            .replaceAll(' ', '-'),
        ]
      : [],
  )
}
