/** Draws each server's tag and value, and the phase of the operation that it coordinates. */
import type { AnswerPicture, Body, CardChange, SeenStep } from 'splitbrain/checks'
import { fieldsOf, putThenGet, shown } from '../shared/pictureParts.ts'

export const picture: AnswerPicture<Tag> = {
  request: putThenGet('server'),
  memory: { count: -1, server: '' },
  received: {
    record: (body, step) =>
      step.sent.some(({ type }) => type === 'recorded') ? stores(body, step) : undefined,
  },
  sent: {
    query: () => ({ status: 'querying', waits: true }),
    record: (body, step) => ({ ...stores(body, step), status: 'recording', waits: true }),
    queried: (body) => holds(body),
    put_ok: () => ({ status: 'wrote', waits: false }),
    get_ok: ({ value }) => ({ status: `read ${shown(value)}`, waits: false }),
  },
}

type Tag = { readonly count: number; readonly server: string }

function tagOf({ tag }: Body): Tag {
  const { count, server } = fieldsOf(tag)
  return { count: Number(count), server: String(server ?? '') }
}

function holds(body: Body): CardChange<Tag> {
  const tag = tagOf(body)
  return { memory: tag, values: { value: shown(body['value']), tag: `${tag.count} ${tag.server}` } }
}

/** An acknowledgment says only that the server's own tag is now at least this one. */
function stores(body: Body, { card: { memory } }: SeenStep<Tag>): CardChange<Tag> {
  const { count, server } = tagOf(body)
  return count > memory.count || (count === memory.count && server > memory.server) ? holds(body) : {}
}
