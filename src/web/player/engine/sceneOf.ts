/** Reduces the live view at the playhead to what the page draws, with a bound on every list and text. */
import { say, sayLive, sayScene, t } from '../../../core/base/text/language.ts'
import { commaList } from '../../../core/base/text/phrasing.ts'
import { ellipsize } from '../../../core/base/text/text.ts'
import type { LiveEvent, LiveView } from '../../../core/base/views/liveView.ts'
import type { SpaceTime } from '../../../core/base/views/spaceTime.ts'
import { sceneWithClocks } from '../../../core/draw/figure/sceneAt.ts'
import { eventText } from '../../../core/draw/live/eventText.ts'
import { pictureKinds } from '../../../core/draw/pictures/runPicture.ts'
import { arrowText, saySpaceTime } from '../../../core/draw/spaceTime/spaceTimeWords.ts'
import { ideaOf } from '../../../core/ideas/ideaOf.ts'
import { playNext } from '../../../core/run/playback.ts'
import { isPartitioned, isSlowNode } from '../../../core/world/faults/links.ts'
import { choiceSentence } from '../../../core/world/stepWording.ts'
import type { PlayedPart } from '../../../lessons/gallery/playPart.ts'
import type { PlayerScene } from '../messages.ts'
import { cutOffNodes } from './choicesFor.ts'
import { outputOf } from './panels.ts'
import type { Playhead } from './playhead.ts'

const MAX = { rules: 12, events: 12, notes: 3 }
const IDEA_WIDTH = 300

export function sceneOf(playhead: Playhead, english: LiveView, part: PlayedPart | null): PlayerScene {
  const { recording, at, world, isStepwise } = playhead
  const view = sayLive(english)
  const { model, origin } = recording
  const drawn = sayScene(sceneWithClocks(recording, at, english))
  const cue = part?.cues[at - part.from]
  const away = cutOffNodes(view)
  const inFlight = new Map(
    view.inFlight.map(({ id, sentUs, dueUs, isRepeat }) => [id, { sentUs, dueUs, isRepeat }]),
  )
  return {
    ...drawn,
    program: origin.program,
    rules: origin.rules.slice(0, MAX.rules),
    at,
    steps: recording.steps,
    isStepwise,
    isIdle: playhead.isAtEnd && playNext(model, world, Number.POSITIVE_INFINITY) === null,
    takesRequests: recording.takesRequests,
    nodes: drawn.nodes.map((node, i) => ({
      ...node,
      timer: view.nodes[i]!.timer,
      isCutOff: away.includes(node.name),
      isSlow: isSlowNode(world, node.name),
    })),
    messages: drawn.messages.flatMap((one) =>
      inFlight.has(one.id) ? [{ ...one, ...inFlight.get(one.id)! }] : [],
    ),
    isPartitioned: isPartitioned(world),
    narration: ellipsize(cue?.sentence ?? '', 400),
    events: (isStepwise ? stepEvents(playhead, view.events) : timedEvents(view.events))
      .slice(-MAX.events)
      .map((event) => ({ ...event, text: ellipsize(event.text, 200) }))
      .reverse(),
    notes: view.notes.slice(0, MAX.notes).map((note) => ellipsize(note, 200)),
    violations: recording.violations
      .filter(({ step }) => step <= at)
      .map((one) => ({ ...one, says: say(one.says), why: ellipsize(say(one.why), 500) })),
    history: recording.history,
    idea:
      part?.diagram && at <= part.from + part.cues.length
        ? diagramAt(part.diagram, at, cue?.since ?? at)
        : ideaAt(playhead),
    panels: [
      ...(view.ring === null ? [] : ['ring' as const]),
      ...pictureKinds(recording),
      'timeline',
      'properties',
    ],
  }
}

function ideaAt({ recording, at }: Playhead): PlayerScene['idea'] {
  const idea = ideaOf(recording, at)
  if (idea === null) return null
  return { title: idea.title, outputs: outputOf({ kind: 'picture', picture: idea.picture }, IDEA_WIDTH) }
}

function diagramAt(english: SpaceTime, at: number, since: number): PlayerScene['idea'] {
  const diagram = saySpaceTime(english)
  const sent = diagram.arrows.filter((arrow) => arrow.sent <= at).map(arrowText)
  const outputs = [{ diagram, at, since, alt: commaList([...new Set(sent)]) }]
  return { title: t('Who sends what to whom'), outputs }
}

function timedEvents(events: readonly LiveEvent[]): PlayerScene['events'] {
  return events.map((event) => ({ when: event.timeUs, text: eventText(event) }))
}

/** In a stepwise run the order of deliveries is the point, so a step without an event is listed too. */
function stepEvents({ at, recording }: Playhead, events: readonly LiveEvent[]): PlayerScene['events'] {
  const from = Math.max(0, at - MAX.events)
  return recording.moments.slice(from, at).map(({ choice }, i) => {
    const when = from + i + 1
    const own = events.filter((event) => event.at === when)
    const cause = own.length === 0 || choice.kind === 'deliver' ? [say(choiceSentence(choice))] : []
    return { when, text: [...cause, ...own.map(eventText)].join('; ') }
  })
}
