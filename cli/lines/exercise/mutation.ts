/** Renders the output of `audit --mutate`, listing each surviving mutant as a diff that can be pasted. */
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { Mutation } from '../../../src/exercises/audit/mutate.ts'
import { wrapAfter } from '../wrapAfter.ts'

export function mutationLines(mutation: Mutation, width: number): Line[] {
  const { id, mutants, killed, survivors, unrunnable, problems } = mutation
  const open = survivors.filter(({ explained }) => explained === null)
  return [
    toned(
      problems.length === 0 ? 'good' : 'bad',
      `${problems.length === 0 ? '✓' : '✗'} ${id}  ${killed} of ${mutants} changes noticed, ` +
        `${survivors.length - open.length} explained, ${open.length} open` +
        (unrunnable.length === 0 ? '' : `, ${unrunnable.length} could not be run`),
    ),
    ...unrunnable.flatMap(({ file, line, change, why }) =>
      wrapAfter('   ', plain(`${file}:${line}  ${change}: ${why}`), width),
    ),
    ...open.flatMap(({ file, line, change, diff }) => [
      plain(''),
      toned('strong', `${file}:${line}  ${change}`),
      plain('```diff'),
      ...diff.split('\n').map((one) => toned(toneOf(one), one)),
      plain('```'),
    ]),
    ...(problems.length === 0 ? [] : [plain('')]),
    ...problems.flatMap((one) => wrapAfter(' - ', plain(one), width)),
    ...(open.length === 0
      ? []
      : [
          plain(''),
          ...wrapSpans(
            plain(
              'If such an answer is wrong, write a check that fails it, and paste the block into hidden/wrong.md below a name, a description and the check. If it is as good as the solution, paste the block into hidden/equivalent.md and give the reason below it.',
            ),
            width,
          ),
        ]),
  ]
}

function toneOf(line: string): 'dim' | 'bad' | 'good' {
  return line.startsWith('@@') ? 'dim' : line.startsWith('-') ? 'bad' : 'good'
}
