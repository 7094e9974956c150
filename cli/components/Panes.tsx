/** Two blocks of lines side by side. Unlike joined lines, one block is cheap to redraw when only the other changes. */
import { Box } from 'ink'
import type { Line } from '../../src/core/base/views/view.ts'
import { lineWidth } from '../../src/core/draw/wrap.ts'
import { Lines } from './Frame.tsx'

/** Each pane is as wide as its first line. An empty one takes no room. */
export function Panes({ left, right }: { readonly left: readonly Line[]; readonly right: readonly Line[] }) {
  return (
    <Box>
      {[left, right].map((lines, i) => (
        <Box key={i} flexDirection="column" flexShrink={0} width={lineWidth(lines[0] ?? [])}>
          <Lines lines={lines} />
        </Box>
      ))}
    </Box>
  )
}
