/** A line of styled text that re-renders only when its output changes. */
import process from 'node:process'
import { Text } from 'ink'
import { memo } from 'react'
import type { Line } from '../../src/core/base/views/view.ts'
import { markSelected } from '../lines/panes.ts'
import { paint, screenTheme } from '../terminal/theme.ts'

const THEME = screenTheme(process.stdout, process.env)

interface StyledProps {
  readonly line: Line
  /** The number of columns to show in reverse video, which marks the row that Enter acts on. */
  readonly reversed?: number | undefined
}

export function Styled({ line, reversed }: StyledProps) {
  const shown = reversed === undefined ? line : markSelected(line, reversed)
  return <Row text={paint(shown, THEME)} />
}

const Row = memo(function Row({ text }: { readonly text: string }) {
  return <Text wrap="truncate">{text === '' ? ' ' : text}</Text>
})
