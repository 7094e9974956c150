/**
 * Infers the wrong step from the English sentence of a check that passes none to `run.fail`, as earlier releases
 * promised. Checks that call `explicitSteps` don't use it, and it never affects a verdict.
 */
import type { Model } from '../../core/world/model.ts'
import type { CheckFailure } from '../../library/kit/checkFailure.ts'
import type { ReplayedTrace } from '../../library/kit/trace.ts'
import {
  effectOf,
  knownStep,
  lastChance,
  type Produced,
  producedIn,
  replyIn,
  type WrongStep,
  wordsOf,
} from '../../library/kit/wrongStep.ts'

/**
 * Matches the sentence against what the nodes did: "n1 applied e" points to n1's output `apply command=e`. If it
 * says that something didn't happen, the result is the node's last chance to do it. The trace must have a step.
 */
export function inferStep(failure: CheckFailure, model: Model, replayed: ReplayedTrace): WrongStep {
  const { moments, ownNodes } = replayed
  const last = moments.length
  const { names } = model.cluster
  const happened = failure.symptom ?? failure.happened
  const claim = claimOf(happened)
  const produced = moments.flatMap((step, i) => producedIn(model, step, i + 1))
  const matchIn = (candidates: readonly Produced[]): Produced | undefined =>
    isOmission(claim) ? undefined : bestMatch(claim, candidates)
  const inStep = (step: number): WrongStep => {
    const reply = replyIn(model, moments[step - 1]!)
    if (reply !== null) return { step, effect: { kind: 'send', type: reply.body.type } }
    return { step, effect: effectOf(matchIn(produced.filter((one) => one.step === step))) }
  }
  const known = knownStep(failure, model, replayed)
  if (known !== null) {
    const lacksEffect = known.effect === null && failure.step !== undefined && failure.cause === undefined
    return lacksEffect ? inStep(known.step) : known
  }
  const reply = replyIn(model, moments[last - 1]!)
  const subjects = [...subjectsOf(claim), ...subjectsOf(happened)]
  const clients = new Map(
    moments.flatMap(({ sent }) =>
      sent.filter(({ from }) => !names.includes(from)).map(({ from, to }) => [from, to]),
    ),
  )
  const client = wordsOf(happened).find((word) => clients.has(word))
  const named = subjects.find((word) => ownNodes.includes(word))
  const isOwnReply = reply !== null && ownNodes.includes(reply.from)
  if (reply !== null && !isOmission(claim) && ((named === undefined && isOwnReply) || client === reply.to))
    return inStep(last)
  const node = named ?? ownNodes.find((name) => name === clients.get(client ?? '')) ?? null
  const suspects = node === null ? ownNodes : [node]
  const own = produced.filter((one) => suspects.includes(one.node))
  // A name such as `useMs` can only be a field.
  const fields = isOmission(claim) ? [] : wordsOf(happened).filter((word) => /[a-z][A-Z]/.test(word))
  const found =
    matchIn(own) ??
    matchIn(produced.filter(({ to }) => to === client)) ??
    own.findLast(({ body }) => fields.some((field) => field in body))
  if (found !== undefined) return { step: found.step, effect: effectOf(found) }
  // A trace that stops at a reply usually does so because the reply is wrong, or lacks something.
  const isAboutReply =
    client === undefined ? !isOmission(claim) && reply?.from === node : client === reply?.to
  return isAboutReply ? inStep(last) : { step: lastChance(moments, suspects), effect: null }
}

/** Returns the clause that says what happened, without the circumstances or the expected behavior. */
function claimOf(happened: string): string {
  const [main = ''] = happened.split(/,? (?:although|and should|instead of|even though) |; /)
  return main
    .split(/,? but /)
    .at(-1)!
    .split(/,? (?:before|after|while|because) /)[0]!
}

function isOmission(claim: string): boolean {
  return /^no |\b(?:not|never|nothing|nobody|none|is still|kept \S+ from|(?:has|had|got|sent|started|received) no)\b|n't\b/i.test(
    claim,
  )
}

/** Returns the latest of the messages and outputs that the claim describes best. */
function bestMatch(claim: string, candidates: readonly Produced[]): Produced | undefined {
  const words = wordsOf(claim)
  let best: Produced | undefined
  let bestScore = 1
  for (const one of candidates) {
    const score = scoreOf(claim, words, one)
    if (score >= bestScore) [best, bestScore] = [one, score]
  }
  return best
}

const REFUSES = /\b(?:reject|refus|denie|no success)/
const AGREES = /\b(?:accept|acknowledg|grant|voted|agree|(?<!no )success)/
const SENDS = /\b(?:sent|sending|replied|answered|returned|told)\b/

/** Returns 0 unless the claim names the type, the verdict or the receiver. Each further detail adds a point. */
function scoreOf(claim: string, words: readonly string[], { to, isReply, body }: Produced): number {
  const { type, ...fields } = body
  const values = Object.entries(fields).filter(([, value]) => typeof value !== 'object')
  const has = (wanted: boolean): boolean => values.some(([, value]) => value === wanted)
  // "applied" and "commits" name the types `apply` and `commit`.
  const stem = type.toLowerCase().replace(/(?:ed|[ey])$/, '')
  const isNamed = words.includes(type) || (stem.length > 2 && words.some((word) => word.startsWith(stem)))
  const isVerdict = REFUSES.test(claim) ? has(false) || type === 'error' : AGREES.test(claim) && has(true)
  const isAddressed = (to !== null && words.includes(to)) || (isReply && words.includes('client'))
  if (!isNamed && !isVerdict && !(isAddressed && SENDS.test(claim))) return 0
  const isQuoted = values.some(([, value]) => typeof value === 'string' && words.includes(value))
  const numbered = values.filter(([field, value]) => claim.includes(`${field} ${String(value)}`))
  return (
    [isNamed, words.includes(type), isVerdict, isAddressed, isQuoted].filter(Boolean).length + numbered.length
  )
}

/** Returns the words that may name who acted. */
function subjectsOf(text: string): readonly string[] {
  return wordsOf(text.replace(/\b(?:from|to|of|for|with) [\w-]+/g, ''))
}
