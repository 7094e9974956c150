/** Lists the messages in flight, as a menu or as offers. */

import { fitParts, joinParts } from '../../base/label.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { linesView, plain, type TableCell, toned, type View } from '../../base/views/view.ts'
import { listLabelParts } from '../../draw/labels.ts'
import { apply } from '../../world/apply.ts'
import { parcelOf } from '../../world/choice.ts'
import type { Envelope } from '../../world/world.ts'
import { writeSelector } from '../commands/selectMessages.ts'
import type { Offer } from '../problem.ts'
import type { Run, Session } from '../session.ts'

export const MESSAGE_COMMANDS = ['deliver', 'drop', 'dup', 'delay']

const MAX_BODY_LENGTH = 48

/** Numbers the messages as `show moves` does, so that `drop 2` means the second. */
export function showMessages(session: Session): View {
  const { wire } = session.world
  if (wire.length === 0)
    return linesView(
      plain(sentence`No message is in flight. To see earlier ones, type timeline or show costs.`),
    )
  const rows = session.world.wire.map((message, i): TableCell[] => {
    const isRefused =
      apply(session.current.model, session.world, { kind: 'deliver', parcel: parcelOf(message) }).kind ===
      'refused'
    return [
      data(String(i + 1)),
      data(`${message.from} → ${message.to}`),
      data(formatMessage(session.current, message)),
      { ...(isRefused ? sentence`not accepted for now` : data('')), tone: 'dim' },
    ]
  })
  const advice = sentence`Pick one by its number, type or route: ${`drop 1 · deliver ${wire[0]!.from}->${wire[0]!.to}`}`
  return {
    kind: 'stack',
    views: [{ kind: 'table', columns: ['', '', '', ''], rows }, linesView(toned('dim', advice))],
  }
}

/** Returns a line for each message in flight, which applies the command `name` to it. */
export function offerMessages(session: Session, name: string): Offer[] {
  const run = session.current
  return listInOrder(run).map((message) => ({
    line: `${name} ${writeSelector(session, message)}${name === 'delay' ? ' by 50ms' : ''}`,
    says: data(`${message.from} → ${message.to}  ${formatMessage(run, message)}`),
  }))
}

function listInOrder({ worlds }: Run): Envelope[] {
  return worlds.at(-1)!.wire.toSorted((a, b) => a.dueUs - b.dueUs)
}

function formatMessage({ model }: Run, { body }: Envelope): string {
  return joinParts(fitParts(listLabelParts(model, body), MAX_BODY_LENGTH))
}
