/** The cluster that the checks run, and the types of its messages. */
import { answer, defineProtocol, formatValue, labelBy, linearizableRegister, type Model, makeModel } from 'splitbrain/checks'

export type View = { readonly number: number; readonly primary: string; readonly backup: string }
export type Entry = { readonly client: string; readonly n: number; readonly value: string | null }

export const VIEW_SHAPE = { number: 'number', primary: 'string', backup: 'string' } as const

export const viewText = ({ number, primary, backup }: View): string =>
  `view ${number} (${primary}, ${backup})`

export const logText = (log: readonly Entry[]): string =>
  `[${log.map(({ value }) => (value === null ? 'get' : JSON.stringify(value))).join(' ')}]`

export const label = labelBy({
heartbeat: ({ synced }) => ['heartbeat', `synced view ${synced}`],
ack: ({ number, length }) => ['ack', `view ${number}`, `log length ${length}`],
view: ({ view }) => [`view ${(view as View).number}:`, `primary ${(view as View).primary}, backup ${formatValue((view as View).backup)}`],
replicate: ({ view, log }) => ['replicate', `view ${(view as View).number}`, `log ${logText(log as Entry[])}`],
})

export function protocol() {
  const nodes = answer('server', 'views')
  return defineProtocol({
    name: 'primary-backup',
    cluster: ['s1', 's2', 's3', 'views'],
    roles: () => nodes,
    params: { timeoutMs: { default: 300, says: 'how long the view service waits for a heartbeat' } },
    assign(names, { timeoutMs = 300 }) {
      const servers = names.filter((name) => name !== 'views')
      if (servers.length < 3 || !names.includes('views'))
        throw new RangeError('primary-backup needs views and at least three servers, such as: s1 s2 s3 views')
      return Object.fromEntries(
        names.map((name) => [
          name,
          {
            role: name === 'views' ? 'views' : 'server',
            peers: names.filter((other) => other !== name),
            config: { servers, timeoutMs },
          },
        ]),
      )
    },
    requests: {
      put: { to: 'server', fields: { value: 'A' }, says: 'writes the value' },
      get: { to: 'server', fields: {}, says: 'reads the value' },
    },
    properties: [linearizableRegister],
    label,
  })
}

export function cluster(servers = ['s1', 's2', 's3'], delayMs: readonly [number, number] = [1, 1]): Model {
  return makeModel(protocol(), { names: [...servers, 'views'], options: { delayMs } })
}
