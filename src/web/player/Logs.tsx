/** Shows the nodes' logs beside the tile diagram, which already has the messages and the partition. */
import type { ReactNode } from 'react'
import { logsHtml } from '../../teaching/html/figure/logsHtml.ts'
import type { PlayerScene } from './messages.ts'

export function Logs({ scene }: { readonly scene: PlayerScene }): ReactNode {
  // The protocol's own picture already shows what matters about them.
  if (scene.idea?.outputs.some((output) => 'picture' in output)) return null
  const html = logsHtml([{ ...scene, messages: [], cuts: [] }], 0)
  return <div dangerouslySetInnerHTML={{ __html: html }} />
}
