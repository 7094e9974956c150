/**
 * Finds the places in a protocol's source where a typical bug of distributed systems fits. Quorums, ballots and
 * deadlines are recognized by the names that the literature gives them.
 */
import type { Replacement } from '../../../host/source/mutant.ts'
import type { Syntax } from '../../../host/source/scopes.ts'

/** The kinds of bug, each with a clause that describes it. */
export const BUG_KINDS = {
  'skip-sync': 'a sync is skipped',
  'skip-write': 'a disk write is skipped',
  'small-quorum': 'a quorum is one too small',
  'off-by-one': 'a comparison treats equal values the other way',
  reversed: 'a comparison is reversed',
  unchecked: 'a comparison is dropped',
  'no-timer': 'a timer is never set',
  'idle-timer': 'a timer fires without effect',
  'no-expiry': 'a deadline never passes',
  'no-dedup': 'a check for a duplicate or an earlier result is dropped',
} as const

export type BugKind = keyof typeof BUG_KINDS

export interface BugEdit extends Replacement {
  readonly change: BugKind
  /**
   * The kind of code that the edit replaces. A `value` has no side effects, so a probe can compute both versions and compare
   * them. An `effect` is any other expression, and a `block` is the body of a function.
   */
  readonly target: 'value' | 'effect' | 'block'
  /** The name of the rule or timer, if the edit replaces its whole body. */
  readonly member?: string
}

/** Values that order events, leaders or versions. */
const RANK = /ballot|promised|term\b|epoch|view\b|version|token|highest|zxid|incarnation|\bcurrent\b/i
/** Values that order anything else that nodes agree on or deduplicate by. */
const POSITION =
  /index\b|applied|delivered|\bseen\b|stamp|\b(?:seq|n|tx|at|start|commit|round|asked|heard)\b|\.count\b|\.ms\b|dateMs/i
const QUORUM = /quorum|majority|peers|\b(?:all|servers|participants|faults|orders|size)\b(?<!\.size)/i
const COUNT = /\.(?:length|size)\b|\b(?:votes|count|yes|n)\b/
const CLOCK = /\bnow(?:Ms|Us)?\b/

const REVERSED: { readonly [operator: string]: string } = { '<': '>', '<=': '>=', '>': '<', '>=': '<=' }
const OFF_BY_ONE: { readonly [operator: string]: string } = { '<': '<=', '<=': '<', '>': '>=', '>=': '>' }

/** Generates the edits for one source file. */
export class BugEdits {
  constructor(private readonly text: string) {}

  at(node: Syntax, parents: readonly Syntax[]): readonly BugEdit[] {
    switch (node.type) {
      case 'CallExpression':
        return this.call(node, parents)
      case 'BinaryExpression':
        return this.comparison(node, parents)
      case 'NewExpression':
        return this.set(node, parents)
      case 'Property':
        return this.member(node, parents).map((one) => ({ ...one, member: this.source(node['key']) }))
      default:
        return []
    }
  }

  private call(node: Syntax, parents: readonly Syntax[]): readonly BugEdit[] {
    const callee = this.source(node['callee'])
    const args = (node['arguments'] as readonly Syntax[]).map((one) => this.source(one))
    const skip = (kind: BugKind) => [edit(kind, node, 'undefined', 'effect')]
    if (/\bdisk\.sync$/.test(callee)) return skip('skip-sync')
    if (/\bdisk\.(?:write|append|truncate)$/.test(callee)) return skip('skip-write')
    if (/\bctx\.arm$/.test(callee)) return skip('no-timer')
    if (callee === 'Math.max' && args.length > 0 && isOrdered(args.join()) && !/^\d+$/.test(args[0]!))
      return [edit('reversed', node, `Math.min(${args.join(', ')})`)]
    const [, list] = /^(.*(?:peers|participants|\ball))\.every$/s.exec(callee) ?? []
    if (list !== undefined)
      return [edit('small-quorum', node, `(${list}.filter(${args[0]}).length + 1 >= ${list}.length)`)]
    const isLookup = /\.(?:has|includes)$/.test(callee) && !/^\[|^[A-Z_]+\.|peers/.test(callee)
    const guard = isLookup ? guardOf(node, parents) : null
    return guard === null ? [] : [edit('no-dedup', node, String(guard.passes))]
  }

  private comparison(node: Syntax, parents: readonly Syntax[]): readonly BugEdit[] {
    const operator = String(node['operator'])
    const [left, right] = [this.operand(node['left']), this.operand(node['right'])]
    const both = `${left} ${right}`
    const using = (kind: BugKind, other: string) => edit(kind, node, `${left} ${other} ${right}`)
    const parent = parents.at(-1)!
    if (operator === '-')
      return parent['body'] === node &&
        RANK.test(left) &&
        RANK.test(right) &&
        /\.sort$/.test(this.source(parents.at(-2)!['callee']))
        ? [edit('reversed', node, `${right} - ${left}`)]
        : []
    const isOrder = operator in REVERSED
    if (
      (!isOrder && operator !== '===' && operator !== '!==') ||
      /^(?:For|While)Statement$/.test(parent.type)
    )
      return []
    if (/^(?:null|undefined)$/.test(right))
      return operator === '!==' && !left.includes('ctx.config') && isEarlyReturnOfHandler(node, parents)
        ? [edit('no-dedup', node, 'false')]
        : []
    if (/^(?:-?\d|['`]|true|false)/.test(right)) return []
    if (COUNT.test(left) && QUORUM.test(right) && operator !== '!==') {
      const more = left.startsWith('(2 * ') ? `${left} + 2` : `${left} + 1`
      return [edit('small-quorum', node, `${more} ${operator === '===' ? '>=' : operator} ${right}`)]
    }
    if (isOrder && CLOCK.test(both))
      return [edit('no-expiry', node, String(CLOCK.test(left) === operator.startsWith('<')))]
    // A comparison with a setting or a length bounds the model. It isn't part of the protocol.
    if (/ctx\.config|\.length\b/.test(both)) return []
    if (!isOrder) return RANK.test(both) ? [edit('unchecked', node, String(operator === '==='))] : []
    if (!isOrdered(both)) return []
    const guard = guardOf(node, parents)
    const dropped = guard?.returns && !guard.passes ? [edit('unchecked', node, 'false')] : []
    return [using('off-by-one', OFF_BY_ONE[operator]!), using('reversed', REVERSED[operator]!), ...dropped]
  }

  /** Turns `[...new Set(list)]` and `new Set(list).size` into versions that count duplicates. */
  private set(node: Syntax, parents: readonly Syntax[]): readonly BugEdit[] {
    const [list] = node['arguments'] as readonly Syntax[]
    if (list === undefined || this.source(node['callee']) !== 'Set') return []
    const parent = parents.at(-1)!
    if (parent.type === 'SpreadElement') return [edit('no-dedup', node, this.source(list), 'effect')]
    const isSize = parent.type === 'MemberExpression' && this.source(parent['property']) === 'size'
    return isSize ? [edit('no-dedup', parent, `[...${this.source(list)}].length`)] : []
  }

  /** Empties the handler of a timer, or lowers the result of a rule that computes a quorum. */
  private member(node: Syntax, parents: readonly Syntax[]): readonly BugEdit[] {
    const value = node['value'] as Syntax
    if (!value.type.endsWith('FunctionExpression')) return []
    const body = value['body'] as Syntax
    const isBlock = body.type === 'BlockStatement'
    const owner = parents.at(-2)
    if (this.source(owner?.['key'] ?? owner?.['id']) === 'timers')
      return [
        isBlock ? edit('idle-timer', body, '{}', 'block') : edit('idle-timer', body, 'undefined', 'effect'),
      ]
    return !isBlock && /^(?!is)\w*quorum$/i.test(this.source(node['key']))
      ? [edit('small-quorum', body, `(${this.source(body)}) - 1`)]
      : []
  }

  /** Returns the source of an operand, in parentheses if it contains an operator. */
  private operand(part: unknown): string {
    const needsParentheses = /^(?:Binary|Logical|Conditional|TSAs)Expression$/.test((part as Syntax).type)
    return needsParentheses ? `(${this.source(part)})` : this.source(part)
  }

  private source(part: unknown): string {
    const { start = 0, end = 0 } = (part ?? {}) as Partial<Syntax>
    return this.text.slice(start, end)
  }
}

function edit(
  change: BugKind,
  { start, end }: Syntax,
  by: string,
  target: BugEdit['target'] = 'value',
): BugEdit {
  return { change, start, end, by, target }
}

function isOrdered(source: string): boolean {
  return RANK.test(source) || POSITION.test(source)
}

/**
 * Describes the `if` or conditional expression whose condition contains `node`, or returns null if there is
 * none. `passes` is the value of `node` that lets the guarded code run, as if there were no check.
 */
function guardOf(
  node: Syntax,
  parents: readonly Syntax[],
): { readonly returns: boolean; readonly passes: boolean } | null {
  const at = parents.findLastIndex(
    ({ type }) => !/^(?:Logical|Unary|Chain|Parenthesized)Expression$/.test(type),
  )
  const [owner, ...operators] = parents.slice(at)
  if (owner!['test'] !== (operators[0] ?? node)) return null
  const isNegated = operators.some(({ type }) => type === 'UnaryExpression')
  const returns = (owner!['consequent'] as Syntax | undefined)?.type === 'ReturnStatement'
  // In `known ? list : [...list, item]`, the first branch does nothing, like an early return.
  const skips = returns || owner!.type === 'ConditionalExpression'
  return { returns, passes: skips === isNegated }
}

/** Recognizes `if (known !== null) return ...` in a message handler, the usual way to answer a duplicate. */
function isEarlyReturnOfHandler(node: Syntax, parents: readonly Syntax[]): boolean {
  const isInHandler = parents.some(({ key }) => (key as Syntax | undefined)?.['name'] === 'on')
  const guard = guardOf(node, parents)
  return isInHandler && guard?.returns === true && !guard.passes
}
