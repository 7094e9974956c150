/** The `expect` command, which asserts what has happened so far and reports the actual events on failure. */
import { canonicalText, type Json } from '../../base/canonical.ts'
import { lastFew } from '../../base/verdict.ts'
import { linesView, toned } from '../../base/view.ts'
import { begin } from '../../world/apply.ts'
import { bodyText } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { type Command, NOTHING, type Result, type Run, type Session } from '../session.ts'
import { endOf, jsonOf, nearest, oneOf, setting } from '../words.ts'
import { checkCurrentState, propertiesOf, propertyNames } from './checkAndExplore.ts'

type Body = StepRecord['outputs'][number]['body']

/** A sent message or an emitted output. `to` is null for an output. */
interface MessageOrOutput {
  readonly step: number
  readonly by: string
  readonly to: string | null
  readonly body: Body
}

const VERBS = ['sent', 'announced'] as const
type Verb = (typeof VERBS)[number]

export const expect: Command = {
  name: 'expect',
  usage:
    'expect [no] sent TYPE [from NODE] [to NODE] [field=VALUE...] | expect [no] announced TYPE [by NODE] [field=VALUE...] | expect PROPERTY...',
  says: 'Says what must be so by now, in this run; says nothing where it is, and what was so instead where it is not.',
  example: 'expect sent vote from rm1 to tm yes=true',
  run(session, words) {
    const { current } = session
    const not = words[0]?.text === 'no'
    const [first, ...rest] = not ? words.slice(1) : words
    const verb = VERBS.find((one) => one === first?.text)
    if (verb !== undefined) return expectEvent(current, { verb, not, words: rest, all: words })
    if (not || first === undefined)
      throw new ScenarioProblem(
        first?.column ?? (endOf(words) || 'expect '.length),
        not
          ? 'expected "sent" or "announced" after "no"'
          : `expected "sent", "announced" or a property: ${propertyNames(session).join(', ')}`,
        'sent',
      )
    return expectProperties(session, words)
  },
  complete(session, before) {
    if (session.run === null) return []
    const [verb, ...rest] = before[0] === 'no' ? before.slice(1) : before
    if (verb === undefined)
      return [...VERBS, ...(before.length === 0 ? ['no', ...propertyNames(session)] : [])]
    if (!VERBS.some((one) => one === verb)) return propertyNames(session).filter((p) => !before.includes(p))
    const events = eventsOf(session.run, verb as Verb)
    if (rest.length === 0) return events.map(({ body }) => body.type)
    const last = rest.at(-1)!
    if (['from', 'to', 'by'].includes(last)) return namesIn(session.run)
    return [
      ...(verb === 'sent' ? ['from', 'to'] : ['by']),
      ...events
        .filter(({ body }) => body.type === rest[0])
        .flatMap(({ body }) => Object.entries(body))
        .filter(([field, value]) => field !== 'type' && typeof value !== 'object')
        .map(([field, value]) => `${field}=${String(value)}`),
    ]
  },
}

interface Expectation {
  readonly verb: Verb
  readonly not: boolean
  /** The arguments after the verb. */
  readonly words: readonly Word[]
  /** All of the arguments, including the verb. */
  readonly all: readonly Word[]
}

function expectEvent(run: Run, { verb, not, words, all }: Expectation): Result {
  const [type, ...rest] = words
  if (type === undefined || setting(type) !== null)
    throw new ScenarioProblem(
      type?.column ?? endOf(all),
      `expected the type of what was ${verb}, such as ${verb === 'sent' ? 'vote' : 'decide'}`,
    )
  const conditions = parseConditions(run, verb, rest)
  const events = eventsOf(run, verb)
  const ofType = events.filter(({ body }) => body.type === type.text)
  const found = ofType.find((event) => conditions.every((matches) => matches(event)))
  const line = all.map((word) => word.text).join(' ')
  if ((found === undefined) === not) return held(line)
  if (found !== undefined) return failed(line, `${eventText(verb, found)}, in step ${found.step}`)
  const known = [...new Set(events.map(({ body }) => body.type))]
  // Suggest only types of similar length, because `begin_ok` isn't a misspelling of `begin`.
  const near = nearest(
    type.text,
    known.filter((one) => Math.abs(one.length - type.text.length) < 2),
  )
  const advice = near === null ? '' : `; did you mean "${near}"?`
  if (ofType.length > 0) return failed(line, lastFew(ofType.map((event) => eventText(verb, event))))
  if (events.length === 0) return failed(line, `nothing was ${verb}`)
  return failed(line, `no ${type.text} was ${verb}; there was ${lastFew(known)}${advice}`)
}

/** Parses the conditions into predicates on the sender, the receiver or the value of a field. */
function parseConditions(
  run: Run,
  verb: Verb,
  words: readonly Word[],
): ((event: MessageOrOutput) => boolean)[] {
  const conditions: ((event: MessageOrOutput) => boolean)[] = []
  const sides = verb === 'sent' ? ['from', 'to'] : ['by']
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!
    const set = setting(word)
    if (set !== null) {
      const value = canonicalText(jsonOf(set.value.text))
      conditions.push(({ body }) => canonicalText(fieldOf(body, set.name)) === value)
      continue
    }
    const side = oneOf(word, sides, 'word', word.column)
    const name = oneOf(words[++i], namesIn(run), 'node or client', endOf(words))
    conditions.push(side === 'to' ? ({ to }) => to === name : ({ by }) => by === name)
  }
  return conditions
}

/** Looks up a dotted path such as `tag.count` in a body. Returns null if it doesn't exist. */
function fieldOf(body: Body, path: string): Json {
  let at: Json = body
  for (const part of path.split('.')) {
    if (typeof at !== 'object' || at === null || Array.isArray(at)) return null
    at = (at as { readonly [field: string]: Json })[part] ?? null
  }
  return at
}

function expectProperties(session: Session, words: readonly Word[]): Result {
  const verdicts = propertiesOf(session, words).map((property) => checkCurrentState(session, property))
  const broken = verdicts.find(({ kind }) => kind === 'broken')
  const line = words.map((word) => word.text).join(' ')
  return broken === undefined ? held(line) : failed(line, `${broken.property} is broken: ${broken.why}`)
}

/**
 * Returns the messages or outputs of all nodes, including those produced at startup. Excludes client
 * requests.
 */
function eventsOf({ model, moments }: Run, verb: Verb): MessageOrOutput[] {
  const started = begin(model).moments.map((record) => ({ record, step: 0 }))
  const all = [...started, ...moments.map((record, i) => ({ record, step: i + 1 }))]
  return all.flatMap(({ record, step }): MessageOrOutput[] =>
    verb === 'sent'
      ? record.sent
          .filter(({ from }) => model.cluster.names.includes(from))
          .map(({ from, to, body }) => ({ step, by: from, to, body }))
      : record.outputs.map(({ node, body }) => ({ step, by: node, to: null, body })),
  )
}

function namesIn({ model, moments }: Run): string[] {
  const clients = moments.flatMap(({ choice }) => (choice.kind === 'request' ? [choice.client] : []))
  return [...new Set([...model.cluster.names, ...Object.keys(model.clients), ...clients])]
}

function eventText(verb: Verb, { by, to, body }: MessageOrOutput): string {
  return `${by} ${verb} ${bodyText(body)}${to === null ? '' : ` to ${to}`}`
}

function held(line: string): Result {
  return { ...NOTHING, note: 'as expected', verdicts: [{ property: line, kind: 'held', steps: null }] }
}

function failed(line: string, instead: string): Result {
  return {
    view: linesView(toned('bad', `not so: ${line}`), instead),
    note: instead,
    verdicts: [{ property: line, kind: 'broken', steps: null }],
  }
}
