/** Names the messages of a lock service, and of a storage that checks fencing tokens. */
import { labelBy, valuePart } from '../shared/labels.ts'

export const fencingLabel = labelBy({
  acquire: ['acquire'],
  renew: ['renew'],
  release: ['release'],
  grant: ({ token }) => ['granted', `token ${token}`],
  read: ({ token }) => ['read', `with token ${token}`],
  value: ({ value }) => ['returns', valuePart(value ?? 0)],
  write: ({ value, token }) => ['write', `${valuePart(value)}, token ${token}`],
  written: ({ token }) => ['write ok', '|', `token ${token}`],
  refused: ({ token }) => ['refused:', `stale token ${token}`],
  fenced: ({ token }) => `refused token ${token}`,
})
