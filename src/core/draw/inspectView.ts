/** Formats the debugger's data for one step as sections, each with a table and screen reader text. */

import { say } from '../base/text/language.ts'
import { data, joined, type LocalizableText, label, prose, sentence } from '../base/text/localizableText.ts'
import { capitalize } from '../base/text/text.ts'
import { type Line, linesView, type TableCell, toned, type View } from '../base/views/view.ts'
import type { Now } from '../run/explore/evaluateProperties.ts'
import type { NodeFact, StepText } from './inspect.ts'
import { changeTone, factCells } from './state.ts'

export interface Section {
  readonly title: string
  readonly view: View
  /** The same content for a screen reader, one sentence per line. */
  readonly sentences: readonly string[]
}

interface Draft extends Omit<Section, 'sentences'> {
  readonly sentences: readonly LocalizableText[]
}

/**
 * Returns the debugger's sections for one step. Violated properties come first, if there are any. `nodes`
 * selects the nodes to show, and null selects all of them.
 */
export function sightSections(details: StepText, nodes: ReadonlySet<string> | null = null): Section[] {
  const has = (node: string): boolean => nodes === null || nodes.has(node)
  const logs = details.logs.filter(({ node }) => has(node))
  const broken = details.properties.filter((now) => now.kind === 'broken')
  return [
    ...(broken.length > 0 ? [propertySection('violated', broken)] : []),
    ...(logs.length > 0 ? [logSection(logs)] : []),
    nodeSection(details.memory.filter(({ node }) => has(node))),
    diskSection(details.disk.filter(({ node }) => has(node))),
    networkSection(details, has),
    clientSection(details),
    clockSection(details, has),
    propertySection('properties', details.properties),
  ].map((section) => ({ ...section, sentences: section.sentences.map(say) }))
}

function nodeSection(facts: readonly NodeFact[]): Draft {
  return {
    title: 'nodes',
    view: table(
      ['', 'node', 'what', 'now'],
      facts.map((fact, i) => [
        { text: fact.change, tone: changeTone(fact.change) },
        ownerCell(facts, i),
        ...factCells(fact),
      ]),
    ),
    sentences: facts.map((fact) => sentence`${fact.node}, ${fact.name}: ${withChange(fact)}.`),
  }
}

function diskSection(facts: StepText['disk']): Draft {
  if (facts.length === 0) return emptySection('disks', 'nothing is on a disk')
  return {
    title: 'disks',
    view: table(
      ['', 'node', 'on disk', 'safe?', 'value'],
      facts.map((fact, i) => [
        { text: fact.change, tone: changeTone(fact.change) },
        ownerCell(facts, i),
        { ...data(fact.name), tone: 'dim' },
        fact.safe ? { ...label('synced'), tone: 'dim' } : { text: 'NOT synced', tone: 'warn' },
        { ...factCells(fact)[1]!, tone: fact.safe ? changeTone(fact.change) : 'warn' },
      ]),
    ),
    sentences: facts.map((fact) =>
      fact.safe
        ? sentence`On the disk of ${fact.node}, ${fact.name}: ${withChange(fact)}, synced.`
        : sentence`On the disk of ${fact.node}, ${fact.name}: ${withChange(fact)}, not synced: a power failure may lose it.`,
    ),
  }
}

function networkSection({ wire, cut }: StepText, has: (node: string) => boolean): Draft {
  const shown = wire.filter(({ from, to }) => has(from) || has(to))
  const cuts = cut.filter((link) => link.split('>').some(has))
  const cutView = linesView(toned('warn', sentence`cut: ${cuts.join(' ')}`))
  const none = linesView(toned('dim', 'nothing is in flight'))
  const messages = table(
    ['', 'from', 'to', 'due', 'message'],
    shown.map(({ from, to, text, dueUs, isNew, isCut }) => [
      { text: isNew ? '+' : ' ', tone: 'accent' },
      { text: from },
      data(`→ ${to}`),
      isCut ? { text: 'cut off', tone: 'warn' } : { text: ms(dueUs), tone: 'dim' },
      { ...data(text), tone: isNew ? 'accent' : 'plain' },
    ]),
  )
  const view = shown.length === 0 ? none : messages
  return {
    title: 'wire',
    view: cuts.length === 0 ? view : { kind: 'stack', views: [cutView, view] },
    sentences: [
      ...cuts.map((link) => sentence`The link from ${link.split('>')[0]!} to ${link.split('>')[1]!} is cut.`),
      ...(shown.length === 0 ? [sentence`Nothing is in flight.`] : []),
      ...shown.map(({ from, to, text, dueUs, isNew, isCut }) => {
        const fate = isCut ? sentence`cut off` : sentence`due at ${ms(dueUs)}`
        return isNew
          ? sentence`In flight from ${from} to ${to}, new: ${text}, ${fate}.`
          : sentence`In flight from ${from} to ${to}: ${text}, ${fate}.`
      }),
    ],
  }
}

const OUTCOMES = {
  open: label('no response yet'),
  ok: data('ok'),
  fail: label('failed'),
  info: label('unknown'),
}

function clientSection({ clients }: StepText): Draft {
  if (clients.length === 0) return emptySection('clients', 'no client has sent a request')
  return {
    title: 'clients',
    view: table(
      ['', 'client', 'to', 'outcome', 'asked, and was told'],
      clients.map(({ client, to, asked, outcome, answer, change }) => [
        { text: change, tone: changeTone(change) },
        { text: client, tone: 'strong' },
        { text: to },
        { ...OUTCOMES[outcome], tone: outcome === 'ok' ? 'plain' : 'warn' },
        { ...data(answer === '' ? asked : `${asked} → ${answer}`), tone: changeTone(change) },
      ]),
    ),
    sentences: clients.map(
      ({ client, to, asked, outcome, answer }) =>
        sentence`${client} asked ${to}: ${asked}; ${joined([OUTCOMES[outcome], ...(answer === '' ? [] : [answer])])}.`,
    ),
  }
}

function clockSection({ clocks, timeUs }: StepText, has: (node: string) => boolean): Draft {
  const shown = clocks.filter(({ node }) => has(node))
  if (shown.every(({ us, rate }) => us === timeUs && rate === null))
    return emptySection('clocks', `every clock shows ${ms(timeUs)}, which is true`)
  return {
    title: 'clocks',
    view: table(
      ['node', 'shows', 'off by', 'rate'],
      shown.map(({ node, us, rate }) => [
        { text: node, tone: 'strong' },
        { text: ms(us) },
        us === timeUs ? { text: 'true', tone: 'dim' } : { text: formatWithSign(us - timeUs), tone: 'warn' },
        rate === null ? { text: 'true', tone: 'dim' } : { text: `${rate} of true time`, tone: 'warn' },
      ]),
    ),
    sentences: shown.map(({ node, us, rate }) => {
      const error = us === timeUs ? sentence`which is true` : sentence`off by ${formatWithSign(us - timeUs)}`
      const drift = rate === null ? [] : [sentence`at ${rate} of true time`]
      return sentence`The clock of ${node} shows ${ms(us)}, ${joined([error, ...drift])}.`
    }),
  }
}

/**
 * Builds a section that lists properties. Each undecided or violated property gets its own line with the
 * reason, and the properties that hold share a single line.
 */
function propertySection(title: string, properties: readonly Now[]): Draft {
  if (properties.length === 0) return emptySection(title, 'no properties apply here')
  const held = properties.filter(({ kind }) => kind === 'holds').map(({ property }) => property)
  const lines = properties.flatMap(({ property, kind, why }): Line[] => {
    if (kind === 'holds') return []
    return [
      kind === 'broken'
        ? toned('bad', withReason(sentence`✗ ${property} violated`, why))
        : toned('warn', withReason(sentence`○ ${property} open`, why)),
    ]
  })
  const holding = held.length > 0 ? [toned('good', `✓ ${held.join(', ')}`)] : []
  return {
    title,
    view: linesView(...lines, ...holding),
    sentences: properties.map(({ property, kind, why }) => {
      const state = {
        open: sentence`${property} is open`,
        broken: sentence`${property} is violated`,
        holds: sentence`${property} holds`,
      }
      return sentence`${withReason(state[kind], why)}.`
    }),
  }
}

function withReason(verdict: LocalizableText, why: string | null): LocalizableText {
  return why === null ? verdict : joined([verdict, prose(why)], ': ')
}

function logSection(logs: StepText['logs']): Draft {
  return {
    title: 'logged in this step',
    view: table(
      ['', ''],
      logs.map(({ node, text }) => [{ text: node, tone: 'strong' }, { text }]),
    ),
    sentences: logs.map(({ node, text }) => sentence`${node} logged: ${prose(text)}.`),
  }
}

function emptySection(title: string, says: string): Draft {
  return { title, view: linesView(toned('dim', says)), sentences: [prose(`${capitalize(says)}.`)] }
}

/** Returns the node name cell for row `i`. The name appears only in each node's first row. */
function ownerCell(facts: readonly NodeFact[], i: number): TableCell {
  return { text: facts[i - 1]?.node === facts[i]!.node ? '' : facts[i]!.node, tone: 'strong' }
}

function withChange({ text, change }: NodeFact): LocalizableText {
  return change === '+' ? sentence`${text}, new` : change === '~' ? sentence`${text}, changed` : data(text)
}

function table(columns: readonly string[], rows: readonly (readonly TableCell[])[]): View {
  return { kind: 'table', columns, rows }
}

function ms(us: number): string {
  return `${us / 1000} ms`
}

function formatWithSign(us: number): string {
  return us > 0 ? `+${ms(us)}` : ms(us)
}
