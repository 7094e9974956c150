/** Works out what a participant in doubt learns by cooperative termination, under presumed abort. */
import { type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { namesOf, no, shownValue, table, type WorkedProblem, type Working, yes } from './workedProblem.ts'

interface Node {
  readonly name: string
  readonly up: boolean
  readonly record: 'commit' | 'prepared' | 'none'
}

const RECORDS: { readonly [record in Node['record']]: LocalizableText } = {
  commit: sentence`a commit record`,
  prepared: sentence`a prepared record`,
  none: sentence`no record`,
}

export const nextInquiry: WorkedProblem = {
  facts: (session) =>
    table(
      ['', '', 'its log has'],
      nodesIn(session).map(({ name, up, record }) => [
        name,
        up ? sentence`is running` : { ...sentence`is down`, tone: 'bad' },
        RECORDS[record],
      ]),
    ),

  solve: (session, outcome) => (outcome === 'commit' ? commits : aborts)(nodesIn(session)),
}

function commits(nodes: readonly Node[]): Working {
  const informed = nodes.filter(({ record }) => record === 'commit')
  const running = informed.find(({ up }) => up)
  if (running)
    return yes(sentence`rm1 commits: ${running.name} is running, and has a commit record to answer from.`)
  if (informed.length === 0) return no(sentence`rm1 can't commit: no node has a commit record.`)
  return no(sentence`rm1 can't commit: every node that has a commit record (${namesOf(informed)}) is down.`)
}

function aborts(nodes: readonly Node[]): Working {
  const running = nodes.filter(({ up }) => up)
  const blank = running.find(({ record }) => record === 'none')
  if (blank?.name === 'tm')
    return yes(sentence`rm1 aborts: tm is running and has no record, so it presumes abort.`)
  if (blank)
    return yes(
      sentence`rm1 aborts: ${blank.name} is running and has no record, so it hasn't voted Yes, and answers abort.`,
    )
  if (running.some(({ record }) => record === 'commit'))
    return no(
      sentence`rm1 can't abort: every running node has a prepared or a commit record, so none answers abort.`,
    )
  return no(
    sentence`rm1 can't abort: tm is down, and every running participant (${namesOf(running)}) has prepared, so none may abort on its own.`,
  )
}

function nodesIn(session: Session): Node[] {
  return Object.entries(session.world.nodes).map(([name, { up }]) => {
    const phase = shownValue(session, name, 'phase')
    return { name, up, record: phase === 'commit' || phase === 'prepared' ? phase : 'none' }
  })
}
