/** Before challenges had a board, their saved lines included mistyped ones, searches and TypeScript. */

import { findCommand } from '../../core/scenario/selectCommand.ts'
import type { Session } from '../../core/scenario/session.ts'

interface SavedLine {
  readonly line: string
  readonly problem: unknown
}

export function listSavedMoves(saved: readonly SavedLine[], { commands }: Session): string[] {
  return saved.flatMap(({ line, problem }) => {
    const command = findCommand(commands, line.trim().split(/\s/)[0]!)
    const changes = command !== undefined && ['changes', 'simulates'].includes(command.effect ?? 'changes')
    return problem === null && changes ? [line] : []
  })
}
