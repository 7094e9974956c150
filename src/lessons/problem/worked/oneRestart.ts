/** Works out whether a 2PC participant can commit after it, or its coordinator, has restarted. */
import { type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { allOf, no, shownValue, table, type WorkedProblem, yes } from './workedProblem.ts'

const PARTICIPANTS = ['rm1', 'rm2', 'rm3']

export const oneRestart: WorkedProblem = {
  facts(session) {
    const { wire } = session.world
    const votes = wire.filter(({ to }) => to === 'tm').map(({ from }) => from)
    const participants = PARTICIPANTS.map((name) => {
      const incoming = wire.find(({ to }) => to === name)?.body
      return [name, participantState(session, name), String(incoming?.['decision'] ?? incoming?.type ?? '')]
    })
    const coordinator = [
      'tm',
      hasDecided(session) ? sentence`has logged commit` : tally(session, votes),
      votes.length === 0 ? '' : sentence`Yes from ${allOf(votes.sort())}`,
    ]
    return table(['', 'its state', 'in flight to it'], [coordinator, ...participants])
  },

  solve(session, crashed) {
    if (
      crashed === 'tm' &&
      session.world.wire.some(({ to, body }) => to === 'rm1' && body.type === 'decision')
    )
      return yes(
        sentence`If tm crashes, rm1 can still commit: tm has logged commit, and that message is already in flight to rm1.`,
      )
    if (crashed === 'tm')
      return hasDecided(session)
        ? yes(
            sentence`If tm crashes, rm1 can still commit: tm has logged commit, and finds that record after its restart.`,
          )
        : no(
            sentence`If tm crashes, rm1 can't commit: tm hasn't logged a decision, so it forgets the votes, and the transaction aborts.`,
          )
    if (shownValue(session, 'rm1', 't1') === 'working')
      return no(
        sentence`If rm1 crashes, it can't commit: it hasn't prepared, so it loses its work, and votes No when the prepare arrives.`,
      )
    return yes(
      hasDecided(session)
        ? sentence`If rm1 crashes, it can still commit: it has prepared, so its work is on disk, and tm has logged commit.`
        : sentence`If rm1 crashes, it can still commit: it has prepared, so its work is on disk, and tm can still get a Yes from everyone.`,
    )
  },
}

/** No vote is lost, so tm has every one that has been cast and isn't `inFlight`. */
function tally(session: Session, inFlight: readonly string[]): LocalizableText {
  const received = PARTICIPANTS.filter(
    (name) => shownValue(session, name, 't1') === 'prepared' && !inFlight.includes(name),
  )
  return received.length === 0
    ? sentence`is collecting votes`
    : sentence`is collecting votes, has Yes from ${allOf(received)}`
}

function hasDecided(session: Session): boolean {
  return shownValue(session, 'tm', 't1') === 'commit'
}

function participantState(session: Session, name: string): LocalizableText {
  const phase = shownValue(session, name, 't1')
  if (phase === 'working') return sentence`has done its work, but not prepared`
  return phase === 'prepared' ? sentence`has prepared and voted Yes` : sentence`has logged commit`
}
