/** The cluster pictures for single-decree Paxos and its variants. */
import type { NodePicture } from '../../node/picture.ts'
import { listCell } from '../basics/pictureCells.ts'

interface Vote {
  readonly vballot: number
  readonly vval: string | null
}

export function voteCell({ vballot, vval }: Vote): string | null {
  return vval === null ? null : `${vval} in ballot ${vballot}`
}

export const ballotCell = (ballot: number): number | null => (ballot < 0 ? null : ballot)

export function acceptorPicture(acceptor: Vote & { readonly promised: number }): NodePicture {
  return { status: 'acceptor', values: { promised: ballotCell(acceptor.promised), vote: voteCell(acceptor) } }
}

export function proposerPicture({
  value,
  ballot,
  promises,
  decided,
}: {
  readonly value: string | null
  readonly ballot: number
  readonly promises: ReadonlyMap<string, unknown> | null
  readonly decided: string | null
}): NodePicture {
  const isActive = ballot >= 0 && decided === null
  return {
    status: isActive ? `phase ${promises === null ? 2 : 1}` : 'proposer',
    values: { wants: value, ballot: ballotCell(ballot), promises: listCell(promises?.keys() ?? []), decided },
  }
}
