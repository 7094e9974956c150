/** A viewport that renders only the visible lines of a long page. */
import { Box } from 'ink'
import type { Line } from '../../src/core/base/views/view.ts'
import { useRoom } from '../hooks/room.ts'
import { Styled } from './Styled.tsx'

interface PageProps {
  readonly lines: readonly Line[]
  /** The index of the first visible line. */
  readonly top: number
  readonly height: number
  /** The width in columns. Defaults to the full terminal width. */
  readonly width?: number
  /** The left margin in columns. */
  readonly margin?: number
}

export function Page({ lines, top, height, width, margin = 1 }: PageProps) {
  const room = useRoom()
  return (
    <Box flexDirection="column" width={width ?? room.width} height={height} paddingLeft={margin}>
      {lines.slice(top, top + height).map((line, i) => (
        <Styled key={i} line={line} />
      ))}
    </Box>
  )
}
