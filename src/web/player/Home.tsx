/** The home page's cluster: Raft at work, with a button that crashes its leader. */
import { type ReactNode, useEffect } from 'react'
import { t } from '../../core/base/text/language.ts'
import { HOME_CLUSTER, HOME_LEGEND } from '../../lessons/gallery/galleryEntry.ts'
import { type Controller, usePlayerState } from './controller.ts'
import { Events } from './Events.tsx'
import { LiveTileDiagram } from './LiveTileDiagram.tsx'
import { Logs } from './Logs.tsx'
import type { Start } from './messages.ts'
import { PlayKey } from './Transport.tsx'
import { leaderOf } from './tips.ts'
import { WORDS } from './words.ts'

const HOME_START: Start = { lines: HOME_CLUSTER, requests: 500 }

interface HomeProps {
  readonly controller: Controller
  /** The export's picture of the cluster, which stays until the engine has started. */
  readonly still: string
}

export function Home({ controller, still }: HomeProps): ReactNode {
  const { scene, problem } = usePlayerState(controller)
  useEffect(() => void controller.open(HOME_START, true), [controller])
  useEffect(() => {
    if (problem === WORDS.atLimit) void controller.open(HOME_START, true)
  }, [controller, problem])
  if (scene === null && problem !== null) return <div className="sbp-waiting">{problem}</div>
  if (scene === null) return <div dangerouslySetInnerHTML={{ __html: still }} />
  const leader = leaderOf(scene)
  const down = scene.nodes.filter(({ mood }) => mood === 'down').length
  const hasMajority = 2 * down < scene.nodes.length
  return (
    <div className="home-grid">
      <div className="home-intro">
        <p role="status">
          {!hasMajority ? WORDS.homeNoMajority : leader ? WORDS.homeLeader(leader) : WORDS.homeElecting}
        </p>
        <div>
          <button
            type="button"
            className="primary"
            aria-disabled={leader === undefined}
            onClick={() => leader && controller.act({ kind: 'crash', node: leader })}
          >
            {WORDS.crashLeader}
          </button>
          {down > 0 && (
            <button type="button" onClick={() => controller.act({ kind: 'repair' })}>
              {WORDS.restartAll}
            </button>
          )}
          <PlayKey controller={controller} />
        </div>
      </div>
      <div className="home-stage">
        <LiveTileDiagram controller={controller} tool="crash" />
      </div>
      <div className="home-side">
        <p className="facts">{t(HOME_LEGEND)}</p>
        <Logs scene={scene} />
        <Events scene={scene} />
      </div>
    </div>
  )
}
