/** Finds the English text that a source file can build, as templates such as `{1} was aborted by {2}`. */

import { child, children, nameIn } from '../../host/source/moduleOutline.ts'
import { childrenOf, isFunction, type Syntax, walk } from '../../host/source/scopes.ts'
import { parseSource } from '../../host/source/syntax.ts'
import { commentAbove, summaryOf } from '../code/outline.ts'
import type { Passage } from './passages.ts'

export interface Extraction {
  /** The classes of errors whose messages learners don't see. Default: `Error`, `TypeError` and `RangeError`. */
  readonly internalErrors?: readonly string[]
  /** Further properties, functions and constants whose text is skipped, such as `example`. */
  readonly skipped?: readonly string[]
  /** Whether to include the comments that summarize an algorithm, which `show code` and the debugger display. */
  readonly hasSummaries?: boolean
  /** Whether only the templates tagged `sentence` count, because all other text is data. */
  readonly onlySentences?: boolean
}

/** One text that an expression can have. */
interface Variant {
  /** Each slot is the source of its expression between two `MARK`s. */
  readonly text: string
  /** The value that each condition must have, by its source. */
  readonly given: { readonly [condition: string]: boolean }
}

interface Found {
  readonly text: string
  readonly isLabel: boolean
}

/** The arguments of a call of `replace`. */
type Rewording = readonly [pattern: string | RegExp, replacement: string]

const MARK = '\0'
const ANY = `${MARK}…${MARK}`
const SLOTS = /(?:\0[^\0]*\0)+/g
const UNKNOWN_PATTERN = /^(?!)$/
const MAX_VARIANTS = 12

/** Functions whose arguments are keys, patterns or phrases that `t` translates. */
const NOT_DISPLAYED =
  /^(?:tn?|phrase|data|RegExp|import|.*\.(?:startsWith|endsWith|includes|indexOf|split|has|get|delete)|.*disk\.\w+)$/
/** The position of the argument that is a label, by function. */
const LABEL_ARGUMENTS: { readonly [name: string]: number } = {
  label: 0,
  sayLabel: 0,
  condition: 0,
  table: 0,
  toned: 1,
  oneOf: 2,
}
/** Properties and constants in which even a single word is a label. */
const LABELS =
  /^(?:columns|status|title|unit|heading|text|word|result|[A-Z_]*(?:COLUMNS|HEADINGS|LABELS|WORDS))$/

/** Returns a passage for each template, with a note that tells the translator what its slots contain. */
export function templatesIn(file: string, source: string, options: Extraction = {}): readonly Passage[] {
  const { internalErrors = ['Error', 'TypeError', 'RangeError'], skipped = [] } = options
  const tree = parseSource(source, file.endsWith('x') ? 'tsx' : 'ts')
  const texts = new Expressions(source, tree)
  let found: readonly Found[] = []
  const rewordings: Rewording[] = []
  const labels: Syntax[] = []
  const add = (text: string, isLabel: boolean, isSentence = false): void => {
    if (options.onlySentences && !isSentence) return
    found = found.concat(text.split(/\n\s*/).map((line) => ({ text: line, isLabel })))
  }
  const visitCall = (call: Syntax, name: string): void => {
    const given = children(call, 'arguments')
    const [first, second] = given.map((one) => one['value'])
    visit(child(call, 'callee')!, false)
    if (name === 'count' || (name === 'counted' && source.includes('/localizableText.ts')))
      for (const noun of texts.nounsOf(call)) add(`{n} ${noun}`, false)
    else if (name.endsWith('.join') && typeof first === 'string') add(ANY + first + ANY, false)
    else if (/\.replace(?:All)?$/.test(name) && typeof second === 'string')
      rewordings.push([(first ?? UNKNOWN_PATTERN) as Rewording[0], second])
    else if (!NOT_DISPLAYED.test(name))
      for (const [i, one] of given.entries()) visit(one, LABEL_ARGUMENTS[name] === i)
  }
  const visitSentence = (literal: Syntax): void => {
    const slots = children(literal, 'expressions')
    const literals = children(literal, 'quasis').map((one) => (one['value'] as { cooked: string }).cooked)
    add(
      literals.reduce((text, next, i) => text + MARK + texts.sourceOf(slots[i - 1]!) + MARK + next),
      true,
      true,
    )
    for (const slot of slots) visit(slot, false)
  }
  const visit = (node: Syntax, isLabel: boolean): void => {
    const callee = child(node, 'callee')
    const name = callee ? texts.sourceOf(callee) : (nameIn(node, 'key') ?? nameIn(node, 'id') ?? '')
    if (nameIn(node, 'tag') === 'sentence') return visitSentence(child(node, 'quasi')!)
    if (isOpaque(node) || ['source', ...skipped, ...internalErrors].includes(name)) return
    // A label that has a name and parts is data.
    if (
      node.type === 'ArrayExpression' &&
      labels.some(({ start, end }) => start < node.start && node.end <= end)
    )
      return
    if (name === 'labelBy' || (name === 'label' && node.type === 'Property')) labels.push(node)
    if (callee) visitCall(node, name)
    else if (isText(node)) {
      const slots: Syntax[] = []
      for (const { text } of texts.variantsOf(node, slots)) add(text, isLabel)
      for (const slot of new Set(slots)) visit(slot, false)
    } else
      for (const part of childrenOf(node).filter((one) => node.type !== 'SwitchCase' || one !== node['test']))
        visit(part, part !== node['key'] && (name === '' ? isLabel : LABELS.test(name)))
  }
  visit(tree, false)
  if (options.hasSummaries) for (const text of summariesIn(source, tree)) add(text, false)
  return rewordings.reduce(reword, found).flatMap(({ text, isLabel }) => passageOf(text, isLabel, file))
}

/** A property stores its first wording in the state, which tokens depend on, and displays a later one. */
function reword(found: readonly Found[], [pattern, replacement]: Rewording): readonly Found[] {
  if (!/[a-z] [a-z$]/.test(replacement)) return found
  const slots: string[] = []
  // A number fits most of the patterns that a slot's value would.
  const reworded = found.map((one) => ({
    ...one,
    text: one.text
      .replace(SLOTS, (slot) => `8080${slots.push(slot) - 1}`)
      [typeof pattern === 'string' ? 'replaceAll' : 'replace'](pattern, replacement)
      .replace(/8080(\d+)/g, (all, i: string) => slots[Number(i)] ?? all),
  }))
  if (reworded.some(({ text }, i) => text !== found[i]!.text)) return reworded
  const source = typeof pattern === 'string' ? '' : pattern.source
  const text =
    (source.startsWith('^') ? '' : ANY) +
    replacement.replace(/\$\d/g, ANY) +
    (source.endsWith('$') ? '' : ANY)
  return [...found, { text, isLabel: false }]
}

/** Returns the numbered steps, and the comments above handlers and above the functions that have steps. */
function summariesIn(source: string, tree: Syntax): readonly string[] {
  const stepsIn = (code: string): readonly string[] =>
    summaryOf({ text: code.split(/\r?\n/), first: 1 }).map(({ text }) => text.replace(/^\d+\. /, ''))
  const rows = source.split(/\r?\n/)
  const comments: string[] = []
  walk(tree, [], '', (node, parents) => {
    if (!isFunction(node)) return
    const inNode = parents.some((one) => nameIn(one, 'callee') === 'defineNode')
    const takesContext = children(node, 'params').some((one) => one['name'] === 'ctx')
    const isNamed =
      node.type === 'FunctionDeclaration' || /^(?:Property|VariableD)/.test(parents.at(-1)!.type)
    if (isNamed && (inNode || takesContext || stepsIn(source.slice(node.start, node.end)).length > 0))
      comments.push(commentAbove(rows, source.slice(0, node.start).split('\n').length))
  })
  return [...comments, ...stepsIn(source)]
}

function isOpaque({ type, operator, ...node }: Syntax): boolean {
  if (type.startsWith('TS')) return !('expression' in node)
  return /^(?:Import|ExportAll|TaggedTemplate)/.test(type) || /^(?:[=!]==?|in)$/.test(String(operator))
}

function isText(node: Syntax): boolean {
  if (node.type === 'BinaryExpression') return node['operator'] === '+' && childrenOf(node).some(isText)
  return node.type === 'TemplateLiteral' || (node.type === 'Literal' && typeof node['value'] === 'string')
}

/** Returns nothing for a text that isn't prose, such as a name, a path or markup. */
function passageOf(marked: string, isLabel: boolean, file: string): readonly Passage[] {
  const slots: string[] = []
  const text = marked
    .replace(SLOTS, (all) => `{${slots.push(all.slice(1, -1).replaceAll(MARK + MARK, ' + '))}}`)
    .replace(/^(?:[\s.,;:·]|- |\d+\. )+|[\s,;:]+$/g, '')
  const hasWord = /(?:^|[\s(["])(?!ms\b)[A-Za-z][a-z']+(?:$|[\s.,;:?!)\]"]|\{\d)/.test(text)
  const isPhrase = isLabel || /\S \S/.test(text) || /^[([][A-Za-z]+[)\]]$/.test(text)
  const isCode = text.includes('</') || (/="|=>/.test(text) && !/(?: [a-z]+){3} |[a-z]\.$/.test(text))
  if (!hasWord || !isPhrase || isCode) return []
  const note = [file.replace(/.*\//, ''), ...slots.map((slot, i) => `{${i + 1}} ${slot.slice(0, 40)}`)]
  return [{ context: '', kind: 'name', texts: [text], note: note.join('  ') }]
}

/** Lists the texts of a file's expressions. */
class Expressions {
  private readonly constants: { readonly name: string; readonly init: Syntax; readonly scope: Syntax }[] = []

  constructor(
    private readonly source: string,
    tree: Syntax,
  ) {
    walk(tree, [], '', (node, parents) => {
      const [name, init] = [nameIn(node, 'id'), child(node, 'init')]
      if (name !== undefined && init !== undefined && parents.at(-1)?.['kind'] === 'const')
        this.constants.push({ name, init, scope: parents.at(-2)! })
    })
  }

  sourceOf({ start, end }: Syntax): string {
    return this.source.slice(start, end).replace(/\s+/g, ' ')
  }

  /** Returns the singular and the plural in a call of `count`. */
  nounsOf(call: Syntax): readonly string[] {
    const [one = [], many] = children(call, 'arguments')
      .slice(1)
      .map((noun) => this.branchesOf(noun, []).map(({ text }) => text))
    return [...one, ...(many ?? one.map((noun) => `${noun}s`))].filter((noun) => !noun.startsWith(MARK))
  }

  /** Adds the expressions that remain slots to `slots`. */
  variantsOf(node: Syntax, slots: Syntax[]): readonly Variant[] {
    if (node.type === 'Literal') return [{ text: String(node['value']), given: {} }]
    const parts = childrenOf(node).toSorted((a, b) => a.start - b.start)
    return parts.reduce<readonly Variant[]>(
      (before, part) => {
        const all = concatenate(before, this.partOf(part, slots))
        return all.length <= MAX_VARIANTS ? all : concatenate(before, this.slotFor(part, slots))
      },
      [{ text: '', given: {} }],
    )
  }

  /** A choice between words is spelled out, because only a phrase can be translated inside a slot. */
  private partOf(part: Syntax, slots: Syntax[]): readonly Variant[] {
    if (part.type === 'TemplateElement')
      return [{ text: (part['value'] as { cooked: string }).cooked, given: {} }]
    if (isText(part)) return this.variantsOf(part, slots)
    const inner: Syntax[] = []
    const branches = this.branchesOf(part, inner)
    const isFragment = ({ text }: Variant): boolean =>
      /[a-z]/i.test(text.replace(SLOTS, '')) && /^[\w']+$|^ [a-z]| $|^, [a-z]+$/i.test(text)
    if (!branches.some(isFragment)) return this.slotFor(part, slots)
    slots.push(...inner)
    return branches
  }

  private branchesOf(node: Syntax, slots: Syntax[]): readonly Variant[] {
    if (isText(node)) return this.variantsOf(node, slots)
    if (node.type === 'LogicalExpression')
      return childrenOf(node).flatMap((one) => this.branchesOf(one, slots))
    if (node.type === 'ConditionalExpression')
      return [true, false].flatMap((holds) =>
        concatenate(
          [{ text: '', given: { [this.sourceOf(child(node, 'test')!)]: holds } }],
          this.branchesOf(child(node, holds ? 'consequent' : 'alternate')!, slots),
        ),
      )
    const constant = this.constants.findLast(
      ({ name, init, scope }) => name === node['name'] && init.end < node.start && node.end <= scope.end,
    )
    return constant?.init.type === 'ConditionalExpression'
      ? this.branchesOf(constant.init, slots)
      : this.slotFor(node, slots)
  }

  private slotFor(node: Syntax, slots: Syntax[]): readonly Variant[] {
    if (node.type === 'TemplateElement') return this.partOf(node, slots)
    slots.push(node)
    return [{ text: MARK + this.sourceOf(node) + MARK, given: {} }]
  }
}

/** Leaves out the pairs that need different values of one condition, such as "1 node are". */
function concatenate(firsts: readonly Variant[], seconds: readonly Variant[]): readonly Variant[] {
  return firsts.flatMap((first) =>
    seconds
      .filter(({ given }) => Object.entries(given).every(([test, is]) => (first.given[test] ?? is) === is))
      .map(({ text, given }) => ({ text: first.text + text, given: { ...first.given, ...given } })),
  )
}
