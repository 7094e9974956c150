/** Situations of Paxos: two proposers compete, or one acceptor alone has voted. */
import { parcelOf } from '../../world/choice.ts'
import type { Model, Situation } from '../../world/model.ts'
import { Walk } from '../../world/situation.ts'

/** Walks through a cluster whose proposers propose a value of their own at the start. */
class PaxosWalk extends Walk {
  attempt(proposer: string): boolean {
    return this.take({ kind: 'fire', node: proposer, timer: 'attempt', arg: null })
  }

  /** Delivers the message of this type from each of `from` to each of `to`. */
  exchange(type: string, from: readonly string[], to: readonly string[]): boolean {
    return from.every((sender) =>
      to.every((receiver) => {
        const envelope = this.world.wire.find(
          (e) => e.body.type === type && e.from === sender && e.to === receiver,
        )
        return envelope !== undefined && this.take({ kind: 'deliver', parcel: parcelOf(envelope) })
      }),
    )
  }

  /** A proposer begins a ballot, and these acceptors promise. Its accept is then in flight. */
  prepared(proposer: string, acceptors: readonly string[]): boolean {
    return (
      this.attempt(proposer) &&
      this.exchange('prepare', [proposer], acceptors) &&
      this.exchange('promise', acceptors, [proposer])
    )
  }

  silence(): boolean {
    return this.world.wire.every((envelope) => this.take({ kind: 'drop', parcel: parcelOf(envelope) }))
  }
}

type Play = (walk: PaxosWalk, proposers: readonly string[], acceptors: readonly string[]) => boolean

function situation(name: string, says: string, play: Play): Situation {
  return {
    name,
    says,
    play(model: Model, first) {
      const { names, roleOf } = model.cluster
      const of = (role: string) => names.filter((each) => roleOf[each] === role)
      const walk = new PaxosWalk(model, first)
      const isEnough = of('proposer').length >= 2 && of('acceptor').length >= 3
      return isEnough && play(walk, of('proposer'), of('acceptor')) ? walk.trace : null
    },
  }
}

const majority = (names: readonly string[]) => names.slice(0, Math.floor(names.length / 2) + 1)

export const duellingProposers = situation(
  'duelling proposers',
  'the accept of one proposer is in flight, and a majority has just promised a higher ballot to another proposer',
  (walk, [first = '', second = ''], acceptors) =>
    walk.prepared(first, majority(acceptors)) && walk.prepared(second, majority(acceptors)),
)

export const halfAcceptedValue = situation(
  'half-accepted value',
  'only one acceptor has voted, in the lowest ballot, and all other messages were lost',
  (walk, [first = ''], acceptors) =>
    walk.prepared(first, majority(acceptors)) &&
    walk.exchange('accept', [first], acceptors.slice(0, 1)) &&
    walk.silence(),
)
