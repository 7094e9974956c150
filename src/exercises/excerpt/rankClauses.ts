/** Orders the clauses that a step ran by how much they tell about its mistake. */
import { isLineSkipped, type ListedFunction } from '../../lessons/code/stepCode.ts'
import { functionsOf, leadingFunctions, outermost, type ShownHandler } from '../check/shownHandler.ts'
import { branchMark, type Mark } from './branchMark.ts'
import { type Clause, clausesOf, isSignature } from './clauses.ts'

export interface OwnedClause extends Clause {
  readonly owner: ListedFunction
  readonly mark: Mark
}

const DECISION = /\b(?:if|elif|for|while|switch)\b| \? |[=!]=| [<>]=? /
const WRITE =
  /[\w\]!)][.[][^ ]*(?: ?[-+?|]*=[^=>]|\+\+|--)|\.(?:set|add|delete|push|append|splice|clear|assign)\(|\bdisk\./i
const EFFECT = /\.(?:send|reply|broadcast|output|arm|disarm)\(/i
const CALCULATION = / [-+*/%] |\b(?:min|max|sort\w*|slice|filter|at)\(/
const BRANCH = /\b(?:if|elif|else)\b/
const EXIT = /\b(?:return|continue|break)\b/
const DECLARED = /^(?:const |let |var )?(\w+) :?= /
/** Another name for a value, such as `const leader = state.role`. */
const ALIAS = /^(?:(?:const|let) [^=]+|\w+ :?)= [a-z][\w.]*(?:\.get\([\w.]+\)|\[[\w.]+\])?!?;?$/
/** A line that at most this many other steps ran is what sets this step apart. */
const RARELY = 2

/** A clause earns the sum of the weights that apply to it, and loses a point for each row of this length. */
const ROW_CHARACTERS = 35
const WEIGHTS = {
  decides: 5,
  writes: 4,
  writesInBranch: 4,
  skipsSync: 5,
  calculates: 2,
  returns: 2,
  sends: 3,
  feedsDecision: 3,
  feedsCulprit: 4,
  leadsToCulprit: 3,
  admitsCulprit: 4,
  touchesChange: 1,
  isRare: 3,
  isLeading: 3,
  isNotTaken: -1,
  followsCulprit: -2,
  isRemote: -2,
  onlyExits: -3,
  cleansUp: -4,
  isUnreported: -6,
}

/** Leaves out signatures, brackets, aliases and the branches that didn't run. */
export function rankClauses(handler: ShownHandler, clauses: readonly OwnedClause[]): OwnedClause[] {
  const telling = clauses.filter((clause) => {
    const { owner, first, code } = clause
    const isIdle = ALIAS.test(code) || !/\w/.test(code.replace(/\b(?:else|try)\b/, ''))
    return !isSignature(clause) && !isIdle && !isLineSkipped(owner, handler.code.ran, owner.first + first)
  })
  const scores = new Map(telling.map((clause) => [clause, scoreOf(handler, clause, telling)]))
  return telling.sort((a, b) => scores.get(b)! - scores.get(a)!)
}

function scoreOf(handler: ShownHandler, clause: OwnedClause, all: readonly OwnedClause[]): number {
  const { owner, code, mark } = clause
  const line = owner.first + clause.first
  const call = handler.calls.findLast((one) => outermost(one.owner) === owner)
  const statement = handler.code.ran.findLast((one) => one.first === line && outermost(one.owner) === owner)
  const leading = leadingFunctions(handler)
  const caller = statement && handler.code.callerOf(statement)
  const declared = DECLARED.exec(code)?.[1] ?? ''
  const users = all.filter(
    (one) => one.owner === owner && one.first > clause.first && wordsOf(one.code).includes(declared),
  )
  const writes = WRITE.test(code) && mark !== 'tested'
  const facts: Record<keyof typeof WEIGHTS, boolean> = {
    decides: DECISION.test(code),
    writes,
    writesInBranch: writes && !leading.includes(owner) && clause.guards.some((one) => BRANCH.test(one.code)),
    skipsSync: mark === 'tested' && /\.sync\(/i.test(code),
    calculates: CALCULATION.test(code),
    returns: mark === 'ran' && EXIT.test(code),
    sends: EFFECT.test(code) && mark !== 'tested',
    feedsDecision: users.some((one) => DECISION.test(one.code) || WRITE.test(one.code)),
    onlyExits: !leading.includes(owner) && mark === 'ran' && /\breturn;?$/.test(code),
    feedsCulprit: users.some((one) => owner.first + one.first === call?.first),
    leadsToCulprit: line === call?.first,
    admitsCulprit: mark === 'tested' && line < (call?.first ?? 0) && EXIT.test(code),
    touchesChange: writes && handler.changed.some((name) => wordsOf(code).includes(name)),
    isRare: statement !== undefined && handler.code.timesElsewhere(statement) <= RARELY,
    isLeading: leading.includes(owner),
    isNotTaken: mark === 'tested',
    followsCulprit: call !== undefined && line > call.last,
    isRemote: !leading.some((one) => one === owner || one === caller?.owner),
    cleansUp: !leading.includes(owner) && writes && code.includes('.filter('),
    isUnreported: mark === null,
  }
  const names = Object.keys(WEIGHTS) as (keyof typeof WEIGHTS)[]
  return names.reduce(
    (score, name) => score + (facts[name] ? WEIGHTS[name] : 0),
    -code.length / ROW_CHARACTERS,
  )
}

/** Adds what a clause would mislead without: the body of a taken condition, or the conditional call of a write. */
export function withContext({ code }: ShownHandler, clause: OwnedClause, ranked: OwnedClause[]): Clause[] {
  const body = ranked.find(({ guards, mark }) => mark === 'ran' && guards.includes(clause))
  if (body !== undefined && clause.mark === 'ran') return [clause, body]
  const entry = code.ran.find(({ owner }) => owner === clause.owner)
  const caller = entry && code.callerOf(entry)
  if (!caller || !WRITE.test(clause.code)) return [clause]
  const call = ranked.find(
    (one) => one.owner === caller.owner && one.owner.first + one.first === caller.first,
  )
  return call && [call, ...call.guards].some((one) => BRANCH.test(one.code)) ? [clause, call] : [clause]
}

/** Returns the early exits, such as `if (…) return`, that the step passed on its way to a clause. */
export function exitsBefore(clause: OwnedClause, all: readonly OwnedClause[]): OwnedClause[] {
  const earlier = all.filter(({ first }) => first < clause.first)
  const exits = earlier.filter(({ code }) => /\breturn\b/.test(code))
  return earlier.filter(
    (one) => one.mark === 'tested' && exits.some((exit) => exit === one || exit.guards.includes(one)),
  )
}

/** Orders the functions for browsing: the leading ones, those that used the disk, those with other effects, the rest. */
export function rankFunctions(handler: ShownHandler): readonly ListedFunction[] {
  const leading = leadingFunctions(handler)
  const rankOf = (owner: ListedFunction): number => {
    if (leading.includes(owner)) return 0
    const ran = clausesOf(owner.text, owner.file).filter(
      ({ first }, _, all) => branchMark(owner, all, handler.code.ran, owner.first + first) === 'ran',
    )
    if (ran.some(({ code }) => /\bdisk\./i.test(code))) return 1
    return ran.some(({ code }) => WRITE.test(code) || EFFECT.test(code)) ? 2 : 3
  }
  const ranks = new Map(functionsOf(handler).map((one) => [one, rankOf(one)]))
  return [...ranks.keys()].sort((a, b) => ranks.get(a)! - ranks.get(b)!)
}

function wordsOf(code: string): string[] {
  return code.match(/\w+/g) ?? []
}
