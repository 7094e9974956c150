/** Sends writes and membership changes. The servers are the course's own, so they draw their roles and logs themselves. */
import type { AnswerPicture } from 'splitbrain/checks'

export const picture: AnswerPicture = {
  tip: 'Every other request replaces one member.',
  request(n, cards) {
    if (n % 2 === 0) return { to: 'server', body: { type: 'write', key: 'x', value: n / 2 + 1 } }
    const names = Object.keys(cards)
    const left = names[((n - 1) / 2) % names.length]
    return { to: 'server', body: { type: 'change', members: names.filter((name) => name !== left) } }
  },
}
