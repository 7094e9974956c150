/** Prints an invalid scenario line to standard error, with a caret and a suggested fix. */

import { type LineMistake, problemLines } from '../../lines/problem.ts'
import { paint } from '../../terminal/theme.ts'
import type { Io } from '../command.ts'

export function printScenarioError(io: Io, where: string, text: string, mistake: LineMistake): void {
  io.err(`${where}\n  ${text}\n`)
  for (const one of problemLines(text, mistake, io.columns, 2))
    io.err(`${paint(one, io.theme)}\n`, 'verbatim')
}
