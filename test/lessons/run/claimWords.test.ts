/** Checks that the generated summary of a claim's evidence says only what its runs show. */
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { type ClaimCell, cellsOf, type Lesson, mustHold } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { claimWords } from '../../../src/lessons/run/claimWords.ts'

function claimsOf(lesson: Lesson): ClaimCell[] {
  return cellsOf(lesson).filter((cell) => cell.kind === 'claim')
}

/** Returns the summary of a claim in a lesson that has these runs, given as `id: commands`. */
function summaryOf(claim: string, runs: { readonly [id: string]: string }): string {
  const cells = Object.entries(runs).map(([id, commands]) => `\`\`\`scenario id=${id}\n${commands}\n\`\`\``)
  const source = ['---\ntitle: T\nunit: U\n---', ...cells, `\`\`\`claim id=T-1 ${claim}\n"It is so."\n\`\`\``]
  return claimWords(claimsOf(parseLesson('41-t.md', source.join('\n\n')))[0]!).join(' ')
}

describe('a true claim', () => {
  const claim = 'verdict=true holds=right:P mutant=wrong:P'

  test.each([
    ['replaces a rule', 'cluster deposit', 'cluster deposit rule.isNew=always', 'With a bug injected'],
    ['runs the same protocol', 'cluster deposit', 'cluster deposit', 'By contrast'],
    ['changes a setting', 'cluster deposit', 'cluster deposit patienceMs=1', 'By contrast'],
    ['runs another protocol', 'cluster deposit', 'cluster dual-write', 'By contrast'],
    ['shares its rule', 'cluster abd rule.a=b', 'cluster abd rule.a=b delay=9', 'By contrast'],
    ['continues the passing run', 'cluster abd rule.a=b', 'crash s1', 'By contrast'],
    ['is a written history', 'cluster deposit', 'history', 'By contrast'],
  ])('whose violating run %s', (_, right, wrong, opening) => {
    expect(summaryOf(claim, { right, wrong })).toBe(
      `Evidence: P holds in the run “right”. ${opening}, P is violated in the run “wrong”.`,
    )
  })

  test('finds the bug in a run that the violating cell continues', () => {
    const runs = { right: 'cluster abd', start: 'cluster abd rule.a=b', wrong: 'crash s1' }
    expect(summaryOf(claim, runs)).toContain('With a bug injected')
  })

  test('separates the runs with a bug from those without', () => {
    const runs = { right: 'cluster abd', wrong: 'cluster abd rule.a=b', slow: 'cluster abd delay=9' }
    expect(summaryOf(`${claim},slow:P`, runs)).toBe(
      'Evidence: P holds in the run “right”. With a bug injected, P is violated in the run “wrong”. ' +
        'In addition, P is violated in the run “slow”.',
    )
  })
})

describe('the built-in claims', () => {
  const claims = loadCourse(join(packageRoot(), 'lessons')).lessons.flatMap(claimsOf)
  const summary = (id: string) => claimWords(claims.find((claim) => claim.id === id)!).join(' ')

  test.each(['ZAB-3', 'BYZ-4', 'RAFT-6', 'LEA-10', 'MS-1'])('%s is shown without an injected bug', (id) => {
    expect(summary(id)).not.toContain('bug')
  })

  test('a claim that is true when a property fails is not said to need the runs in which it holds', () => {
    expect(summary('3PC-5')).toBe(
      'Evidence: AC1 holds in the runs “all-stop” and “two-stop”. ' +
        'By contrast, AC1 is violated in the runs “suspicion” and “partition”.',
    )
  })

  test('each property has the stated result in every run that is named with it', () => {
    const clause =
      /([A-Z]\w*(?:(?:, | and )[A-Z]\w*)*) (holds?|(?:is|are) violated) in the runs? ([^.;]+?)(?: and \d+ others)?[.;]/g
    const stated = claims.flatMap((claim) =>
      [...summary(claim.id).matchAll(clause)].flatMap(([, properties, verb, runs]) =>
        properties!
          .split(/, | and /)
          .flatMap((property) =>
            runs!
              .split(/, | and /)
              .map((cell) => ({ claim, property, cell: cell.slice(1, -1), holds: verb!.startsWith('hold') })),
          ),
      ),
    )
    const untrue = stated.filter(
      ({ claim, property, cell, holds }) =>
        !claim.proof.some(
          (part) => part.cell === cell && part.property === property && mustHold(part) === holds,
        ),
    )
    expect(stated.length).toBeGreaterThan(2 * claims.length)
    expect(untrue.map(({ claim, property, cell }) => `${claim.id}: ${property} in ${cell}`)).toEqual([])
  })
})
