/** Lists the functions and statements of a source file, and inserts probes that report which of them run. */
import type { AnyNode } from 'acorn'
import type MagicString from 'magic-string'
import type { ParsedModule } from '../../host/protocolLoader/parseModule.ts'
import { formatMark } from '../../host/source/marks.ts'
import { isFunction, placeOf, type Syntax, walk } from '../../host/source/scopes.ts'
import { type Tree, variablesIn } from './inline/tree.ts'

/** An inclusive range of 1-based lines. */
export interface Lines {
  readonly first: number
  readonly last: number
}

export interface SourceFunction extends Lines {
  readonly file: string
  /** The name of its scope, such as `coordinator.on.vote`. */
  readonly name: string
  /** Whether the function takes its name from the scope around it, as a callback does. */
  readonly isAnonymous: boolean
  readonly parent: SourceFunction | null
  /** The source lines, without their common indentation. */
  readonly text: readonly string[]
  /** For an arrow function, its text without the code that shares its first and last line, if known. */
  readonly arrow: readonly string[] | null
  /** The comment directly above the function, as one paragraph. */
  readonly doc: string
  readonly statements: readonly Statement[]
  readonly syntax: Syntax
  readonly module: ParsedModule
}

/** A statement, or the expression that forms an arrow function's body. */
export interface Statement extends Lines {
  readonly owner: SourceFunction
}

/** Reads the variables that a function mentions. Reading one of its own locals may throw. */
export type Closure = { readonly [variable: string]: () => unknown }

export interface Outline {
  readonly functions: readonly SourceFunction[]
  /**
   * Makes every statement call `$probe` with the number that `statementId` returns, and marks every function
   * so that `readMark` finds the number that `functionId` returns. While `$probe.isInspecting` is set, a
   * function does nothing but return its `Closure`.
   */
  instrument(
    text: MagicString,
    functionId: (one: SourceFunction) => number,
    statementId: (one: Statement) => number,
  ): void
}

export function outlineOf(module: ParsedModule): Outline {
  const { file, source, script, tree, lineOf } = module
  const rows = source.split(/\r?\n/)
  const functions = new Map<Syntax, SourceFunction & { statements: Statement[] }>()
  const sites: { readonly node: Syntax; readonly parent: Syntax; readonly statement: Statement }[] = []
  const linesOf = (node: Syntax): Lines => {
    const { start, end } = (node as unknown as AnyNode).loc!
    const first = lineOf(start)
    return { first, last: Math.max(first, lineOf({ line: end.line, column: end.column - 1 })) }
  }
  // Node replaces types with spaces, which keeps all offsets valid. esbuild doesn't.
  const isAligned = script.length === source.length
  const textOf = (node: Syntax): string[] => {
    const indent = rows[linesOf(node).first - 1]!.search(/\S/)
    const [head = '', ...rest] = source.slice(node.start, node.end).split(/\r?\n/)
    return [head, ...rest.map((row) => row.slice(Math.min(indent, Math.max(0, row.search(/\S/)))))]
  }
  walk(tree as unknown as Syntax, [], '', (node, parents, within) => {
    const parent = parents.at(-1)
    const around = parents.findLast(isFunction)
    const owner = around && functions.get(around)
    if (parent !== undefined && owner !== undefined && isSite(node, parent)) {
      const statement = { ...linesOf(node), owner }
      owner.statements.push(statement)
      sites.push({ node, parent, statement })
    }
    if (!isFunction(node)) return
    const isValue = parent?.type === 'Property' || parent?.type === 'VariableDeclarator'
    const { first, last } = linesOf(isValue ? parent : node)
    const key = (parent?.['key'] as { readonly value?: unknown } | undefined)?.value
    functions.set(node, {
      file,
      name: typeof key === 'string' ? `${within}.${key}` : placeOf(node, within),
      isAnonymous: !isValue && node.type !== 'FunctionDeclaration',
      parent: owner ?? null,
      first,
      last,
      text: dedent(rows.slice(first - 1, last)),
      arrow: node.type === 'ArrowFunctionExpression' && isAligned ? textOf(node) : null,
      doc: commentAbove(rows, first),
      statements: [],
      syntax: node,
      module,
    })
  })
  return {
    functions: [...functions.values()],
    instrument(text, functionId, statementId) {
      // Inner nodes come first, so that the text around an outer node ends up outside theirs.
      for (const { node, parent, statement } of sites.toReversed()) {
        const probe = `$probe(${statementId(statement)})`
        if (isFunction(parent))
          text
            .prependRight(node.start, `($probe.isInspecting?${closureText(node)}:(${probe},`)
            .appendLeft(node.end, '))')
        else if (/^(?:BlockStatement|SwitchCase)$/.test(parent.type))
          text.prependRight(node.start, `;${probe};`)
        else text.prependRight(node.start, `{${probe};`).appendLeft(node.end, '}')
      }
      for (const [node, one] of functions) {
        const { body } = node as Tree
        if (body.type === 'BlockStatement')
          text.appendLeft(body.start + 1, `if($probe.isInspecting)return ${closureText(body)};`)
        text.prependRight(body.start, formatMark(functionId(one)))
      }
    },
  }
}

function closureText(body: Syntax): string {
  return `{${[...new Set(variablesIn(body as Tree))].map((name) => `${name}:()=>${name}`)}}`
}

function isSite(node: Syntax, parent: Syntax): boolean {
  if (isFunction(parent)) return node === parent['body'] && node.type !== 'BlockStatement'
  if (!/Statement$|^VariableDeclaration$/.test(node.type) || /^(?:Block|Empty)/.test(node.type)) return false
  // A loop's own declaration can't be wrapped, and a label must stay attached to its loop.
  return node !== parent['init'] && node !== parent['left'] && parent.type !== 'LabeledStatement'
}

/** Removes the common indentation. */
export function dedent(rows: readonly string[]): string[] {
  const indent = Math.min(...rows.filter((row) => row.trim() !== '').map((row) => row.search(/\S/)))
  return rows.map((row) => row.slice(indent))
}

/** Returns the comment that ends directly above a 1-based line, as one paragraph. */
export function commentAbove(rows: readonly string[], line: number): string {
  let top = line - 1
  while (top > 0 && /^\s*(?:\/\*\*|\*|\/\/)/.test(rows[top - 1]!)) top--
  return rows
    .slice(top, line - 1)
    .map((row) =>
      row
        .replace(/\*\/\s*$/, '')
        .replace(/^\s*(?:\/\*\*|\*|\/\/)/, '')
        .trim(),
    )
    .join(' ')
    .trim()
}

/** A numbered comment in a function, such as `// 2. Refuse if the term is over.` */
export interface SummaryStep {
  readonly text: string
  /** The line of code below the comment. */
  readonly line: number
}

export function summaryOf({ text, first }: Pick<SourceFunction, 'text' | 'first'>): readonly SummaryStep[] {
  return text.flatMap((row, i) => {
    if (!/^\s*\/\/ \d+\. /.test(row)) return []
    let end = i + 1
    while (/^\s*\/\/ (?!\d+\. )/.test(text[end] ?? '')) end++
    const words = text.slice(i, end).map((one) => one.replace(/^\s*\/\/\s*/, ''))
    return [{ text: words.join(' '), line: first + end }]
  })
}
