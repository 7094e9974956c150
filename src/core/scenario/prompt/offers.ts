/** Chooses the few lines that are worth typing next. Each runs as it stands. */
import { type LocalizableText, prose, sentence } from '../../base/text/localizableText.ts'
import { applyNextDue } from '../../run/due.ts'
import { hasFaultyLink } from '../../world/faults/links.ts'
import { listFaultyRules } from '../lines/faultyRules.ts'
import { findMainNode } from '../nodeNames.ts'
import type { Offer } from '../problem.ts'
import type { Run, Session } from '../session.ts'
import { listReceivers, listVerbs, writeExample } from '../verbs/verbs.ts'

const STARTS: readonly Offer[] = [
  { line: 'cluster raft-kv', says: sentence`start three Raft nodes` },
  { line: 'cluster two-phase-commit', says: sentence`start a coordinator and its participants` },
  { line: 'protocols', says: sentence`list the protocols that you can start` },
]

export const OFFERED_WORDS: { readonly [word: string]: LocalizableText } = {
  send: sentence`send a request without running, so that you can step through it`,
  why: sentence`show the messages behind the latest result`,
  undo: sentence`take back the last line`,
  reset: sentence`start this cluster over`,
  break: sentence`list the bugs that you can plant, or plant one`,
  find: sentence`search for a run that violates a property`,
  replay: sentence`go to the end of the counterexample that a search has just found`,
  fix: sentence`repeat the run without the planted bugs`,
  leader: sentence`say which node leads`,
  status: sentence`show the state of all nodes`,
}

const MESSAGE_OFFERS: readonly Offer[] = [
  { line: 'messages', says: sentence`list the messages in flight` },
  { line: 'drop next', says: sentence`lose a message that is in flight` },
]

/** The time that a bare `run` lets pass, and the number of steps in it from which a cluster counts as busy. */
const RUN_MS = 500
const BUSY_STEPS = 200

/** Returns the offers, best first. */
export function listNextLines(session: Session): readonly Offer[] {
  const { run } = session
  if (run === null) return STARTS
  const state = session.world
  const verbs = listVerbOffers(session)
  const hasBug = run.origin.rules.length > 0
  const hasSteps = run.moments.length > 0
  const isWaiting = Object.values(state.clients).some((operations) => operations.at(-1)?.outcome === 'open')
  const step = { line: 'step', says: sentence`deliver the next message, or fire the next timer` }
  const time = offerTime(run)
  const isInRequest = isWaiting && state.wire.length > 0 && run.moments.at(-1)?.choice.kind !== 'wait'
  // A repair has no effect until time passes.
  const isRepaired = ['heal', 'restart', 'resume'].includes(run.moments.at(-1)?.choice.kind ?? '')
  const send = verbs.slice(0, 1).map(({ line }) => offerWord('send', `send ${line}`))
  const main =
    isInRequest || verbs.length === 0
      ? [
          ...(time.length > 0 ? [step] : []),
          ...time,
          offerFault(run),
          ...(state.wire.length > 0 ? MESSAGE_OFFERS : []),
        ]
      : [
          ...(isRepaired ? time : []),
          ...verbs.slice(0, 2),
          ...send,
          offerFault(run),
          ...(isRepaired ? [] : time),
        ]
  return [
    ...(hasBug ? [offerWord('find'), offerWord('fix')] : []),
    ...main,
    ...(hasSteps ? [offerWord('why'), offerWord('undo')] : []),
    ...(!hasBug && listFaultyRules(session).length > 0 ? [offerWord('break')] : []),
    { line: 'help', says: sentence`list what you can type` },
  ]
}

export function listVerbOffers(session: Session): Offer[] {
  const run = session.current
  const usable = listVerbs(session).filter((verb) => listReceivers(run, verb).length > 0)
  return usable.map((verb) => ({ line: writeExample(run, verb), says: prose(verb.says) }))
}

export function offerWord(word: string, line = word): Offer {
  return { line, says: OFFERED_WORDS[word]! }
}

/** Offers to let time pass, unless nothing would happen. A very busy cluster is better stepped through. */
function offerTime({ model, worlds }: Run): Offer[] {
  const start = worlds.at(-1)!
  let next = applyNextDue(model, start)
  if (next === null) return []
  const seconds = Math.ceil((next.world.timeUs - start.timeUs) / 1_000_000)
  const endUs = start.timeUs + RUN_MS * 1000
  const says = sentence`let time pass`
  if (next.world.timeUs > endUs) return [{ line: `run ${seconds}s`, says }]
  for (let steps = 0; next !== null; next = applyNextDue(model, next.world, endUs))
    if (++steps === BUSY_STEPS) return [{ line: 'step 10', says }]
  return [{ line: 'run', says }]
}

/** Offers to repair a fault if there is one, and otherwise to inject one. */
function offerFault(run: Run): Offer {
  const state = run.worlds.at(-1)!
  const { nodes } = state
  const { names } = run.model.cluster
  const down = names.find((name) => !nodes[name]!.up)
  const paused = names.find((name) => nodes[name]!.paused)
  if (hasFaultyLink(state)) return { line: 'heal', says: sentence`repair the network` }
  if (down !== undefined) return { line: `restart ${down}`, says: sentence`restart it from its disk` }
  if (paused !== undefined) return { line: `resume ${paused}`, says: sentence`let it run again` }
  return { line: `crash ${findMainNode(run)}`, says: sentence`cut its power` }
}
