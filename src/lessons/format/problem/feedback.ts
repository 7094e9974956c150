/** Orders the feedback on an option of a question, so that the learner's own mistake comes first. */
import { say } from '../../../core/base/text/language.ts'
import { answersOf, type Generated } from './family.ts'

interface Question {
  readonly generated?: Generated | undefined
}

interface Option {
  /** Its written position. */
  readonly index: number
  readonly reason: string
}

/** If so, the feedback on any one option explains the whole answer, and that on the right one would repeat it. */
export function hasWorking({ generated }: Question): boolean {
  return generated?.version.working !== undefined
}

/** Returns paragraphs of Markdown. Without a working, there is only the option's reason, if it has one. */
export function feedbackOn(question: Question, option: Option): string[] {
  const specific = feedbackBeforeRule(question, option)
  return hasWorking(question) ? [...specific, question.generated!.family.rule] : specific
}

/**
 * Returns the option's misconception, the working for each candidate that it gets wrong, and then the other working.
 * The misconception must directly follow the option, which it calls "that".
 */
export function feedbackBeforeRule({ generated }: Question, { index, reason }: Option): string[] {
  const reasons = reason === '' ? [] : [reason]
  if (generated?.version.working === undefined) return reasons
  const { key, working } = generated.version
  const [given, right] = [answersOf(generated.keys[index]!), answersOf(key)]
  const missed = working.filter((_, i) => given[i] !== right[i])
  const others = working.filter((one) => !missed.includes(one))
  return missed.length === 0 ? others.map(say) : [...reasons, ...missed.map(say), ...others.map(say)]
}
