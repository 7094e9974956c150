/** Solves the problems about consistency and transactions from their pictures. */
import { orders, type PictureRules } from './pictureRule.ts'

function operationsIn(picture: string) {
  const rows = picture.split('\n')
  return rows.flatMap((row, from) => {
    const call = /┌ (read|write) ?(\w?)/.exec(row)
    if (call === null) return []
    const to = rows.findIndex((other, i) => i > from && other[call.index] === '└')
    return {
      client: call.index,
      from,
      to,
      isWrite: call[1] === 'write',
      value: call[2] || rows[to]![call.index + 2],
    }
  })
}

export const CONSISTENCY_RULES: PictureRules = {
  'which-model': (picture, model) =>
    orders(operationsIn(picture)).some((order) =>
      order.every((one, i) => {
        const earlier = order.slice(0, i)
        const bound = earlier.filter(({ client }) => model === 'Linearizable' || client === one.client)
        const isExplained = one.isWrite || earlier.findLast(({ isWrite }) => isWrite)?.value === one.value
        return isExplained && bound.every(({ from }) => from < one.to)
      }),
    ),
}
