/** The forms of `show` that draw a picture of state, and `explore`'s `show=KIND`. */

import { catchError } from '../../base/errors.ts'
import { sentence } from '../../base/text/localizableText.ts'
import type { Verdict } from '../../base/verdict.ts'
import type { StatePicture, StatePictureView } from '../../base/views/statePicture.ts'
import { linesView, toned, type View } from '../../base/views/view.ts'
import { fieldNames, fieldsPicture } from '../../draw/pictures/fieldsPicture.ts'
import { logsPicture } from '../../draw/pictures/logsPicture.ts'
import { type NamedState, PictureProblem, type RecordedRun } from '../../draw/pictures/recordedRun.ts'
import { PICTURE_KINDS, type PictureKind, pictureKinds, runPicture } from '../../draw/pictures/runPicture.ts'
import { spansPicture } from '../../draw/pictures/spansPicture.ts'
import { treePicture } from '../../draw/pictures/treePicture.ts'
import { votesPicture } from '../../draw/pictures/votesPicture.ts'
import { ideaOf } from '../../ideas/ideaOf.ts'
import { replay } from '../../run/replay.ts'
import type { Choice } from '../../world/choice.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Session } from '../session.ts'
import { endOf, millisOf, nearest, oneOf, textsOf } from '../words.ts'
import { savedRun } from './compare.ts'

type ShownKind = PictureKind | 'idea'

export const PICTURE_USAGE =
  'show log at POINT..., show state [FIELD...] at POINT..., show votes, show spans [from TIME], show tree [NODE [all]]'

export const PICTURE_HELP =
  'A POINT is start, now, a step number, or a name from save. show votes draws the quorums of each ballot, show spans draws leases and leaders over time, and show tree draws how a node decided, or its znodes. show idea draws the picture that explains the protocol, such as its ring or its high watermark.'

/** Returns how many of `show`'s arguments a picture uses, or null if they don't ask for a picture. */
export function pictureWords(words: readonly Word[]): number | null {
  const [topic, ...rest] = textsOf(words)
  if (topic === 'log') return rest[0] === 'at' ? words.length : null
  if (topic === 'state') return rest.includes('at') ? words.length : null
  return topic === 'votes' || topic === 'idea' ? 1 : topic === 'spans' || topic === 'tree' ? 3 : null
}

/** Reads the `from TIME` that may follow a topic, as in `timeline from 20ms`. */
export function startTimeMs(words: readonly Word[]): number | undefined {
  const [, keyword, time] = words
  if (keyword === undefined) return undefined
  oneOf(keyword, ['from'], 'word here')
  if (time === undefined)
    throw new ScenarioProblem(endOf(words), 'expected a start time, such as 20ms', '20ms')
  return millisOf(time)
}

export function pictureView(session: Session, words: readonly Word[]): View {
  const topic = words[0]!
  const kind = kindOf(session, topic)
  const picture = catchError(PictureProblem, () => pictureOf(session, kind, words))
  if (!(picture instanceof PictureProblem)) return { kind: 'picture', picture }
  throw new ScenarioProblem((kind === 'tree' ? (words[1] ?? topic) : topic).column, picture.message)
}

/** Parses the name of a picture. Throws `ScenarioProblem` if the current protocol doesn't have it. */
export function kindOf(session: Session, word: Word): ShownKind {
  const kind = oneOf(word, [...PICTURE_KINDS, 'idea'] as const, 'picture')
  const hasIdea = ideaOf(session.current, 0) !== null
  const kinds: ShownKind[] = [...pictureKinds(session.current), ...(hasIdea ? ['idea' as const] : [])]
  if (kinds.includes(kind)) return kind
  const { program } = session.current.origin
  throw new ScenarioProblem(
    word.column,
    kind === 'idea'
      ? sentence`${program} has no picture of its own for "show idea"; its pictures are ${kinds.join(', ')}`
      : sentence`${program} has no ${kind} to draw; its pictures are ${kinds.join(', ')}`,
  )
}

function pictureOf(session: Session, kind: ShownKind, words: readonly Word[]): StatePicture {
  const run = session.current
  const [, first, second] = words
  switch (kind) {
    case 'idea':
      return ideaView(run).picture
    case 'votes':
      return votesPicture(run)
    case 'spans': {
      const fromMs = startTimeMs(words)
      if (fromMs === undefined) return spansPicture(run)
      if (fromMs * 1000 > session.world.timeUs)
        throw new ScenarioProblem(
          second!.column,
          sentence`this run ends at ${session.world.timeUs / 1000} ms`,
        )
      return spansPicture(run, fromMs)
    }
    case 'tree': {
      const node = first && oneOf(first, run.model.cluster.names, 'node')
      if (second !== undefined) oneOf(second, ['all'], 'word here')
      return treePicture(run, node, second === undefined)
    }
    case 'log':
      return logsPicture(statesAt(session, words, 1))
    case 'state': {
      const at = words.findLastIndex(({ text }) => text === 'at')
      const states = statesAt(session, words, at)
      const known = fieldNames(states)
      const fields = words
        .slice(1, at)
        .map(({ text, column }) => oneOf({ text: text.replace(/^"(.+)"$/, '$1'), column }, known, 'field'))
      return fieldsPicture(states, [...new Set(fields)])
    }
  }
}

function ideaView(run: RecordedRun): StatePictureView {
  const idea = ideaOf(run, run.moments.length)
  if (idea === null)
    throw new PictureProblem("the nodes' state no longer has the fields that this picture draws")
  return { kind: 'picture', picture: idea.picture }
}

/** Resolves the points that follow the word `at`. */
function statesAt(session: Session, words: readonly Word[], at: number): NamedState[] {
  if (at === words.length - 1)
    throw new ScenarioProblem(
      endOf(words),
      sentence`expected the points to compare: ${pointNames(session).join(', ')}, or a step number`,
      'start now',
    )
  const { model, worlds, moments } = session.current
  return words.slice(at + 1).map(({ text, column }): NamedState => {
    if (session.saved.has(text)) {
      const saved = savedRun(session, text, column)
      return { name: text, model: saved.model, world: saved.worlds.at(-1)! }
    }
    if (text === 'start' || text === 'now')
      return { name: text, model, world: worlds.at(text === 'now' ? -1 : 0)! }
    if (!/^\d+$/.test(text))
      throw new ScenarioProblem(
        column,
        sentence`no point is called "${text}"; use ${pointNames(session).join(', ')} or a step number, or name a point with "save NAME"`,
        nearest(text, pointNames(session)),
      )
    if (Number(text) > moments.length)
      throw new ScenarioProblem(
        column,
        sentence`this run has ${moments.length} steps`,
        String(moments.length),
      )
    return { name: `step ${Number(text)}`, model, world: worlds[Number(text)]! }
  })
}

function pointNames(session: Session): string[] {
  return [...new Set(['start', ...session.saved.keys(), 'now'])]
}

/** Completes the words that follow a picture's name. */
export function completePicture(session: Session, topic: string, rest: readonly string[]): readonly string[] {
  const { run } = session
  if (run === null) return []
  if (topic === 'spans') return rest.length === 0 ? ['from'] : []
  if (topic === 'tree') return rest.length === 0 ? run.model.cluster.names : rest.length === 1 ? ['all'] : []
  if (topic !== 'log' && topic !== 'state') return []
  const at = rest.lastIndexOf('at')
  if (at >= 0) return pointNames(session).filter((name) => !rest.slice(at).includes(name))
  if (topic === 'log') return rest.length === 0 ? ['at'] : []
  const fields = fieldNames(
    [run.worlds[0]!, session.world].map((state) => ({ model: run.model, world: state })),
  )
  const words = fields.map((name) => (name.includes(' ') ? `"${name}"` : name))
  return ['at', ...words.filter((name) => !rest.includes(name))]
}

/** Draws the first counterexample of a search that started in the current state. Returns null if there is none. */
export function counterexamplePicture(
  session: Session,
  kind: ShownKind,
  verdicts: readonly Verdict<Choice>[],
): View | null {
  const { model, worlds, moments } = session.current
  const isReachability = (name: string): boolean =>
    model.properties.some((one) => one.name === name && one.judge.kind === 'sometimes')
  const found = verdicts.find(({ kind, property }) => kind === 'broken' && !isReachability(property))
  if (found?.kind !== 'broken') return null
  const more = replay(model, session.world, found.trace)
  const run = {
    model,
    worlds: [...worlds, ...more.worlds.slice(1)],
    moments: [...moments, ...more.moments],
    about: [found.property],
  }
  const view = catchError(PictureProblem, () =>
    kind === 'idea' ? ideaView(run) : runPicture(kind, run, moments.length),
  )
  // The verdict may have taken minutes, so it must not be lost with its picture.
  return view instanceof PictureProblem ? linesView(toned('warn', `No picture: ${view.message}.`)) : view
}
