/** The `expect` command, which asserts what has happened so far and reports the actual events on failure. */

import { sentence } from '../../base/text/localizableText.ts'
import { editDistance } from '../../base/text/text.ts'
import { lastFew } from '../../base/verdict.ts'
import { linesView, toned } from '../../base/views/view.ts'
import { bodyText } from '../../world/choice.ts'
import { type Condition, type EventLog, eventLog, type MessageOrOutput, type Verb } from '../eventLog.ts'
import { verdictSoFar } from '../judgeSoFar.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { type Command, NOTHING, type Result, type Run, type Session } from '../session.ts'
import { notesOfChecks } from '../strictNotes.ts'
import { untestedField } from '../untested.ts'
import type { Warning } from '../warnings.ts'
import { withholdRunPasses } from '../withholdPasses.ts'
import { endOf, jsonOf, nearest, oneOf, setting, textsOf } from '../words.ts'
import { propertiesOf, propertyNames } from './checkAndExplore.ts'

const VERBS = ['sent', 'announced'] as const

export const expect: Command = {
  name: 'expect',
  effect: 'asserts',
  usage:
    'expect [no] sent TYPE [from NODE] [to NODE] [field=VALUE...] | expect [no] announced TYPE [by NODE] [field=VALUE...] | expect PROPERTY...',
  says: 'Asserts something about the run so far. Prints nothing if the assertion holds, and otherwise reports what happened instead.',
  example: 'expect sent vote from rm1 to tm yes=true',
  details: [
    '`sent` matches a message, and `announced` matches an event that a node has reported with `ctx.output`. `no` asserts that nothing matches. `expect PROPERTY` asserts that the property has held so far. A failed assertion makes `splitbrain run` exit with 1.',
  ],
  repeatsSettings: true,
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
          : sentence`expected "sent", "announced" or a property: ${propertyNames(session).join(', ')}`,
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
    const { events } = eventLog(session.run, verb as Verb)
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
  const log = eventLog(run, verb)
  const found = log.first(type.text, conditions)
  const line = textsOf(all).join(' ')
  if ((found === undefined) === not)
    return { ...reportHeld(line), ...(not && { warnings: typoWarnings(log, verb, type, rest) }) }
  if (found !== undefined) return reportFailed(line, `${eventText(verb, found)}, in step ${found.step}`)
  const { events } = log
  const ofType = events.filter(({ body }) => body.type === type.text)
  const known = [...log.fields.keys()]
  // Suggest only types of similar length, because `begin_ok` isn't a misspelling of `begin`.
  const near = nearest(
    type.text,
    known.filter((one) => Math.abs(one.length - type.text.length) < 2),
  )
  const advice = near === null ? '' : `; did you mean "${near}"?`
  if (ofType.length > 0) return reportFailed(line, lastFew(ofType.map((event) => eventText(verb, event))))
  if (events.length === 0) return reportFailed(line, `nothing was ${verb}`)
  return reportFailed(line, `no ${type.text} was ${verb}; there was ${lastFew(known)}${advice}`)
}

/** Parses the conditions on the sender, the receiver and the values of fields. */
function parseConditions(run: Run, verb: Verb, words: readonly Word[]): readonly Condition[] {
  const conditions: Condition[] = []
  const sides = verb === 'sent' ? ['from', 'to'] : ['by']
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!
    const set = setting(word)
    if (set !== null) {
      conditions.push({ on: { field: set.name }, value: jsonOf(set.value.text) })
      continue
    }
    const side = oneOf(word, sides, 'word')
    const name = oneOf(words[++i], namesIn(run), 'node or client', endOf(words))
    conditions.push({ on: side === 'to' ? 'to' : 'by', value: name })
  }
  return conditions
}

/**
 * Warns about a probable typo in `expect no`. A misspelled type or field matches nothing, so the expectation
 * would hold vacuously.
 */
function typoWarnings(log: EventLog, verb: Verb, type: Word, words: readonly Word[]): readonly Warning[] {
  const fields = log.fields.get(type.text)
  if (fields === undefined) {
    const meant = [...log.fields.keys()].find((known) => isTypoOf(type.text, known))
    const message = `no ${type.text} was ever ${verb}, but ${meant} was; check the spelling`
    return meant === undefined ? [] : [{ column: type.column, message }]
  }
  return words.flatMap((word) => {
    const field = setting(word)?.name.split('.')[0]
    if (field === undefined || fields.has(field)) return []
    const message = `no ${type.text} has a field "${field}"; its fields are ${[...fields].join(', ')}`
    return [{ column: word.column, message }]
  })
}

/**
 * Returns whether `text` looks like a typo of `known`: it has one wrong, missing or extra letter, or its
 * letters are in a different order. The first letter must match, which excludes pairs such as `ack` and
 * `nack`.
 */
function isTypoOf(text: string, known: string): boolean {
  const [typed, meant] = [text.toLowerCase(), known.toLowerCase()]
  const letters = (word: string) => [...word].sort().join('')
  return typed[0] === meant[0] && (editDistance(typed, meant) <= 1 || letters(typed) === letters(meant))
}

function expectProperties(session: Session, words: readonly Word[]): Result {
  const judged = propertiesOf(session, words).map((property) => verdictSoFar(session.current, property))
  const notes = notesOfChecks(session.current, judged)
  const verdicts = withholdRunPasses(judged, notes)
  const broken = verdicts.find(({ kind }) => kind === 'broken')
  const line = textsOf(words).join(' ')
  if (broken !== undefined) return reportFailed(line, `${broken.property} is violated: ${broken.why}`)
  const unknown = verdicts.find(({ kind }) => kind === 'gaveUp')
  if (unknown === undefined) return { ...reportHeld(line), ...untestedField(notes) }
  const note = `no verdict on ${line}: ${unknown.why}`
  return {
    view: linesView(toned('warn', note)),
    note,
    ...untestedField(notes),
    verdicts: [{ property: line, kind: 'gaveUp', steps: null }],
  }
}

function namesIn({ model, worlds }: Run): string[] {
  const clients = [...Object.keys(model.clients), ...Object.keys(worlds.at(-1)!.clients)]
  return [...new Set([...model.cluster.names, ...clients])]
}

function eventText(verb: Verb, { by, to, body }: MessageOrOutput): string {
  return to === null ? `${by} ${verb} ${bodyText(body)}` : `${by} sent ${bodyText(body)} to ${to}`
}

function reportHeld(line: string): Result {
  return { ...NOTHING, note: 'as expected', verdicts: [{ property: line, kind: 'held', steps: null }] }
}

function reportFailed(line: string, instead: string): Result {
  return {
    view: linesView(toned('bad', sentence`not so: ${line}`), instead),
    note: instead,
    verdicts: [{ property: line, kind: 'broken', steps: null }],
  }
}
