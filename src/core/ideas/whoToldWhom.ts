/** Draws what each node of a Byzantine protocol told the others, with a traitor's contradictions side by side. */
import { t } from '../base/text/language.ts'
import { data, joined, type LocalizableText, label, sentence } from '../base/text/localizableText.ts'
import type { Chip, GridRow, Hue } from '../base/views/statePicture.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import type { Body } from '../node/node.ts'
import { ORDERS } from '../protocols/byzantine/generals.ts'
import type { Idea } from './idea.ts'

const MAX_ROWS = 7
/** The value of a message that a traitor withholds. */
const SILENCE = ''
const VALUE_HUES: readonly Hue[] = ['c0', 'c2', 'c1', 'c3']
const KEYS = ['from', 'to', 'subject', 'value'] as const

/** One message. A loyal sender tells everybody the same `value` about a `subject`. */
interface Statement {
  readonly from: string
  readonly to: string
  readonly subject: string
  readonly value: string
  /** For a lie, the value that it replaced. */
  readonly truth?: string | undefined
}

interface Group {
  readonly own: readonly Statement[]
  readonly lies: readonly Statement[]
}

export function whoToldWhom(run: RecordedRun): Idea {
  const { traitors } = run.worlds.at(-1)!
  const said = statementsIn(run)
  const groups = [...Map.groupBy(said, ({ from, subject }) => `${from} ${subject}`).values()].map((own) => ({
    own,
    lies: traitors.includes(own[0]!.from) ? liesAmong(own) : [],
  }))
  const receivers = run.model.cluster.names.filter((name) => said.some(({ to }) => to === name))
  const values = [...new Set([...ORDERS, ...said.map(({ value }) => value)])]
  const hueOf = (value: string): Hue => VALUE_HUES[values.indexOf(value) % VALUE_HUES.length]!
  const rows = worthShowing(groups).map(({ own, lies }): GridRow => {
    const { from, subject } = own[0]!
    const cells = receivers.map((receiver): Chip | null => {
      const told = [...new Set(own.filter(({ to }) => to === receiver).map(({ value }) => value))]
      if (told.length === 0) return null
      if (told.at(-1) === SILENCE) return { ...label('nothing'), hue: 'bad', isFaint: true }
      const note = lies.some(({ to }) => to === receiver) ? label('lie') : undefined
      return { text: told.join('+'), hue: hueOf(told[0]!), isFaint: true, note }
    })
    const topic = isOrder(own[0]!) ? subject && sentence`relays ${subject}'s order` : data(subject)
    const notes = [...(traitors.includes(from) ? [label('traitor')] : []), ...(topic ? [topic] : [])]
    return {
      name: sentence`sent by ${from}`,
      shortName: from,
      note: notes.length === 0 ? undefined : joined(notes),
      cells,
    }
  })
  const outputs = run.moments.flatMap(({ outputs }) => outputs)
  const decisions = receivers.map((name): Chip | null => {
    const value = outputs.find(({ node, body }) => node === name && body.type === 'decide')?.body['value']
    return value === undefined || traitors.includes(name)
      ? null
      : { text: String(value), hue: hueOf(String(value)) }
  })
  const lying = worthShowing(groups).findLast(({ lies }) => lies.length > 0)
  return {
    title: t('Who told whom what'),
    picture: {
      shape: 'grid',
      heads: [sentence`receiver`, ...receivers.map(data)],
      rows: [...rows, ...(decisions.some(Boolean) ? [{ name: label('decision'), cells: decisions }] : [])],
      legend: lying
        ? lieText(lying.lies[0]!, lying.own)
        : sentence`Each row is what one node told the others.`,
    },
  }
}

const isOrder = ({ value }: Statement): boolean => [...ORDERS, SILENCE].includes(value)

/** Orders that were relayed twice are too many to show. Of other messages, the lies and the latest matter most. */
function worthShowing(groups: readonly Group[]): readonly Group[] {
  if (groups.every(({ own }) => isOrder(own[0]!)))
    return groups.filter(({ own }) => !own[0]!.subject.includes('→'))
  const lying = groups.filter(({ lies }) => lies.length > 0)
  const kept = [...groups.filter((one) => !lying.includes(one)), ...lying].slice(-MAX_ROWS)
  return groups.filter((one) => kept.includes(one))
}

/** Returns the statements that differ from what the sender should have said, or else from its first one. */
function liesAmong(own: readonly Statement[]): readonly Statement[] {
  const truth = own.find((one) => one.truth !== undefined)?.truth ?? own[0]!.value
  return own.filter(({ value }) => value !== truth)
}

function lieText({ from, to, value, truth = '' }: Statement, own: readonly Statement[]): LocalizableText {
  if (value === SILENCE) return sentence`${from} withheld its message from ${to}.`
  const other = own.find((one) => one.value !== value && one.value !== SILENCE)
  return other === undefined
    ? sentence`${from} told ${to} "${value}" instead of "${truth}".`
    : sentence`${from} told ${other.to} "${other.value}", but ${to} "${value}".`
}

/** A message that a traitor replaced was never said. */
function statementsIn({ worlds, moments }: RecordedRun): Statement[] {
  const all = worlds[0]!.wire.flatMap(({ from, to, body }) => statementOf(from, to, body))
  for (const { choice, sent } of moments) {
    if (choice.kind !== 'lie') {
      all.push(...sent.flatMap(({ from, to, body }) => statementOf(from, to, body)))
      continue
    }
    const { node, to, instead, body } = choice
    const [replaced] = statementOf(node, to, instead?.body)
    const at = all.findLastIndex((one) => KEYS.every((key) => one[key] === replaced?.[key]))
    const truth = at >= 0 ? (all[at]!.truth ?? all[at]!.value) : undefined
    const told = replaced && !body ? [{ ...replaced, value: SILENCE }] : statementOf(node, to, body)
    all.splice(at < 0 ? all.length : at, 1, ...told.map((one) => ({ ...one, truth })))
  }
  return all
}

/** The subject of an order is the generals who passed it on before the sender. */
function statementOf(from: string, to: string, body: Body | null | undefined): Statement[] {
  if (body?.type === 'order') {
    const route = (body['path'] ?? body['chain']) as readonly (string | { readonly by: string })[]
    const earlier = route.slice(0, -1).map((one) => (typeof one === 'string' ? one : one.by))
    return [
      {
        from,
        to,
        subject: earlier.join('→'),
        value: String(body['value']),
      },
    ]
  }
  if (body?.['seq'] === undefined || body['command'] === undefined) return []
  return [
    {
      from,
      to,
      subject: `${body.type === 'prePrepare' ? 'propose' : body.type} ${body['seq']} v${body['view']}`,
      value: String(body['command']),
    },
  ]
}
