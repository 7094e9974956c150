/** Names the messages with which a shard moves between servers. */
import { labelBy } from '../shared/labels.ts'

export const handoffLabel = labelBy({
  append: ({ seq, shard }) => ['append', '|', `seq ${seq}`, `shard ${shard}`],
  ok: ({ seq, value }) => ['ok', '|', `seq ${seq}`, value !== undefined && `value ${value}`],
  wrong_owner: ['wrong owner'],
  move: ({ shard, to, epoch }) => ['move', `shard ${shard} to ${to}`, `epoch ${epoch}`],
  install: ({ shard, epoch }) => ['install', `shard ${shard}`, `epoch ${epoch}`, '|'],
  installed: ({ shard, epoch }) => ['installed', `shard ${shard}`, `epoch ${epoch}`, '|'],
  moved: ({ shard, epoch }) => ['moved', `shard ${shard}`, `epoch ${epoch}`, '|'],
  lookup: ({ shard }) => ['look up', `shard ${shard}`],
  route: ({ shard, epoch }) => ['route', `of shard ${shard}, epoch ${epoch}`],
})
