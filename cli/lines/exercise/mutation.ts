/** Renders the output of `audit --mutate`, listing each surviving mutant as a diff that can be pasted. */
import { type Line, plain, toned } from '../../../src/base/view.ts'
import { wrapSpans } from '../../../src/draw/wrap.ts'
import type { Mutation } from '../../../src/exercise/audit/mutate.ts'

export function mutationLines(mutation: Mutation, width: number): Line[] {
  const { id, mutants, killed, survivors, unrunnable, problems } = mutation
  const open = survivors.filter(({ explained }) => explained === null)
  return [
    toned(
      problems.length === 0 ? 'good' : 'bad',
      `${problems.length === 0 ? '✓' : '✗'} ${id}  ${killed} of ${mutants} changes noticed, ` +
        `${survivors.length - open.length} explained, ${open.length} open` +
        (unrunnable.length === 0 ? '' : `, ${unrunnable.length} not to be run`),
    ),
    ...unrunnable.flatMap(({ file, line, change, why }) =>
      wrapSpans(plain(`${file}:${line}  ${change}: ${why}`), width, {
        first: plain('   '),
        rest: plain('   '),
      }),
    ),
    ...open.flatMap(({ file, line, change, diff }) => [
      plain(''),
      toned('strong', `${file}:${line}  ${change}`),
      plain('```diff'),
      ...diff.split('\n').map((one) => toned(toneOf(one), one)),
      plain('```'),
    ]),
    ...(problems.length === 0 ? [] : [plain('')]),
    ...problems.flatMap((one) => wrapSpans(plain(one), width, { first: plain(' - '), rest: plain('   ') })),
    ...(open.length === 0
      ? []
      : [
          plain(''),
          ...wrapSpans(
            plain(
              'Is such an answer wrong? Write a check that fails it, and paste the block into hidden/wrong.md, with a name, a sentence and the check above it. Is it as good as the solution? Paste the block into hidden/equivalent.md, and write the reason under it.',
            ),
            width,
          ),
        ]),
  ]
}

function toneOf(line: string): 'dim' | 'bad' | 'good' {
  return line.startsWith('@@') ? 'dim' : line.startsWith('-') ? 'bad' : 'good'
}
