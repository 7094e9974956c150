/** Positions the terminal cursor at a text input, of which only one may be mounted at a time. */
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
