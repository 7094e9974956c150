/** Adds the file and line of a check to the sentences of an audit that name it. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Exercise } from '../format/exercise.ts'
import { PRIVATE_CHECKS } from '../format/privateChecks.ts'

const DECLARATION = /\b(?:test|it)\(\s*(['"`])((?:\\.|(?!\1).)*)\1/g

/** A check whose name is computed, or that another exercise declares, has no place. */
export function placeChecks({ folder }: Pick<Exercise, 'folder'>, sentences: readonly string[]): string[] {
  const checks = ['checks.test.ts', PRIVATE_CHECKS].flatMap((file) => {
    const path = join(folder, 'hidden', file)
    const text = existsSync(path) ? readFileSync(path, 'utf8') : ''
    return [...text.matchAll(DECLARATION)].map(({ 2: name, index }) => ({
      quoted: `"${name!.replace(/\\(.)/g, '$1')}"`,
      place: `hidden/${file}:${text.slice(0, index).split('\n').length}`,
    }))
  })
  return sentences.map((sentence) => {
    const check = checks.find(({ quoted }) => sentence.includes(quoted))
    // A sentence about an entry of wrong.md or right.md begins with a place of its own.
    return check === undefined || /^\S+:\d+\b/.test(sentence) ? sentence : `${check.place}: ${sentence}`
  })
}
