/** Positions the terminal cursor in a text input. Only one cursor may be shown at a time. */
import { useCursor } from 'ink'
import { use } from 'react'
import { FrontContext } from '../hooks/navigation.ts'

interface CursorProps {
  readonly x: number
  /** The row, counted from the top of the terminal. */
  readonly y: number
}

export function Cursor(at: CursorProps) {
  // A background screen stays mounted, but must not move the foreground screen's cursor.
  return use(FrontContext) > 0 && <ShownCursor {...at} />
}

function ShownCursor({ x, y }: CursorProps) {
  useCursor().setCursorPosition({ x, y })
  return null
}
