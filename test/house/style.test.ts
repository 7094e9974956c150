/** Enforces the conventions that the linter doesn't know about. */
import { describe, expect, test } from 'vitest'
import { codeFiles, filesUnder, readText } from './source.ts'

const own = ['src', 'cli', 'test', 'exercises'].flatMap(codeFiles)
const written = [
  ...['src', 'cli', 'test', 'exercises', 'lessons', '.ci'].flatMap(filesUnder),
  ...['README.md', 'CONTRIBUTING.md', 'SECURITY.md', 'package.json', 'package-lock.json'],
].filter((file) => !file.endsWith('.svg'))

/**
 * Returns the matching lines as `file:line: text`. This file is skipped, because it contains the patterns.
 */
function linesThat(pattern: RegExp, files: readonly string[]): string[] {
  return files
    .filter((file) => file !== 'test/house/style.test.ts')
    .flatMap((file) =>
      readText(file)
        .split('\n')
        .flatMap((line, i) => (pattern.test(line) ? [`${file}:${i + 1}: ${line.trim().slice(0, 120)}`] : [])),
    )
}

describe('files', () => {
  test('begin with a comment', () => {
    const silent = codeFiles('src')
      .concat(codeFiles('cli'), codeFiles('test'))
      .filter((file) => !file.startsWith('test/compatible/v1.5.0/'))
      .filter((file) => !/^(?:#![^\n]*\n)?(?:\/\*\*|\/\/)\s/.test(readText(file)))
    expect(silent, 'begin these files with a comment').toEqual([])
  })

  test('have specific names', () => {
    const vague = own.filter((file) => /(?:^|\/)[^/]*(?:util|helper|manager|common|misc)/i.test(file))
    expect(vague, 'name these after what they hold').toEqual([])
  })
})

test('no object literal is spread just to keep its fields on one line', () => {
  const spreads = linesThat(/\.\.\.\{/, ['src', 'cli'].flatMap(codeFiles))
  expect(spreads, 'write the fields out').toEqual([])
})

describe('nothing is left behind', () => {
  test('no test is skipped, focused or postponed', () => {
    expect(linesThat(/\b(?:test|it|describe)\.(?:skip|only|todo)\b/, own)).toEqual([])
  })

  test('no to-do markers', () => {
    // These write and detect the placeholders in an author's draft.
    const isAboutDrafts = (file) => /\/(?:newLesson|lessonFromProtocol|lessonRules)\.ts$/.test(file)
    const files = own.filter((file) => !isAboutDrafts(file))
    expect(linesThat(/\b(?:TODO|FIXME|XXX|HACK)\b/, files)).toEqual([])
  })

  test('no suppressed type errors', () => {
    // An earlier release generated these files, so they can't be changed.
    const files = own.filter((file) => !file.startsWith('test/compatible/second/'))
    expect(linesThat(/(?<![`'])\/\/ *@ts-(?:ignore|nocheck|expect-error)|\bas any\b/, files)).toEqual([])
  })
})

describe('nothing names the machine it was written on', () => {
  test('no absolute paths of a user', () => {
    // Homebrew has the same prefix on every Linux machine.
    const path = /(?:^|[\s'"`(=])\/(?:home|Users|root|work|var\/folders)\/(?!linuxbrew)\w/
    expect(linesThat(path, written)).toEqual([])
  })

  test('no registry or mirror', () => {
    // The lessons cite the manuals of Envoy and HAProxy.
    expect(
      linesThat(/https?:\/\/[^\s/'"]*(?:registry|artifact|mirror|nexus|(?<!envoy|ha)proxy)/i, written),
    ).toEqual([])
    expect(linesThat(/"resolved": *"https?:/, ['package-lock.json'])).toEqual([])
  })
})
