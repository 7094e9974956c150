/** The tabs beside the tile diagram: the latest logs and events, the pictures of the run, and the verdicts of its properties. */
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react'
import type { Controller } from './controller.ts'
import { Events } from './Events.tsx'
import { Logs } from './Logs.tsx'
import type { PanelName, PlayerReply, PlayerScene } from './messages.ts'
import { Outputs } from './Outputs.tsx'
import { WORDS } from './words.ts'

interface PanelsProps {
  readonly controller: Controller
  readonly scene: PlayerScene
}

/** A picture is redrawn at most this often, because drawing it delays the next frame. */
const REDRAW_MS = 400

export function Panels({ controller, scene }: PanelsProps): ReactNode {
  const [chosen, choose] = useState<PanelName | null>(null)
  const id = useId()
  const names = [null, ...scene.panels]
  const current = names.includes(chosen) ? chosen : null
  const onKeyDown = ({ key, currentTarget }: KeyboardEvent): void => {
    const by = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? names.length - 1 : 0
    const to = (names.indexOf(current) + by) % names.length
    choose(names[to] ?? null)
    currentTarget.querySelectorAll('button')[to]?.focus()
  }
  return (
    <>
      <div className="sbp-tabs" role="tablist" aria-label={WORDS.views} onKeyDown={onKeyDown}>
        {names.map((name) => (
          <button
            key={name}
            type="button"
            role="tab"
            id={`${id}${name}`}
            aria-selected={name === current}
            tabIndex={name === current ? 0 : -1}
            onClick={() => choose(name)}
          >
            {name === null ? WORDS.now : WORDS.panels[name]}
          </button>
        ))}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the panel scrolls */}
      <div className="sbp-panel" role="tabpanel" aria-labelledby={`${id}${current}`} tabIndex={0}>
        {current === null ? (
          <>
            <Logs scene={scene} />
            <Events scene={scene} count={scene.nodes.some(({ log }) => log !== null) ? 4 : 12} />
          </>
        ) : (
          <Drawn key={current} controller={controller} scene={scene} name={current} />
        )}
      </div>
    </>
  )
}

/** A panel that the engine draws. */
function Drawn({ controller, name }: PanelsProps & { readonly name: PanelName }): ReactNode {
  const [reply, setReply] = useState<PlayerReply>({})
  const element = useRef<HTMLDivElement>(null)
  useEffect(() => {
    let [drawn, isOpen]: [PlayerScene | null, boolean] = [null, true]
    const redraw = async (): Promise<void> => {
      if (!isOpen) return
      if (drawn !== controller.state.scene) {
        drawn = controller.state.scene
        setReply(await controller.ask({ kind: 'panel', name, width: element.current!.clientWidth }))
      }
      setTimeout(redraw, REDRAW_MS)
    }
    void redraw()
    return () => {
      isOpen = false
    }
  }, [controller, name])
  const rank = { broken: 0, open: 1, holds: 1 }
  return (
    <div ref={element}>
      {reply.problem && <p className="none">{reply.problem}</p>}
      <Outputs outputs={reply.output ?? []} />
      {reply.verdicts && (
        <ul className="sbp-verdicts">
          {reply.verdicts
            .toSorted((a, b) => rank[a.kind] - rank[b.kind])
            .map(({ name, says, kind, why }) => (
              <li key={name} className={kind}>
                <b>{name}</b> <em>{WORDS.verdicts[kind]}</em>
                <p>{says}</p>
                {why !== null && <p className="why">{why}</p>}
              </li>
            ))}
        </ul>
      )}
    </div>
  )
}
