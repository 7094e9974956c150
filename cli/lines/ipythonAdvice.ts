/** Says what to do instead of the IPython syntax that isn't available here. */
import { phrase, t } from '../../src/core/base/text/language.ts'
import { type Line, toned } from '../../src/core/base/views/view.ts'
import { wrapAfter } from './wrapAfter.ts'

const ADVICE: readonly (readonly [typed: RegExp, advice: string])[] = [
  [
    /^%+time/,
    phrase(
      'There are no % magics. Time is simulated: now is the clock, and show costs counts messages and writes.',
    ),
  ],
  [
    /^(?:%|whos?$)/,
    phrase(
      'There are no % magics. At the prompt, help lists the commands, Tab completes your names, and Ctrl-R searches earlier lines.',
    ),
  ],
  [
    /^(?:![a-z]+|ls|cd|pwd|cat|pip)(?:\s|$)/,
    phrase("Shell commands don't run here. Use another terminal, or press Ctrl-Z and come back with fg."),
  ],
  [
    /^(?:_+\d*|Out|In)(?![\w$])|=\s*_+\d*;?$/,
    phrase(
      '_ is the last value, once a line has had one. Name any other that you need: const before = nodes',
    ),
  ],
  [
    /\bawait\s/,
    phrase('Nothing here is asynchronous, so leave out await. To let time pass, use the command run 100ms.'),
  ],
  [/^print\(/, phrase('This is TypeScript: write console.log(value), or only the value.')],
]

/** Returns the advice for a line that has failed, or null if it has some other mistake. */
export function ipythonAdvice(line: string, width: number): Line[] | null {
  const [, advice] = ADVICE.find(([typed]) => typed.test(line.trim())) ?? []
  return advice === undefined ? null : wrapAfter('  ', toned('warn', t(advice)), width)
}
