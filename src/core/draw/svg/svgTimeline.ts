/** Renders a timeline as a space-time diagram that needs no stylesheet but `SVG_STYLE`, for exported pictures. */
import type { TimelineView } from '../../base/views/view.ts'
import { diagramSvg } from '../spaceTime/layout/diagramSvg.ts'
import { layOutDown } from '../spaceTime/layout/layOutDown.ts'
import { timelineDiagram } from '../spaceTime/timelineDiagram.ts'
import type { Drawing } from './svgParts.ts'

const LANE_WIDTH = 170
const MIN_WIDTH = 400

const DIAGRAM_STYLE = `<style>
.sb .run text{font:12px Inter,Helvetica,Arial,sans-serif;text-anchor:middle;fill:var(--hue,var(--ink))}
.sb .run path{fill:none;stroke:var(--hue);stroke-width:1.3}
.sb .run circle{fill:var(--hue,var(--ink))}
.sb .run .h-plain{--hue:var(--accent)}
.sb .run .h-warn{--hue:var(--warn)}
.sb .run .h-bad{--hue:var(--bad)}
.sb .run .sd-name text{font-weight:600}
.sb .run .sd-note rect{fill:var(--back);stroke:var(--hue)}
.sb .run .sd-note text{stroke:none}
.sb .run .sd-wait rect{stroke:none}
.sb .run .sd-lane{stroke:var(--line)}
.sb .run .sd-head{fill:var(--hue);stroke:none}
.sb .run .sd-dashed{stroke-dasharray:4 3}
.sb .run .sd-rule{stroke-dasharray:2 3;opacity:.6}
.sb .run .sd-gap{stroke:var(--back);stroke-width:4}
.sb .run .sd-down{stroke:var(--bad);stroke-dasharray:3 4}
.sb .run .sd-crash rect{stroke-dasharray:3 2}
.sb .run .sd-paused{stroke:var(--warn);stroke-width:9;stroke-dasharray:2 3;opacity:.4}
.sb .run .sd-waits{stroke:var(--warn);stroke-width:9;opacity:.4}
</style>`

/** Takes a timeline from `sayView`. */
export function svgTimeline(view: TimelineView): Drawing {
  const layout = layOutDown(timelineDiagram(view), Math.max(MIN_WIDTH, LANE_WIDTH * view.lanes.length))
  const { width, height } = layout
  return { width, height, body: `${DIAGRAM_STYLE}<g class="run">${diagramSvg(layout, height)}</g>` }
}
