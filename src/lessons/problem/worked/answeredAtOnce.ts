/** Works out whether a Spanner shard can answer a read without waiting for its pending transaction. */
import { type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import type { Reader } from '../../../core/protocols/spanner/spannerReader.ts'
import { isPrepared, type Shard } from '../../../core/protocols/spanner/spannerShard.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { no, nodesOf, table, type WorkedProblem, yes } from './workedProblem.ts'

export const answeredAtOnce: WorkedProblem = {
  facts(session) {
    const at = String(readAt(session))
    const rows = nodesOf<Shard>(session, 's').map((shard) => [
      shard.name,
      shard.versions.map((version) => `${version.value}@${version.at}`).join(' '),
      pendingIn(shard),
      at,
    ])
    return table(['', 'applied versions', 'pending transaction', 'read at'], rows)
  },

  solve(session, name) {
    const shard = nodesOf<Shard>(session, name)[0]!
    const { pendingAt } = shard
    const at = readAt(session)
    if (pendingAt === null)
      return yes(sentence`${name} answers: nothing is pending, and any later write will commit above ${at}.`)
    if (pendingAt > at)
      return yes(
        sentence`${name} answers: its pending transaction can't commit below ${pendingAt}, so a read at ${at} excludes it.`,
      )
    if (isPrepared(shard))
      return no(
        sentence`${name} waits: its prepared transaction may commit as low as ${pendingAt}, so a read at ${at} may have to include it.`,
      )
    return no(
      sentence`${name} waits: a read at ${at} must include the write at ${pendingAt}, which stays hidden until its commit wait is over.`,
    )
  },
}

function readAt(session: Session): number {
  return Object.values(nodesOf<Reader>(session, 'reader')[0]!.reads)[0]!.at
}

function pendingIn(shard: Shard): LocalizableText | string {
  if (shard.pendingAt === null) return ''
  return isPrepared(shard)
    ? sentence`prepared at ${shard.pendingAt}`
    : sentence`in commit wait, with timestamp ${shard.pendingAt}`
}
