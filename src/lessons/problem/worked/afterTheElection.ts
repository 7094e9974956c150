/** Works out whether a Kafka follower may have to truncate its log after a clean election. */
import { data, type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { type Named, namesOf, no, nodesOf, table, type WorkedProblem, yes } from './workedProblem.ts'

interface Entry {
  readonly epoch: number
  readonly sequence: number
}

type Broker = Named<{
  readonly log: readonly Entry[]
  readonly highWatermark: number
  readonly isInIsr: boolean
}>

export const afterTheElection: WorkedProblem = {
  facts: (session) =>
    table(
      ['', '', 'offset 0', 'offset 1', 'offset 2', 'high watermark'],
      liveBrokers(session).map(({ name, isInIsr, log, highWatermark }) => [
        name,
        isInIsr ? sentence`in ISR` : sentence`not in ISR`,
        ...[0, 1, 2].map((offset) => (log[offset] ? entryText(log[offset]) : '')),
        // It decides nothing, but one of the problem's mistakes relies on it.
        { ...data(String(highWatermark)), tone: 'dim' },
      ]),
    ),

  solve(session, name) {
    const brokers = liveBrokers(session)
    const { log } = brokers.find((one) => one.name === name)!
    const eligible = brokers.filter(({ isInIsr }) => isInIsr)
    for (const leader of eligible) {
      const offset = log.findIndex(({ epoch }, i) => leader.log[i]?.epoch !== epoch)
      if (offset >= 0)
        return yes(
          sentence`${name} may have to truncate: ${leader.name} is in the ISR, so it can be elected, and it lacks ${name}'s record at offset ${offset}, ${entryText(log[offset]!)}.`,
        )
    }
    return no(
      sentence`${name} doesn't have to truncate: every live member of the ISR (${namesOf(eligible)}) has all of ${name}'s records, with the same offsets and epochs.`,
    )
  },
}

function liveBrokers(session: Session): Broker[] {
  const { isr } = nodesOf<{ metadata: { isr: readonly string[] } }>(session, 'ctl')[0]!.metadata
  return nodesOf<Broker>(session, 'b')
    .filter(({ name }) => session.world.nodes[name]!.up)
    .map((broker) => ({ ...broker, isInIsr: isr.includes(broker.name) }))
}

function entryText({ sequence, epoch }: Entry): LocalizableText {
  return sentence`${`m${sequence}`} (epoch ${epoch})`
}
