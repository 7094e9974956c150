/** Joins the subjects of a live event to the rest of its sentence. */
import { t } from '../../base/text/language.ts'
import type { LiveEvent } from '../../base/views/liveView.ts'

/** Returns an event as a sentence without a period, such as `rm1, rm2 are in doubt`. */
export function eventText({ nodes, says, plural = says, isDetail }: LiveEvent): string {
  if (nodes.length === 0) return says
  const who = nodes.length > 5 ? t('{n} nodes', { n: nodes.length }) : nodes.join(', ')
  if (isDetail) return who + says
  return `${who} ${nodes.length === 1 ? says : plural}`
}
