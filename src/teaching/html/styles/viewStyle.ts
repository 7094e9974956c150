/** Assembles the stylesheet that a page with views needs in addition to `page.css`. */
import { SVG_STYLE } from '../../../core/draw/svg/svg.ts'
import { WIDE_FLOW } from '../figure/drawingHtml.ts'
import { LANES_WIDTHS } from '../figure/lanesHtml.ts'
import { PALETTE_STYLE } from '../figure/palette.ts'
import { SPACE_TIME_WIDTHS } from '../figure/spaceTimeHtml.ts'
import { TILE_DIAGRAM_WIDTHS } from '../figure/tileDiagramHtml.ts'
import { BREAKS } from '../viewHtml.ts'
import flow from './flow.css' with { type: 'text' }
import ideas from './ideas.css' with { type: 'text' }
import lanes from './lanes.css' with { type: 'text' }
import levels from './levels.css' with { type: 'text' }
import logs from './logs.css' with { type: 'text' }
import marks from './marks.css' with { type: 'text' }
import quorums from './quorums.css' with { type: 'text' }
import race from './race.css' with { type: 'text' }
import spaceTime from './spaceTime.css' with { type: 'text' }
import tileDiagram from './tileDiagram.css' with { type: 'text' }
import variables from './variables.css' with { type: 'text' }
import views from './views.css' with { type: 'text' }

/** Shows one of two layouts. These rules are generated, because a container query can't read a variable. */
function alternate(narrow: string, wide: string, pixels: number): string {
  return `@container(width<${pixels}px){${wide}{display:none}}@container(width>=${pixels}px){${narrow}{display:none}}`
}

export const VIEW_STYLE = [
  SVG_STYLE,
  PALETTE_STYLE,
  ...[marks, tileDiagram, spaceTime, lanes, flow, ideas, logs, levels, quorums, race, variables, views],
  alternate('.st-narrow', '.st-wide', TILE_DIAGRAM_WIDTHS.wide),
  alternate('.sd>.sd-narrow', '.sd>.sd-wide', SPACE_TIME_WIDTHS.wide),
  alternate('.lanes>.lanes-narrow', '.lanes>.lanes-wide', LANES_WIDTHS.wide),
  alternate('.flow .flow-narrow', '.flow .flow-wide', WIDE_FLOW),
  ...BREAKS.map((at) => alternate(`.below-${at}`, `.from-${at}`, at)),
].join('\n')
