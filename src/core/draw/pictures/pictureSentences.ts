/** Describes a picture of state in words, for a screen reader. */

import { sayLabel, t } from '../../base/text/language.ts'
import {
  counted,
  data,
  joined,
  type LocalizableText,
  label,
  type Part,
  sentence,
} from '../../base/text/localizableText.ts'
import { andList } from '../../base/text/phrasing.ts'
import type {
  FieldsPicture,
  LogsPicture,
  NodeLog,
  SpansPicture,
  StatePicture,
  TreePicture,
  VotesPicture,
} from '../../base/views/statePicture.ts'
import { entrySentence, MAX_ENTRIES } from '../clusterSentences.ts'
import { ideaSentences } from '../idea/ideaSentences.ts'

const FATES = {
  kept: [],
  replaced: [sentence`and later replaced`],
  lost: [sentence`and later lost although it had been committed`],
}

/** The picture must be in the reader's language already. */
export function pictureSentences(picture: StatePicture): LocalizableText[] {
  switch (picture.shape) {
    case 'logs':
      return logSentences(picture)
    case 'fields':
      return fieldSentences(picture)
    case 'votes':
      return voteSentences(picture)
    case 'spans':
      return spanSentences(picture)
    case 'tree':
      return treeSentences(picture)
    default:
      return ideaSentences(picture).map(data)
  }
}

function logSentences({ points }: LogsPicture): LocalizableText[] {
  return points.flatMap(({ name, logs }) => [
    sentence`Logs at ${name}.`,
    ...[...Map.groupBy(logs, (log) => logText(log).text).values()].map((same) => {
      const names = same.map(({ node, up, leads }) =>
        up && !leads ? node : `${node} ${sayLabel(up ? '(leader)' : '(down)')}`,
      )
      return sentence`${andList(names)}: ${logText(same[0]!)}.`
    }),
  ])
}

function logText({ start, entries }: NodeLog): LocalizableText {
  const listed = entries.flatMap((entry, i) => {
    const fate = entry?.fate ?? 'kept'
    return i < entries.length - MAX_ENTRIES && fate === 'kept'
      ? []
      : joined([entrySentence(start + i, entry), ...FATES[fate]])
  })
  const parts = [...(start > 1 ? [sentence`snapshot up to entry ${start - 1}`] : []), ...listed]
  return parts.length === 0 ? label('empty') : joined(parts, '; ')
}

function fieldSentences({ points, rows }: FieldsPicture): LocalizableText[] {
  if (rows.length === 0) return [sentence`No node has any state.`]
  const shown = (value: string | null = null): Part => value ?? label('absent')
  return rows.map(({ node, field, values }) => {
    const changes = values.flatMap((value, p) =>
      p > 0 && value === values[p - 1] ? [] : [sentence`${shown(value)} at ${points[p]!}`],
    )
    const history =
      changes.length === 1
        ? sentence`${shown(values[0])} throughout`
        : changes.reduce((past, next) => sentence`${past}, then ${next}`)
    return sentence`${node}, ${field}: ${history}.`
  })
}

function voteSentences({ voters, rounds, overlap, omitted, violates }: VotesPicture): LocalizableText[] {
  if (voters.length === 0) return [sentence`No node has voted yet.`]
  const titles = rounds.map(({ label: round, by }) =>
    by === '' ? round : t('{round} by {node}', { round, node: by }),
  )
  const fault = violates
    ? sentence`which violates ${violates}`
    : sentence`which contradicts an earlier quorum`
  const sentences = rounds.map(({ cells, quorum, result, isWrong }, r) => {
    const votes = cells.flatMap((one, i) =>
      one === null ? [] : [`${voters[i]} ${sayLabel(one.kind)} ${one.value}`.trim()],
    )
    const outcome =
      result === null
        ? sentence`No quorum`
        : sentence`Quorum of ${andList(quorum)}: ${joined([result, ...(isWrong ? [fault] : [])])}`
    return sentence`${titles[r]!}: ${votes.join(', ') || sentence`no votes`}. ${outcome}.`
  })
  const quorums = overlap?.rounds
    .map((r): Part => `${titles[r]} (${rounds[r]!.result})`)
    .reduce((some, next) => sentence`${some} and of ${next}`)
  return [
    ...(omitted > 0 ? [sentence`${counted(omitted, 'earlier round')} not listed.`] : []),
    ...sentences,
    ...(quorums
      ? [sentence`The quorums of ${quorums} share ${andList(overlap!.voters) || sentence`no node`}.`]
      : []),
  ]
}

function spanSentences({ timesMs, lanes, omitted, violation }: SpansPicture): LocalizableText[] {
  if (lanes.length === 0) return [sentence`There are no spans yet.`]
  const time = (at: number): string => `${Math.round(timesMs[at]! * 10) / 10} ms`
  const all = lanes.flatMap(({ name, spans, events }) => [
    ...spans.map(({ text, from, to }) => ({
      at: from,
      says:
        to === null
          ? sentence`From ${time(from)} on, ${name}: ${text}.`
          : sentence`From ${time(from)} to ${time(to)}, ${name}: ${text}.`,
    })),
    ...events.map(({ at, text }) => ({ at, says: sentence`At ${time(at)}, ${name}: ${text}.` })),
  ])
  if (violation !== null)
    all.push({
      at: violation.at,
      says:
        violation.property === ''
          ? sentence`At ${time(violation.at)}, the property is violated.`
          : sentence`At ${time(violation.at)}, ${violation.property} is violated.`,
    })
  return [
    ...(omitted > 0 ? [sentence`The timeline has ${counted(omitted, 'more event')}.`] : []),
    ...all.sort((a, b) => a.at - b.at).map(({ says }) => says),
  ]
}

function treeSentences({ rows, violates }: TreePicture): LocalizableText[] {
  return rows.map(({ depth, label: title, value, note, isByzantine }, i) => {
    const parent = rows.slice(0, i).findLast((row) => row.depth < depth)
    const facts = [
      value,
      note,
      depth === 0 && violates !== null ? sentence`this violates ${violates}` : '',
    ].filter(Boolean)
    const own = isByzantine ? sentence`${title} (Byzantine)` : title
    const name = parent === undefined ? own : sentence`Under "${parent.label}", ${own}`
    return facts.length > 0 ? sentence`${name}: ${joined(facts, '; ')}.` : sentence`${name}.`
  })
}
