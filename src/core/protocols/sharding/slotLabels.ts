/** Names the commands and replies of Redis Cluster. */
import { formatValue, labelBy, valuePart } from '../shared/labels.ts'

export const slotLabel = labelBy({
  get: ({ key, asking }) => [asking ? 'ASKING GET' : 'GET', formatValue(key)],
  mget: ({ key, other, keys = [key!, other!], asking }) => [
    asking ? 'ASKING MGET' : 'MGET',
    formatValue(keys),
  ],
  value: ({ value }) => ['returns', valuePart(value)],
  values: ({ values }) => ['returns', (values as unknown[]).map(formatValue).join(' and ')],
  mget_ok: ({ values }) => ['returns', (values as unknown[]).map(formatValue).join(' and ')],
  moved: ({ to }) => ['MOVED', `to ${to}`],
  ask: ({ to }) => ['ASK', `at ${to}`],
  tryagain: ['TRYAGAIN'],
  crossslot: ['CROSSSLOT'],
  move: ({ key, to }) => ['move', `slot of ${key} to ${to}`],
  move_ok: ({ slot }) => ['move ok', `slot ${slot}`],
  importing: ({ slot }) => ['SETSLOT IMPORTING', `slot ${slot}`],
  ready: ({ slot }) => ['importing', `slot ${slot}`],
  restore: ({ key }) => ['RESTORE', formatValue(key)],
  restored: ({ key }) => ['restored', formatValue(key)],
  owner: ({ slot }) => ['SETSLOT NODE', `slot ${slot}`],
  owned: ({ slot }) => ['owns', `slot ${slot}`],
  holds: ({ key }) => `holds ${key}`,
})
