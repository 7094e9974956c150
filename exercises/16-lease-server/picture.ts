/** Draws the caches' leases, and the writes that wait for them. */
import type { AnswerPicture } from 'splitbrain/checks'
import { letter, shown } from '../shared/pictureParts.ts'

export const picture: AnswerPicture<{ readonly askedMs: number; readonly writes: readonly string[] }> = {
  request: (n) =>
    n % 3 === 2
      ? { to: 'server', body: { type: 'put', value: letter((n - 2) / 3) } }
      : { to: 'cache', body: { type: 'get' } },
  memory: { askedMs: 0, writes: [] },
  start: () => ({ memory: { writes: [] } }),
  received: {
    grant: ({ value, useMs }, { card }) => ({
      expiresMs: card.memory.askedMs + Number(useMs),
      values: { value: shown(value) },
    }),
    put: ({ value }, { card }) => ({ memory: { writes: [...card.memory.writes, String(value)] } }),
  },
  sent: {
    fetch: (_, { nowMs }) => ({ memory: { askedMs: nowMs } }),
    approve: () => ({ expiresMs: undefined, values: { value: null } }),
    grant: ({ value }) => ({ values: { value: shown(value) } }),
    put_ok: (
      _,
      {
        card: {
          memory: {
            writes: [value, ...writes],
          },
        },
      },
    ) => ({ values: { value }, memory: { writes } }),
  },
  after({ role, card }) {
    const waits = card.memory.writes.length > 0
    return role === 'server' ? { status: waits ? 'write waits' : undefined, waits } : undefined
  },
}
