/** Stops the search for alibis when a node's log leaves too much of its history open. */
import { englishList } from '../../core/base/text/text.ts'
import type { Incident } from '../format/incident/incident.ts'
import { LessonProblem } from '../format/parseLesson.ts'
import type { GuessObserver } from './alibis.ts'

/** The limit over all the nights that are tried for one seed. */
const MAX_WORK = 10_000

/** The observer throws `LessonProblem`, which names the inputs to log. */
export function limitGuesses({ file, logs }: Incident): GuessObserver {
  const unlogged = new Map<string, Set<string>>()
  let total = 0
  return (node, event, work) => {
    if (event.kind === 'start') return
    const input = event.kind === 'timer' ? `timer ${event.timer}` : `got ${event.body.type}`
    unlogged.set(node, (unlogged.get(node) ?? new Set<string>()).add(`"${input} :: TEXT"`))
    total += work
    if (total <= MAX_WORK) return
    const lines = englishList([...unlogged.get(node)!].sort())
    const reason = `too many histories fit the log of ${node}, because it omits inputs: add ${lines} to the logs cell`
    throw new LessonProblem(file, logs[0]?.line ?? 1, reason)
  }
}
