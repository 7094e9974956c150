/** A hook that lays out the debugger's code view, below the latest rows of the timeline. */
import { useMemo, useState } from 'react'
import { toned } from '../../../src/core/base/views/view.ts'
import { indentBy } from '../../../src/core/draw/wrap.ts'
import type { ListedFunction } from '../../../src/lessons/code/stepCode.ts'
import { ruleLine } from '../../lines/frame.ts'
import { codePane } from '../../lines/trace/codePane.ts'
import { padToHeight, recentRows, stepText, type TracePage, type TracePageProps } from './tracePage.ts'

interface CodePage extends TracePage {
  /** The function in the code pane, or null. */
  readonly code: ListedFunction | null
}

const MIN_TIMELINE = 4

/** Returns null unless `isShown`. */
export function useCodePage(props: TracePageProps, isShown: boolean): CodePage | null {
  const { walk, at, width, height } = props
  const [place, setPlace] = useState({ at, chosen: 0, top: 0 })
  const { chosen, top } = place.at === at ? place : { chosen: 0, top: 0 }
  const step = useMemo(() => (isShown ? (walk.codeAt?.(at) ?? null) : null), [walk, at, isShown])
  if (step === null) return null

  // The timeline has a fixed height, so that the code doesn't jump between steps.
  const timeline = height < 12 ? 0 : Math.max(MIN_TIMELINE, Math.floor(height / 5))
  const room = height - 1 - timeline
  const { head, body } = codePane(step, chosen, width - 2, room)
  const rows = Math.max(1, room - head.length)
  const start = Math.max(0, Math.min(top, body.length - rows))
  const count = Math.max(1, step.functions.length)
  return {
    lines: [
      ...recentRows({ ...props, height: timeline }),
      ruleLine(toned('strong', stepText(walk, at)), width),
      ...indentBy(1, [...head, ...padToHeight(body.slice(start, start + rows), rows)]),
    ],
    below: Math.max(0, body.length - start - rows),
    scroll: (by) => setPlace({ at, chosen, top: Math.max(0, start + by) }),
    nextSection: (by) => setPlace({ at, chosen: (chosen + by + count) % count, top: 0 }),
    code: step.functions[chosen] ?? null,
  }
}
