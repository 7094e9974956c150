/** The playground page: the gallery, one of its protocols or variants, or a shared run. The address says which. */
import { type ReactNode, useEffect, useRef, useState, useSyncExternalStore } from 'react'
import {
  explanationOf,
  type GalleryEntry,
  invites,
  variantSentence,
} from '../../lessons/gallery/galleryEntry.ts'
import type { Lecture } from '../lecture/lecture.ts'
import { type Controller, usePlayerState } from './controller.ts'
import { Gallery, LessonLink } from './Gallery.tsx'
import { TipPanel, TourPanel } from './Guide.tsx'
import { keptRun, useKeptRun } from './keptRun.ts'
import { LectureTools } from './LectureTools.tsx'
import type { Action, PlayerScene, Start } from './messages.ts'
import { Player } from './Player.tsx'
import { Prompt } from './Prompt.tsx'
import { WORDS } from './words.ts'

interface PlaygroundProps {
  readonly controller: Controller
  readonly gallery: readonly GalleryEntry[]
  readonly lecture: Lecture
}

export function Playground(props: PlaygroundProps): ReactNode {
  const { gallery } = props
  const address = useSyncExternalStore(onHashChange, readAddress)
  // The address selects from the gallery. It never becomes part of a command.
  const [name, rule] = address.split('/')
  const entry = gallery.find((one) => one.name === name)
  const visited = useRef<string>(undefined)
  if (entry !== undefined) visited.current = entry.name
  if (/^sb\d+\./.test(address)) return <Run key={address} {...props} first={{ token: address }} />
  if (entry !== undefined && rule === undefined && entry.steps.length > 0)
    return <Run key={address} {...props} tour={entry} first={stepStart(entry, 0)} />
  if (entry !== undefined && (rule === undefined || entry.variants.some((one) => one.rule === rule))) {
    const lines = [rule === undefined ? entry.cluster : `${entry.cluster} rule.${rule}`]
    return <Run key={address} {...props} first={{ lines, requests: 3 }} />
  }
  return (
    <>
      {address !== '' && (
        <p className="sbp-problem" role="alert">
          {WORDS.unknownProtocol(address.slice(0, 60))}
        </p>
      )}
      <Gallery gallery={gallery} from={address === '' ? visited.current : undefined} />
    </>
  )
}

function onHashChange(listener: () => void): () => void {
  addEventListener('hashchange', listener)
  return () => removeEventListener('hashchange', listener)
}

let lastAddress = ''

/** Ignores the target of the page's skip link. Some chat programs percent-encode the equals sign of a variant. */
function readAddress(): string {
  if (location.hash !== '#main') lastAddress = location.hash.slice(1).replace(/%3D/gi, '=')
  return lastAddress
}

function stepStart({ steps, cards }: GalleryEntry, at: number): Start {
  const tour = cards === 'shown' ? steps.map(({ before, play }) => [...before, ...play]) : []
  return { ...steps[at]!, lines: steps[at]!.before, tour }
}

/** Returns the command with which a tour would do the same. */
function commandOf(action: Action, { nodes, isPartitioned }: PlayerScene): string {
  if (!('node' in action)) return action.kind === 'partition' && isPartitioned ? 'heal' : action.kind
  const { mood } = nodes.find(({ name }) => name === action.node)!
  return `${mood === 'down' ? 'restart' : mood === 'paused' ? 'resume' : action.kind} ${action.node}`
}

interface RunProps extends PlaygroundProps {
  readonly first: Start
  readonly tour?: GalleryEntry
}

function Run({ controller, gallery, lecture, first, tour }: RunProps): ReactNode {
  const { scene, start, busyWith } = usePlayerState(controller)
  const placeAt = (at: number) => ({ at, opened: tour ? stepStart(tour, at) : { ...first } })
  // The history entry remembers the part, for a reload and for the way back from a lesson.
  const [{ at, opened }, setPlace] = useState(() =>
    placeAt(tour?.steps[history.state?.part] ? history.state.part : 0),
  )
  const goTo = (part: number): void => {
    history.replaceState({ part }, '')
    setPlace(placeAt(part))
  }
  useEffect(() => {
    scrollTo(0, 0)
    return () => controller.close()
  }, [controller])
  useEffect(() => {
    const ignored = new Map(gallery.map((one) => [one.name, one.ignored]))
    const kept = keptRun()
    if (kept === null) void controller.open({ ...opened, ignored }, opened.token === undefined)
    else void controller.resume(kept, { ...opened, ignored })
  }, [controller, gallery, opened])
  useKeptRun(controller)
  const isOnTour = tour !== undefined && start !== null
  useEffect(() => {
    controller.intercepts = (action) => {
      const isDue = isOnTour && scene !== null && scene.at === scene.steps
      const isInvited = isDue && invites(tour, at, commandOf(action, scene))
      if (isInvited) goTo(at + 1)
      return isInvited
    }
  })

  // A part stays over when the visitor rewinds it.
  const ended = useRef<Start>(null)
  const isOpen = busyWith !== 'open' && start?.play === opened.play
  if (isOpen && scene !== null && scene.at === scene.steps) ended.current = start
  const isOver = isOpen && ended.current === start
  const endsAtLesson = isOnTour && isOver && at === tour.steps.length - 1

  const entry = gallery.find(({ name }) => name === scene?.program)
  const variants = entry?.variants.filter(({ rule }) => scene!.rules.includes(rule)) ?? []
  const intro = entry && (
    <>
      <h2>{first.token === undefined ? entry.title : WORDS.sharedRun(entry.title)}</h2>
      <p className="lead">
        {[entry.says, ...(isOnTour ? [] : variants.map(variantSentence))].join(' ')}{' '}
        {!endsAtLesson && <LessonLink entry={entry} />}
      </p>
    </>
  )
  const tip =
    isOnTour && start.token === undefined ? (
      <TourPanel
        entry={tour}
        narration={(isOpen && scene?.narration) || ''}
        skip={isOpen && scene ? () => controller.seek(scene.steps) : null}
        at={at}
        goTo={goTo}
        isOver={isOver}
      />
    ) : (
      scene && (
        <TipPanel controller={controller} scene={scene} hasBug={variants.some(({ isSafe }) => !isSafe)}>
          {tour && (
            <button type="button" onClick={() => goTo(at)}>
              {WORDS.backToTour(at + 1)}
            </button>
          )}
        </TipPanel>
      )
    )
  const explain = (property: string): ReactNode => {
    const section = entry && explanationOf(entry, property, scene!.rules)
    if (endsAtLesson && section?.href === entry?.lesson?.href) return null
    return section && <a href={section.href}>{WORDS.explained(section.label)}</a>
  }
  const pick = (rule: string): void => {
    const to = rule === '' ? entry!.name : `${entry!.name}/${rule}`
    if (to === readAddress()) goTo(0)
    else location.assign(`#${to}`)
  }
  // A visitor who has left the tour needs the cards, to inject faults.
  const cards = isOnTour || entry?.cards === 'none' ? entry?.cards : 'shown'
  const rule = variants[0]?.rule ?? ''
  const settings = (rule === '' && tour && tour.steps[at]!.before[0]!.slice(tour.cluster.length).trim()) || ''
  const step = (by: 1 | -1): void => {
    if (!isOnTour) controller.step(by)
    else if (by < 0) goTo(Math.max(0, at - 1))
    else if (isOver && at < tour.steps.length - 1) goTo(at + 1)
    else if (isOpen && scene !== null) void controller.seek(scene.steps)
  }
  return (
    <>
      <Picker
        entry={entry}
        rule={rule}
        settings={settings}
        pick={pick}
        restart={() => (tour ? goTo(0) : pick(rule))}
      >
        <LectureTools
          lecture={lecture}
          step={step}
          rewind={() => (tour ? goTo(0) : void controller.seek(0))}
        />
      </Picker>
      <Player
        hasLinks
        controller={controller}
        intro={intro}
        tip={tip}
        explain={explain}
        cards={cards}
        isGuided={isOnTour && !endsAtLesson}
      />
      <Prompt controller={controller} />
    </>
  )
}

interface PickerProps {
  readonly entry: GalleryEntry | undefined
  readonly rule: string
  /** The settings that the guide has added to the cluster's, if they aren't one of the variants. */
  readonly settings: string
  pick(rule: string): void
  restart(): void
  readonly children: ReactNode
}

function Picker({ entry, rule, settings, pick, restart, children }: PickerProps): ReactNode {
  const groups = Map.groupBy(entry?.variants ?? [], ({ isSafe }) =>
    isSafe ? WORDS.safeVariants : WORDS.bugs,
  )
  return (
    <div className="sbp-picker">
      {/* biome-ignore lint/a11y/useValidAnchor: the empty address is the gallery */}
      <a href="#">← {WORDS.allProtocols}</a>
      <label>
        {WORDS.variant}
        <select
          value={settings || rule}
          disabled={groups.size === 0 && settings === ''}
          onChange={({ target }) => pick(target.value)}
        >
          <option value="">{WORDS.correct}</option>
          {settings !== '' && (
            <option value={settings} disabled>
              {WORDS.changed(settings)}
            </option>
          )}
          {[...groups].map(([label, variants]) => (
            <optgroup key={label} label={label}>
              {variants.map((one) => (
                <option key={one.rule} value={one.rule}>
                  {one.says}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
      </label>
      <button type="button" disabled={entry === undefined} onClick={restart}>
        {WORDS.again}
      </button>
      {children}
    </div>
  )
}
