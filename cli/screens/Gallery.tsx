/** The gallery of protocols, and the screen that plays the tour of one. */
import { useMemo, useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type GalleryEntry, invites } from '../../src/lessons/gallery/galleryEntry.ts'
import { type PlayedPart, playPart } from '../../src/lessons/gallery/playPart.ts'
import type { Course } from '../course/course.ts'
import { newSession } from '../course/kernels/newSession.ts'
import { type NamedWalk, sessionWalk } from '../course/walk.ts'
import { useNavigation } from '../hooks/navigation.ts'
import { Debugger } from './Debugger.tsx'
import type { TourPart } from './debugger/guidePanel.ts'
import { hasMotion } from './debugger/playback.ts'
import { GalleryList } from './GalleryList.tsx'

interface GalleryProps extends Pick<Course, 'lessons' | 'saveStory'> {
  readonly gallery: readonly GalleryEntry[]
}

export function Gallery({ gallery, lessons, saveStory }: GalleryProps) {
  const { show } = useNavigation()
  const open = (entry: GalleryEntry): void => show(<Tour entry={entry} saveStory={saveStory} />)
  return <GalleryList gallery={gallery} lessons={lessons} open={open} />
}

export function Tour({ entry, saveStory }: Pick<Course, 'saveStory'> & { readonly entry: GalleryEntry }) {
  const { visit, back } = useNavigation()
  const [at, setAt] = useState(0)
  const fullScreen = useState(false)
  const { title, says, steps, lesson } = entry
  const { trace, played } = useMemo(() => traceOf(entry, at), [entry, at])
  const following = steps[at + 1]
  const lastButton = lesson === null ? t('back') : t('Read {lesson}', { lesson: lesson.label })
  const tour: TourPart = {
    says: steps[at]?.says ?? says,
    played,
    hasTiles: entry.cards === 'shown',
    ignored: entry.ignored,
    button: following?.button ?? lastButton,
    next() {
      if (following !== undefined) setAt(at + 1)
      else if (lesson === null) back()
      else visit({ kind: 'lesson', id: lesson.id, section: lesson.heading })
    },
    turn: (by) => setAt(Math.max(0, Math.min(at + by, steps.length - 1))),
    fullScreen,
    crashes: (node) => invites(entry, at, `crash ${node}`),
  }
  const part = steps.length === 0 ? [] : [t('Part {step} of {steps}', { step: at + 1, steps: steps.length })]
  return (
    <Debugger key={at} where={[title, ...part]} stories={[trace]} saveStory={saveStory} tour={tour} watches />
  )
}

/** Runs the tour up to the end of part `at`. With motion, the trace opens where that part begins. */
function traceOf({ steps, cluster }: GalleryEntry, at: number): { trace: NamedWalk; played: PlayedPart } {
  const session = newSession()
  for (const line of steps[at]?.before ?? [cluster]) session.execute(line)
  const played = playPart(session, steps[at] ?? { play: [] })
  const trace = { name: t('this run'), walk: sessionWalk(session)!, ...(hasMotion() && { at: played.from }) }
  return { trace, played }
}
