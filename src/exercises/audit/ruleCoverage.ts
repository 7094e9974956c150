/** Compares the rules in a task with the rules that its checks quote and test. */

import type { Token } from 'marked'
import { allTokens, childrenOf, lexBlocks } from '../../core/draw/markdown/lexer.ts'
import type { CheckReport, Exercise } from '../format/exercise.ts'

/** Reports quotations that don't occur in the task, because a learner would be held to a rule never stated. */
export function quotationProblems({ task }: Pick<Exercise, 'task'>, { checks }: CheckReport): string[] {
  const text = plainText(task)
  return checks.flatMap(({ name, coverage }) =>
    (coverage?.quoted ?? [])
      .filter((quotation) => !text.includes(plainText(quotation)))
      .map(
        (quotation) =>
          `"${name}" quotes a rule that is not in task.md: "${quotation}"; copy the task's words, or add the rule to it`,
      ),
  )
}

/**
 * Lists the task's rules that no check tested on the solution, and the solution's message types that a
 * specification never delivered.
 */
export function coverageAdvice({ task }: Pick<Exercise, 'task'>, { verdict, checks }: CheckReport): string[] {
  if (verdict !== 'passed') return []
  const covered = checks.flatMap(({ coverage }) => coverage ?? [])
  const tested = covered.flatMap((one) => one.tested).map(plainText)
  const isTested = (rule: string): boolean => tested.some((one) => one.includes(rule) || rule.includes(one))
  const rules = new Set([...rulesOf(task), ...covered.flatMap(({ quoted }) => quoted.map(plainText))])
  return [
    ...[...rules]
      .filter((rule) => !isTested(rule))
      .map(
        (rule) =>
          `no check covers this rule: add covers: [${JSON.stringify(rule)}] to the meta of a check that tests it`,
      ),
    ...checks.flatMap(({ name, coverage }) =>
      (coverage?.undelivered ?? []).map(
        (type) => `"${name}" never delivers ${type}, which the solution handles: add a move for it`,
      ),
    ),
  ]
}

/**
 * Returns the sentences of the list items in every section whose heading contains the word "rules". A
 * sentence that only grants a permission is omitted, because no behavior can break it. "Rules", "may" and
 * "must" are keywords of the released task format, so `task` is the author's text, not a translation.
 */
export function rulesOf(task: string): string[] {
  const lists: Token[] = []
  let isRules = false
  for (const token of lexBlocks(task)) {
    if (token.type === 'heading' && token['depth'] === 2) isRules = /\brules\b/i.test(token['text'])
    if (isRules && token.type === 'list') lists.push(token)
  }
  return allTokens(lists)
    .filter(({ type }) => type === 'list_item')
    .flatMap((item) => childrenOf(item).find(({ type }) => type === 'text' || type === 'paragraph') ?? [])
    .flatMap(({ raw }) => plainText(raw).split(/(?<=[.!?]) (?=[^a-z])/))
    .filter((sentence) => !isPermission(sentence))
}

function isPermission(sentence: string): boolean {
  return /\bmay\b/.test(sentence) && !/\b(?:must|only|never|no|not|at most|at least|but)\b/i.test(sentence)
}

/** Removes line breaks and emphasis, which don't matter in a quotation. */
function plainText(markdown: string): string {
  return markdown.replaceAll('**', '').replace(/\s+/g, ' ').trim()
}
