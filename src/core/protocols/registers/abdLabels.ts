/** Names the messages of the ABD register. */
import type { Body } from '../../node/node.ts'
import { labelBy, valuePart } from '../shared/labels.ts'

/** The tag decides between copies, so it is never dropped. */
function describeCopy({ value, tag }: Body): string {
  const { count, server } = tag as { readonly count: number; readonly server: string }
  return count === 0 ? valuePart(value) : `${valuePart(value)}, tag (${count}, ${server})`
}

export const abdLabel = labelBy({
  query: ['query'],
  queried: (body) => ['query reply', describeCopy(body)],
  record: (body) => ['store', describeCopy(body)],
  recorded: ['stored'],
})
