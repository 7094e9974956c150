/** The debugger screen, which steps through a trace in both directions and can branch at any step. */

import { use, useState } from 'react'
import { type Line, plain, toned } from '../../src/base/view.ts'
import { wrapSpans } from '../../src/draw/wrap.ts'
import { StoryProblem } from '../../src/run/story/story.ts'
import { ScenarioProblem } from '../../src/scenario/problem.ts'
import { programName } from '../../src/workspace/programName.ts'
import { type Choice, choiceText } from '../../src/world/choice.ts'
import { Cursor } from '../components/Cursor.tsx'
import { Frame, Lines } from '../components/Frame.tsx'
import { moreLines, Reading } from '../components/Reading.tsx'
import { Styled } from '../components/Styled.tsx'
import { type NamedWalk, StoryCannotContinue, violationPosition, type Walk } from '../course/walk.ts'
import { useCopy } from '../hooks/clipboard.ts'
import { useIsFront } from '../hooks/front.ts'
import { everyAction, useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useNotice } from '../hooks/notice.ts'
import { SizeContext, useRoom } from '../hooks/room.ts'
import { progressLine } from '../lines/progressLine.ts'
import { EMPTY_PROMPT, type Prompt, press, promptLine } from '../lines/prompt.ts'
import { isShown, NO_FILTER, stopsOf, type TimelineFilter, ZOOMS } from '../lines/story/timeline.ts'
import { KEYS, labelled } from '../terminal/keys.ts'
import { Choose } from './Choose.tsx'
import { Help } from './Help.tsx'
import { StoryFilter } from './StoryFilter.tsx'
import { PARTS, type Part, useStoryPage } from './storyPage.ts'

interface DebuggerProps {
  readonly where: readonly string[]
  /** The available traces. The first is shown initially. */
  readonly stories: readonly [NamedWalk, ...NamedWalk[]]
  /** Saves a trace under a name and returns a message for the learner. */
  readonly saveStory: (name: string, text: string) => Line
  /** An initial notice about the trace, such as an explanation of why its replay stopped early. */
  readonly notice?: string | null
  /** Called with the current branch if the learner leaves the debugger while viewing a branch. */
  readonly leftOnBranch?: (branch: Walk) => void
}

/**
 * A trace that is open in the debugger, with the learner's position in it. `isBranch` is true if the trace
 * was created in the debugger.
 */
interface OpenStory extends NamedWalk {
  readonly at: number
  readonly isBranch: boolean
}

export function Debugger({
  where,
  stories: first,
  saveStory,
  notice: initialNotice = null,
  leftOnBranch,
}: DebuggerProps) {
  const { show, back } = useNavigation()
  const copy = useCopy()
  const isFront = useIsFront()
  const [notice, say] = useNotice(initialNotice === null ? null : toned('warn', initialNotice))
  const [{ stories, current }, setStories] = useState(() => ({
    stories: first.map((one): OpenStory => ({ ...one, at: one.walk.steps.length, isBranch: false })),
    current: 0,
  }))
  const [filter, setFilter] = useState<TimelineFilter>(NO_FILTER)
  const [part, setPart] = useState<Part>('both')
  /** The state of the "save as" prompt, or null if it is closed. */
  const [name, setName] = useState<Prompt | null>(null)
  const { width, height } = useRoom(name === null ? 0 : 1)
  const story = stories[current]!
  const { walk, at, isBranch } = story
  const last = walk.steps.length
  const page = useStoryPage({ walk, at, filter, part, width, height })

  // Navigation

  const change = (to: Partial<OpenStory>): void =>
    setStories({ stories: stories.with(current, { ...story, ...to }), current })
  const go = (to: number): void => change({ at: Math.max(0, Math.min(last, to)) })
  /** Returns a handler that moves by `by` visible steps. */
  const stepBy = (by: number) => (): void => {
    const stops = stopsOf(walk.steps, filter)
    const here = by > 0 ? stops.findLastIndex((stop) => stop <= at) : stops.findIndex((stop) => stop >= at)
    go(stops[Math.max(0, Math.min(stops.length - 1, here + by))]!)
  }
  /**
   * Moves to the nearest step in direction `by` that satisfies the predicate `is`. If there is no such step,
   * shows the message `none`.
   */
  const find = (by: 1 | -1, is: (step: Walk['steps'][number]) => boolean, none: string): void => {
    for (let step = at - 1 + by; step >= 0 && step < last; step += by)
      if (is(walk.steps[step]!)) {
        if (!isShown(walk.steps[step]!, filter)) say('The filter hides this step. f changes the filter.')
        return go(step + 1)
      }
    say(none)
  }
  const findSameNode = (by: 1 | -1) => (): void => {
    const node = walk.steps[at - 1]?.node ?? walk.steps[at]?.node ?? null
    if (node === null) return say('This step belongs to no node. Walk to one that does.')
    find(
      by,
      (step) => step.node === node,
      `Nothing happens at ${node} ${by > 0 ? 'after' : 'before'} this step.`,
    )
  }
  const toBreaking = (): void => {
    const place = violationPosition(walk)
    if (place === null) return say('No property is broken at the end of this story.')
    go(place)
    const broken = walk.sightAt(place).properties.find(({ kind }) => kind === 'broken')
    say(toned('bad', `${broken?.property} is broken from here on.`))
  }

  // Branches

  /** Runs `work`, showing expected failures as a notice and rethrowing any other error. */
  const attempt = async (work: () => Promise<void>): Promise<void> => {
    try {
      await work()
    } catch (error) {
      if (!(error instanceof ScenarioProblem || error instanceof StoryCannotContinue)) throw error
      say(toned('warn', error.message))
    }
  }
  const branch = (): void => {
    say('Looking what can happen here ...')
    void attempt(async () => {
      const next = await walk.nextAt(at)
      if (!isFront()) return
      say(null)
      const says = next.length === 0 ? 'Nothing can happen any more.' : 'What happens next?'
      const take = (index: number): void => void attempt(() => follow(next[index]!))
      show(
        <Choose
          where={[...where, `after step ${at}`]}
          says={says}
          items={next.map(choiceText)}
          choose={take}
        />,
      )
    })
  }
  const follow = async (choice: Choice): Promise<void> => {
    say('Playing it ...')
    const taken = await walk.take(at, choice)
    const next = { walk: taken, at: taken.steps.length, isBranch: true }
    setStories(({ stories: now }) => {
      // Continuing from the end of a branch extends it instead of creating a new one.
      if (isBranch && at === last) return { stories: now.with(current, { ...story, ...next }), current }
      const number = now.filter((one) => one.isBranch).length + 1
      return {
        stories: [...now, { ...next, name: `branch ${number}, from step ${at}` }],
        current: now.length,
      }
    })
    say('Enter goes on. O is the original, s saves this story under a name.')
  }
  const switchTo = (index: number): void => setStories((now) => ({ ...now, current: index }))

  // Saving and copying

  const save = (as: string): void => {
    try {
      const message = saveStory(as, walk.text())
      if (isBranch && message[0]?.tone === 'good') change({ name: as })
      say(message)
    } catch (error) {
      if (!(error instanceof StoryProblem || error instanceof StoryCannotContinue)) throw error
      say(toned('warn', error.message))
    }
  }
  const copyToken = (to: number, what: string) => (): void => {
    const token = walk.token(to)
    if (token === null) return say('The story of a scenario has no token. Its file replays it.')
    const message = copy(token, what)
    const linesAt = (room: number): Line[] => [
      ...wrapSpans(message, room),
      plain(''),
      ...(token.match(new RegExp(`.{1,${room}}`, 'g')) ?? []).map(plain),
      plain(''),
      ...wrapSpans(
        plain(`${programName()} debug TOKEN walks it, ${programName()} replay TOKEN prints it.`),
        room,
      ),
    ]
    show(<Reading title="Token" linesAt={linesAt} />)
  }

  useKeys(
    'world',
    {
      left: stepBy(-1),
      right: stepBy(1),
      pageUp: stepBy(-10),
      pageDown: stepBy(10),
      first: () => go(0),
      last: () => go(last),
      fault: () => find(1, (step) => step.isFault, 'No fault comes after this step.'),
      faultBack: () => find(-1, (step) => step.isFault, 'No fault comes before this step.'),
      own: findSameNode(1),
      ownBack: findSameNode(-1),
      breaking: toBreaking,
      branch,
      branches() {
        const items = stories.map(
          (one, i) => `${one.name}, ${one.walk.steps.length} steps${i === current ? ' (here)' : ''}`,
        )
        show(<Choose where={[...where, 'branches']} says="Which story?" items={items} choose={switchTo} />)
      },
      original: () => switchTo(0),
      save: () => setName(EMPTY_PROMPT),
      copy: copyToken(last, 'the token of this story'),
      copyHere: copyToken(at, `the token of this story up to step ${at}`),
      filter: () =>
        show(<StoryFilter where={[...where, 'filter']} walk={walk} filter={filter} changed={setFilter} />),
      faultsOnly: () => setFilter({ ...filter, faultsOnly: !filter.faultsOnly }),
      zoomIn: () => setFilter({ ...filter, zoom: ZOOMS[ZOOMS.indexOf(filter.zoom) + 1] ?? filter.zoom }),
      zoomOut: () => setFilter({ ...filter, zoom: ZOOMS[ZOOMS.indexOf(filter.zoom) - 1] ?? filter.zoom }),
      split: () => setPart(PARTS[(PARTS.indexOf(part) + 1) % PARTS.length]!),
      section: () => page.nextSection(1),
      sectionBack: () => page.nextSection(-1),
      up: () => page.scroll(-1),
      down: () => page.scroll(1),
      back() {
        back()
        if (isBranch) leftOnBranch?.(walk)
      },
      help: () => show(<Help about={HELP} />),
    },
    { isActive: name === null },
  )
  const naming = (key: Parameters<typeof press>[1]): void => {
    const { prompt, submitted, left } = press(name ?? EMPTY_PROMPT, key, () => [])
    setName(left || submitted !== null ? null : prompt)
    if (submitted !== null) save(submitted)
  }
  useKeys('prompt', everyAction('prompt', naming), {
    isActive: name !== null,
    typed: (text) => naming({ name: text, text: text.replace(/\s/g, '') }),
  })

  const seen = [
    ...(stories.length > 1 ? [story.name] : []),
    ...(filter.zoom === 'steps' ? [] : [filter.zoom]),
    ...(filter.faultsOnly ? ['faults only'] : []),
    ...hiddenText(filter),
  ]
  // The progress bar marks crashes, partitions and recoveries. It doesn't mark message faults such as losses,
  // because there are too many of them.
  const parts = walk.steps.map(({ isFault, types }, i) =>
    isFault && types.length === 0 ? 'broken' : i < at ? 'done' : 'open',
  )
  return (
    <Frame
      where={width < 60 ? [seen[0] ?? where.at(-1) ?? ''] : [...where, ...seen]}
      status={`step ${at} of ${last}`}
      progress={progressLine(parts, at === 0 ? null : at - 1, width)}
      below={page.below > 0 ? `${moreLines(page.below)}: ↓` : ''}
      keys={name === null ? KEYS.world : labelled('prompt', NAMING)}
      notice={notice}
      bar={name !== null && <NameBar name={name} />}
    >
      <Lines lines={page.lines} />
    </Frame>
  )
}

const HELP = ['world', 'filter', 'choose'] as const

/** Footer labels for the "save as" prompt, which has no completion, history or scrolling. */
const NAMING = { submit: 'save', complete: '', older: '', pageUp: '' }

function hiddenText({ hiddenNodes, hiddenTypes }: TimelineFilter): string[] {
  const hidden = [...hiddenNodes, ...hiddenTypes]
  return hidden.length === 0 ? [] : [`without ${hidden.join(' ')}`]
}

function NameBar({ name }: { readonly name: Prompt }) {
  const { columns, rows } = use(SizeContext)
  const { line, cursor } = promptLine(name, ' save as: ', columns)
  return (
    <>
      <Styled line={line} />
      <Cursor x={Math.min(cursor, columns - 1)} y={rows - 2} />
    </>
  )
}
