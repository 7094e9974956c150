/** Names the messages with which a Kafka follower copies its leader's log. */
import { formatValue, labelBy } from '../shared/labels.ts'

type LabeledRecord = { readonly sequence?: number; readonly value?: string }

export const fetchLabel = labelBy({
  fetch: ({ offset, lastEpoch, epoch }) => [
    'Fetch',
    `offset ${offset}`,
    lastEpoch !== -1 && `last epoch ${lastEpoch}`,
    `leader epoch ${epoch}`,
  ],
  records: ({ records, highWatermark, offset, epoch }) => [
    'records',
    formatValue((records as LabeledRecord[]).map(({ sequence, value }) => value ?? `m${sequence}`)),
    `high watermark ${highWatermark}`,
    `from offset ${offset}`,
    `leader epoch ${epoch}`,
  ],
  diverged: ({ sharedEpoch, endOffset }) => [
    'diverged:',
    sharedEpoch === -1 ? 'no shared epoch' : `epoch ${sharedEpoch} ends at offset ${endOffset}`,
  ],
})
