/** The input line of a prompt, with suggestions below it. */
import { use } from 'react'
import type { Line } from '../../src/core/base/views/view.ts'
import { SizeContext } from '../hooks/room.ts'
import { isRoomy, ruleLine, type Size } from '../lines/frame.ts'
import { type Prompt, promptRows } from '../lines/prompt.ts'
import { Cursor } from './Cursor.tsx'
import { Lines } from './Frame.tsx'

/** Returns the height of the bar, to be passed to `useRoom`. */
export function promptBarHeight(size: Size, hints = hintHeight(size)): number {
  return hints + (isRoomy(size) ? 2 : 1)
}

/** Returns the number of rows available for hints. */
export function hintHeight(size: Size): number {
  return isRoomy(size) ? 2 : 1
}

interface PromptBarProps {
  readonly prompt: Prompt
  readonly hints: readonly Line[]
  /** The number of rows for the hints. */
  readonly height?: number
}

export function PromptBar({ prompt, hints, height }: PromptBarProps) {
  const size = use(SizeContext)
  const { columns, rows } = size
  const length = 1 + (height ?? hintHeight(size))
  const { lines, x, y } = promptRows(prompt, columns, length)
  const filled = Array.from({ length }, (_, i) => lines[i] ?? hints[i - lines.length] ?? [])
  return (
    <>
      <Lines lines={[...filled, ...(isRoomy(size) ? [ruleLine('', columns)] : [])]} />
      <Cursor x={Math.min(x, columns - 1)} y={rows - 1 - promptBarHeight(size, height) + y} />
    </>
  )
}
