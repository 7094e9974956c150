/** Works out what a Percolator reader can see of a transfer that has locked its secondary row. */
import { type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import { slotsBeforeCrash } from '../../../core/draw/observed/beforeCrash.ts'
import type { Row } from '../../../core/protocols/timestamps/percolatorRow.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { no, nodesOf, table, type WorkedProblem, type Working, yes } from './workedProblem.ts'

type Client = {
  readonly start: number
  readonly commit: number
}

interface Transfer extends Client {
  readonly isRunning: boolean
  /** The timestamp at which carl reads. */
  readonly snapshot: number
  readonly primary: 'locked' | 'committed' | 'rolledBack'
}

const PRIMARY: { readonly [state in Transfer['primary']]: LocalizableText } = {
  locked: sentence`3, still locked`,
  committed: sentence`3, with a commit record`,
  rolledBack: sentence`has been rolled back`,
}

export const readingJoe: WorkedProblem = {
  facts(session) {
    const { start, commit, isRunning, snapshot, primary } = transferIn(session)
    const rows = table(
      ['', 'old value', "ann's new value"],
      [
        [sentence`row bob (primary)`, '10', PRIMARY[primary]],
        [sentence`row joe`, '2', sentence`9, still locked`],
      ],
    )
    const clients = table(
      ['', '', 'snapshot time', 'commit time'],
      [
        [
          'ann',
          isRunning ? sentence`is running` : { ...sentence`is down`, tone: 'bad' },
          String(start),
          String(commit),
        ],
        ['carl', sentence`is running`, String(snapshot), ''],
      ],
    )
    return { kind: 'stack', views: [rows, clients] }
  },

  solve: (session, value) => (value === '2' ? readsOldValue : readsNewValue)(transferIn(session)),
}

function readsOldValue({ commit, snapshot, primary }: Transfer): Working {
  if (commit > snapshot)
    return yes(
      sentence`carl can read joe=2: he must first resolve ann's lock, but his snapshot (${snapshot}) is before her commit time (${commit}), so it excludes the transfer either way.`,
    )
  if (primary === 'rolledBack')
    return yes(sentence`carl can read joe=2: the primary has been rolled back, so he rolls joe back too.`)
  if (primary === 'locked')
    return yes(
      sentence`carl can read joe=2: the primary is still locked, so he may time out and roll the transfer back.`,
    )
  return no(
    sentence`carl can't read joe=2: the lock on joe sends him to the primary, which committed at ${commit}, before his snapshot (${snapshot}).`,
  )
}

function readsNewValue({ commit, snapshot, primary, isRunning }: Transfer): Working {
  if (commit > snapshot)
    return no(
      sentence`carl can't read joe=9: ann's commit time (${commit}) is after his snapshot (${snapshot}).`,
    )
  if (primary === 'rolledBack')
    return no(
      sentence`carl can't read joe=9: the primary has been rolled back, so the transfer can never commit.`,
    )
  if (primary === 'committed')
    return yes(
      sentence`carl can read joe=9: the primary committed at ${commit}, before his snapshot (${snapshot}), so he can roll joe forward.`,
    )
  if (isRunning)
    return yes(
      sentence`carl can read joe=9: ann is running, so she may still commit the primary at ${commit}, before his snapshot (${snapshot}).`,
    )
  return no(
    sentence`carl can't read joe=9: the primary is still locked, and only ann, who is down, could commit it.`,
  )
}

function transferIn(session: Session): Transfer {
  const ann = session.world.nodes['ann']!
  const [{ state } = ann] = slotsBeforeCrash(ann)
  const { start, commit } = state as Client
  const snapshot = nodesOf<Client>(session, 'carl')[0]!.start
  const record = nodesOf<Row>(session, 'bob')[0]!.writes.find((one) => one.start === start)
  const ending = record?.commit === null ? 'rolledBack' : 'committed'
  return { start, commit, snapshot, isRunning: ann.up, primary: record ? ending : 'locked' }
}
