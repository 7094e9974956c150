/** The cluster player: the tile diagram, the state beside it, the controls and the verdict. */

import { type ReactNode, useId, useState } from 'react'
import { withCurlyQuotes } from '../../core/base/text/phrasing.ts'
import type { GalleryEntry } from '../../lessons/gallery/galleryEntry.ts'
import { propertyWords } from '../../lessons/run/figure/propertyWords.ts'
import { type Controller, usePlayerState } from './controller.ts'
import { IdeaPicture } from './IdeaPicture.tsx'
import { LiveTileDiagram } from './LiveTileDiagram.tsx'
import type { Tool, Violation } from './messages.ts'
import { Panels } from './Panels.tsx'
import { Sharing } from './Sharing.tsx'
import { Transport } from './Transport.tsx'
import { WORDS } from './words.ts'

interface PlayerProps {
  readonly controller: Controller
  /** Whether the playground can open this player's runs. */
  readonly hasLinks: boolean
  readonly intro?: ReactNode
  /** A description of the run, and a suggestion. */
  readonly tip?: ReactNode
  /** Whether a tour is leading the visitor, so that the other controls can wait. */
  readonly isGuided?: boolean
  readonly cards?: GalleryEntry['cards'] | undefined
  /** Renders a link to the explanation of a violated property. */
  explain?(property: string): ReactNode
}

export function Player({
  controller,
  hasLinks,
  intro,
  tip,
  cards = 'shown',
  explain,
  isGuided,
}: PlayerProps): ReactNode {
  const { scene, problem, busyWith } = usePlayerState(controller)
  const [tool, setTool] = useState<Tool>('crash')
  const [token, setToken] = useState<string | undefined>()
  const [wantsAll, setWantsAll] = useState(false)
  const alert = problem !== null && (
    <p className="sbp-problem" role="alert">
      {problem}
    </p>
  )
  if (scene === null)
    return <div className="sbp-waiting">{alert || <p role="status">{WORDS.starting}</p>}</div>
  const share = async (): Promise<void> => {
    controller.pause()
    setToken((await controller.ask({ kind: 'share' })).token)
  }
  // A wrong result matters more than a blocked node, and the latest one belongs to what the tile diagram shows.
  const [worst] = scene.violations.toSorted((a, b) => +a.isBlocking - +b.isBlocking || b.step - a.step)
  const isBroken = worst !== undefined
  // Below the protocol's own picture, so many cards would be off a laptop's screen, so it goes beside them.
  const isCrowded = cards === 'shown' && scene.nodes.length > 4
  const cluster = (
    <>
      <LiveTileDiagram controller={controller} tool={tool} />
      <Tools tool={tool} onChange={setTool} />
    </>
  )
  return (
    <div
      className={isGuided && !wantsAll ? 'sbp-player is-guided' : 'sbp-player'}
      aria-busy={busyWith === 'open'}
    >
      <div className="sbp-intro">
        {intro}
        {tip}
        {alert}
      </div>
      {isCrowded && <IdeaPicture scene={scene} />}
      <div className="sbp-result">
        <div role="status">{isBroken && <Verdict {...worst} />}</div>
        {isBroken && (
          <div className="sbp-after">
            <button type="button" onClick={share}>
              {WORDS.shareRun}
            </button>
            <button type="button" onClick={() => controller.replay()}>
              {WORDS.replay}
            </button>
            {worst.property !== null && explain?.(worst.property)}
          </div>
        )}
      </div>
      <div className="sbp-main">
        {!isCrowded && <IdeaPicture scene={scene} />}
        {cards === 'shown' && <div className="sbp-figure">{cluster}</div>}
        <Transport controller={controller} scene={scene} hasLanes={cards === 'shown'} />
        <div className="sbp-foot">
          {!isBroken && <p className="holds">✓ {WORDS.noViolation}</p>}
          {cards === 'shown' && <p>{WORDS.legend}</p>}
        </div>
      </div>
      <div className="sbp-side">
        {cards === 'folded' && (
          <details className="sbp-cards">
            <summary>{WORDS.cluster}</summary>
            {cluster}
          </details>
        )}
        <div className="sbp-actions">
          {isGuided && (
            <button
              type="button"
              className="all"
              aria-expanded={wantsAll}
              onClick={() => setWantsAll(!wantsAll)}
            >
              {wantsAll ? WORDS.fewerControls : WORDS.allControls}
            </button>
          )}
          {scene.takesRequests && (
            <button type="button" onClick={() => controller.act({ kind: 'request' })}>
              {WORDS.request}
            </button>
          )}
          {scene.nodes.length > 1 && cards !== 'none' && (
            <button type="button" onClick={() => controller.act({ kind: 'partition' })}>
              {scene.isPartitioned ? WORDS.heal : WORDS.partition}
            </button>
          )}
          {!isBroken && (
            <button type="button" className="share" onClick={share}>
              {WORDS.share}
            </button>
          )}
        </div>
        <Panels controller={controller} scene={scene} />
      </div>
      {token !== undefined && (
        <Sharing token={token} isInPlayground={hasLinks} onClose={() => setToken(undefined)} />
      )}
    </div>
  )
}

function Verdict({ property, isBlocking, why, says, step }: Violation): ReactNode {
  return (
    <div className="sbp-verdict">
      <p>
        <strong>{property === null ? WORDS.threw : isBlocking ? WORDS.blocked : WORDS.wrong}</strong>{' '}
        {withCurlyQuotes(why.replace(/\.?$/, '.'))}
      </p>
      {property !== null && (
        <p className="says">{WORDS.requirement(propertyWords([{ name: property, says }]), step)}</p>
      )}
    </div>
  )
}

function Tools({ tool, onChange }: { readonly tool: Tool; onChange(tool: Tool): void }): ReactNode {
  const id = useId()
  return (
    <div className="sbp-tools" role="radiogroup" aria-labelledby={id}>
      <span id={id}>{WORDS.clickTo}</span>
      <div>
        {(Object.keys(WORDS.tools) as Tool[]).map((one) => (
          <label key={one}>
            <input type="radio" name={id} checked={one === tool} onChange={() => onChange(one)} />
            {WORDS.tools[one]}
          </label>
        ))}
      </div>
    </div>
  )
}
