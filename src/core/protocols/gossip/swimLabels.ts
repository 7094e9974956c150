/** Names SWIM's messages, with the news that they carry. */
import { labelBy } from '../shared/labels.ts'
import { membershipLabel } from './heartbeats.ts'

type News = { readonly [member: string]: { readonly status: string; readonly incarnation: number } }

/** Leaves out the members that have never been suspected. */
function listNews(news: unknown): string[] {
  return Object.entries((news ?? {}) as News)
    .filter(([, { status, incarnation }]) => status !== 'alive' || incarnation !== 0)
    .flatMap(([member, { status, incarnation }], i) => [
      `${i === 0 ? 'with news: ' : ''}${member} ${status}`,
      `incarnation ${incarnation}`,
    ])
}

export const swimLabel = labelBy(
  {
    ping: ({ news }) => ['ping', ...listNews(news)],
    ack: ({ news }) => ['ack', ...listNews(news)],
    ask: ({ member, news }) => ['ping-req', `for ${member}`, ...listNews(news)],
    heard: ({ member, news }) => ['relayed ack', `of ${member}`, ...listNews(news)],
  },
  membershipLabel,
)
