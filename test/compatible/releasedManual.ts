/** Follows the examples in the manual of release 1.5.0 (bc4af40fa), and compares their exit codes. */
import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { readText } from '../house/source.ts'
import { editFile, runCommand } from '../manual/runPage.ts'
import { scratch } from '../systems/runtime/scratch.ts'

type Step =
  | { readonly edit: 'write' | 'append' | 'cell'; readonly file: string; readonly text: string }
  | { readonly command: string; readonly exitCode: number }

/** The files that each page writes, and the commands that it runs, in order. */
export const RELEASED_PAGES: { readonly [page: string]: readonly Step[] } = JSON.parse(
  readText('test/compatible/v1.5.0/manual.json'),
)

interface Break {
  readonly page: string
  readonly command: string
  /** The code that the command ends with today. */
  readonly exitCode: number
  /** Words from the row of cli/UPGRADING.md that says what to do. */
  readonly upgradeStep: string
}

/** The examples that we have broken on purpose. */
export const BREAKS: readonly Break[] = [
  {
    page: 'reference/settings.md',
    command:
      'splitbrain explore deposit EffectOnce --cluster "rule.isNew=always wire=fifo" --after "request ann shop pay" --worlds 1000',
    exitCode: 2,
    upgradeStep: '`--states` for `--worlds`',
  },
]

export function followReleasedPage(page: string, folder = scratch()): void {
  const home = realpathSync(folder)
  for (const step of RELEASED_PAGES[page]!) {
    if ('edit' in step) {
      editFile(step.edit, join(home, step.file), step.text)
      continue
    }
    const broken = BREAKS.find((one) => one.page === page && one.command === step.command)
    runCommand(step.command, home, (broken ?? step).exitCode)
  }
}
