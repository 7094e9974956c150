/** Works out whether a store that checks fencing tokens applies a worker's write. */

import { sentence } from '../../../core/base/text/localizableText.ts'
import { linesView, plain } from '../../../core/base/views/view.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { no, shownValue, table, type WorkedProblem, yes } from './workedProblem.ts'

interface Request {
  readonly worker: string
  readonly isWrite: boolean
  readonly token: number
}

export const threeHolders: WorkedProblem = {
  facts(session) {
    const rows = requestsIn(session).map(({ worker, isWrite, token }, i) => [
      String(i + 1),
      isWrite ? sentence`${worker}'s write request` : sentence`${worker}'s read request`,
      String(token),
    ])
    const seen = sentence`The highest token that the store has seen so far is ${storeToken(session)}.`
    return {
      kind: 'stack',
      views: [linesView(plain(seen)), table(['', 'in order of arrival', 'its token'], rows)],
    }
  },

  solve(session, worker) {
    const requests = requestsIn(session)
    const own = requests.find((one) => one.worker === worker)!
    const { token } = own
    if (storeToken(session) > token)
      return no(
        sentence`${worker}'s write isn't applied: the store has already seen token ${storeToken(session)}, which is higher than ${worker}'s ${token}.`,
      )
    const earlier = own.isWrite ? requests.slice(0, requests.indexOf(own)) : requests
    const higher = earlier.find((one) => one.token > token)
    if (higher === undefined)
      return yes(
        own.isWrite
          ? sentence`${worker}'s write is applied: when it arrives, the store has seen no token higher than ${worker}'s ${token}.`
          : sentence`${worker}'s write is applied: it comes after all three requests, but no token is higher than ${worker}'s ${token}.`,
      )
    return no(
      own.isWrite
        ? sentence`${worker}'s write isn't applied: ${higher.worker}'s request arrives before it with token ${higher.token}, which is higher than ${worker}'s ${token}.`
        : sentence`${worker}'s write isn't applied: it could only come after all three requests, and ${higher.worker}'s has token ${higher.token}, which is higher than ${worker}'s ${token}.`,
    )
  },
}

function requestsIn({ world }: Session): Request[] {
  return world.wire
    .filter(({ to }) => to === 'store')
    .map(({ from, body }) => ({ worker: from, isWrite: body.type === 'write', token: Number(body['token']) }))
}

function storeToken(session: Session): number {
  return Number(shownValue(session, 'store', 'token'))
}
