/** Solves the problems about consensus and replicated logs from their pictures. */
import { type PictureRules, rowsOf, subsets } from './pictureRule.ts'

function raftLogs(picture: string) {
  return rowsOf(picture, /^. n\d/).map((row) => ({
    name: row.slice(2, 4),
    entries: [...row.matchAll(/[([](\d+) +(\w+) *[)\]]/g)].map(([, term, text]) => ({
      term: Number(term),
      text,
    })),
  }))
}

function electable(picture: string) {
  const logs = raftLogs(picture)
  const rank = ({ entries }: (typeof logs)[number]) => (entries.at(-1)?.term ?? 0) * 100 + entries.length
  return logs.filter((log) => logs.filter((voter) => rank(voter) <= rank(log)).length > logs.length / 2)
}

function latestVotes(picture: string) {
  const ballots = rowsOf(picture, /^ballot/)
  return [...picture.split('\n')[0]!.matchAll(/a\d/g)].map(({ index }) => {
    const ballot = ballots.findLastIndex((row) => row[index] === '●')
    return { ballot, value: ballots[ballot]?.[index + 2] }
  })
}

export const CONSENSUS_RULES: PictureRules = {
  'next-ballot': (picture, value) =>
    subsets(latestVotes(picture), 3).some(
      (quorum) => quorum.sort((a, b) => b.ballot - a.ballot)[0]!.value === value,
    ),
  'next-leader': (picture, server) => electable(picture).some(({ name }) => name === server),
}
