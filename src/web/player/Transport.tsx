/** The bar below the tile diagram: play, step, speed, and a scrubber that shows each node's history. */
import { memo, type ReactNode } from 'react'
import { type Controller, useMotion, usePlayerState } from './controller.ts'
import type { PlayerScene } from './messages.ts'
import { WORDS } from './words.ts'

interface TransportProps {
  readonly controller: Controller
  readonly scene: PlayerScene
}

const MAX_NAMES = 6
const SPEEDS = [0.25, 0.5, 1, 2, 4, 16]
const ICONS = {
  back: 'M3 3h2v10H3zM13 3v10L6 8z',
  next: 'M11 3h2v10h-2zM3 3v10l7-5z',
  play: 'M4.5 2.5v11L14 8z',
  pause: 'M3.5 3h3v10h-3zM9.5 3h3v10h-3z',
}

export function Transport({
  controller,
  scene,
  hasLanes,
}: TransportProps & { readonly hasLanes: boolean }): ReactNode {
  const { speed } = usePlayerState(controller)
  return (
    <div className="sbp-transport">
      <div className="keys">
        <Key icon="back" onClick={() => controller.step(-1)} />
        <PlayKey controller={controller} />
        <Key icon="next" onClick={() => controller.step(1)} />
      </div>
      <div
        className="scrub"
        style={{ height: hasLanes ? Math.max(44, 15 * Math.min(MAX_NAMES, scene.nodes.length)) : 24 }}
      >
        {hasLanes ? <Lanes scene={scene} /> : <hr />}
        <Scrubber controller={controller} scene={scene} />
      </div>
      <div className="clock">
        <Clock controller={controller} scene={scene} />
        <select
          aria-label={WORDS.speed}
          value={speed}
          onChange={({ target }) => controller.setSpeed(+target.value)}
        >
          {SPEEDS.map((one) => (
            <option key={one} value={one}>
              {WORDS.speedOf(one)}
            </option>
          ))}
        </select>
      </div>
    </div>
  )
}

export function PlayKey({ controller }: Pick<TransportProps, 'controller'>): ReactNode {
  const { isPlaying } = usePlayerState(controller)
  return (
    <Key
      icon={isPlaying ? 'pause' : 'play'}
      onClick={() => (isPlaying ? controller.pause() : controller.play())}
    />
  )
}

function Key({ icon, onClick }: { readonly icon: keyof typeof ICONS; onClick(): void }): ReactNode {
  return (
    <button type="button" className={`sbp-round ${icon}`} aria-label={WORDS[icon]} onClick={onClick}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={ICONS[icon]} />
      </svg>
    </button>
  )
}

/** The axis counts steps, so busy periods get more room. It grows in leaps, so that the lanes rarely move. */
function spanOf({ steps }: PlayerScene): number {
  return Math.ceil(16 * 1.5 ** Math.ceil(Math.log(Math.max(1, (steps + 2) / 16)) / Math.log(1.5)))
}

const Lanes = memo(function Lanes({ scene }: Pick<TransportProps, 'scene'>): ReactNode {
  const { nodes, steps, history } = scene
  const span = spanOf(scene)
  const height = 50 / nodes.length
  const bar = Math.min(10, height * 0.8)
  const extent = (list: readonly { readonly from: number }[], i: number) => ({
    x: list[i]!.from,
    width: (list[i + 1]?.from ?? steps + span / 200) - list[i]!.from,
  })
  const partition = history.partitions.findLast(({ isOn }) => isOn)
  return (
    <div aria-hidden="true">
      <div className="names">
        {nodes.length <= MAX_NAMES && nodes.map(({ name }) => <span key={name}>{name}</span>)}
      </div>
      {partition && (
        <span className="band-name" style={{ left: `${Math.min(82, (100 * partition.from) / span)}%` }}>
          {WORDS.partitionBand}
        </span>
      )}
      <svg viewBox={`0 -8 ${span} 58`} preserveAspectRatio="none" aria-hidden="true">
        {history.partitions.map(
          ({ from, isOn }, i, all) =>
            isOn && <rect key={from} className="band" {...extent(all, i)} y={-7} height={2.5} />,
        )}
        {history.lanes.map((lane, row) => (
          <g key={nodes[row]!.name} transform={`translate(0 ${(row + 0.5) * height})`}>
            <rect className="rail" width={span} y={-0.5} height={1} />
            {lane.map(({ from, hue, look }, i) => {
              const thickness = look === 'down' ? 1.5 : look === 'paused' ? bar / 2 : bar
              const className = `stretch ${look} h-${hue}`
              return (
                <rect
                  key={from}
                  className={className}
                  {...extent(lane, i)}
                  y={-thickness / 2}
                  height={thickness}
                />
              )
            })}
          </g>
        ))}
        {[...new Set(history.violations)].map((step) => (
          <path key={step} className="violation" d={`M${step} -8V50`} />
        ))}
      </svg>
    </div>
  )
})

function Scrubber({ controller, scene }: TransportProps): ReactNode {
  const { position } = useMotion(controller)
  const span = spanOf(scene)
  return (
    <>
      <div className="head" style={{ left: `${(100 * position) / span}%` }} />
      <input
        type="range"
        max={span}
        step="any"
        value={scene.at}
        aria-label={WORDS.position}
        aria-valuetext={WORDS.stepOf(scene.at, scene.steps)}
        onChange={({ target }) => void controller.seek(+target.value)}
        onKeyDown={(event) => {
          if (!event.key.startsWith('Arrow')) return
          event.preventDefault()
          controller.step(/Right|Up/.test(event.key) ? 1 : -1)
        }}
      />
    </>
  )
}

function Clock({ controller, scene }: TransportProps): ReactNode {
  const { timeUs } = useMotion(controller)
  return <b>{scene.isStepwise ? WORDS.stepOf(scene.at, scene.steps) : WORDS.time(timeUs)}</b>
}
