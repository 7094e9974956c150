/** Builds the output of `show code NAME inline` and `show code NAME steps`. */
import { type Line, linesView, plain, type Tone, toned, type View } from '../../../core/base/views/view.ts'
import { highlight } from '../../../core/draw/markdown/highlight.ts'
import { wrapSpans } from '../../../core/draw/wrap.ts'
import type { Section } from '../../../core/protocols/shared/figure.ts'
import type { Run } from '../../../core/scenario/session.ts'
import type { NamedCode } from '../codeIndex.ts'
import { asCode, headingOf, WIDTH, wrapCode } from '../listing.ts'
import type { ProtocolSource } from '../protocolSource.ts'
import { layout, type Row } from './layout.ts'
import { printFunction, VARIANT_MARGIN } from './printCode.ts'
import { RoleCode, type RoleFunction } from './roleCode.ts'
import { nodesIn } from './tree.ts'

interface Request {
  readonly name: string
  /** The code that the name refers to. */
  readonly found: readonly NamedCode[]
  readonly form: 'inline' | 'steps'
}

/** A section of the paper's figure, or else a single function with those that it wraps. */
interface Part {
  readonly role: RoleCode
  readonly heading: Line
  readonly isSection: boolean
  readonly doc: string
  readonly functions: readonly RoleFunction[]
  readonly steps: readonly string[]
}

/** Returns null if the name is neither code nor a section of the figure. */
export function inlineView(source: ProtocolSource, { model, origin }: Run, request: Request): View | null {
  const names = Object.keys(model.protocol.roles(model.protocol.rules))
  const roles = names.map((role) => new RoleCode(source, model, origin, role))
  const parts = partsOf(roles, request)
  if (parts.length === 0) return null
  const shown = new Set<RoleFunction>()
  const views = parts.flatMap((part) => (request.form === 'steps' ? stepsView(part) : codeViews(part, shown)))
  return { kind: 'stack', views: [...views, ...footer(parts, request.form)] }
}

/** A role has the sections of the figure, followed by the other handlers that the cluster uses. */
function partsOf(roles: readonly RoleCode[], { name, found, form }: Request): Part[] {
  const whole = roles.find(({ role }) => role === name)
  const parts = roles.flatMap((role) =>
    (role.figure?.sections ?? [])
      .filter((one) => role === whole || name.replace(/^(?:\w+\.)?on\./, '') === one.name)
      .flatMap((one) => sectionPart(role, one)),
  )
  const hasSections = parts.length > 0
  if (hasSections && whole === undefined) return parts
  for (const named of found) {
    const part = functionPart(roles, named, parts)
    const [main] = part.functions
    const isUnused = whole !== undefined && main !== undefined && !whole.live.has(main)
    const isEmpty = main === undefined || (hasSections && form === 'steps' && part.steps.length === 0)
    if (!isUnused && !isEmpty) parts.push(part)
  }
  return parts
}

function sectionPart(role: RoleCode, { title, steps }: Section): Part[] {
  const located = steps.flatMap(({ says, at }) =>
    [...role.live]
      .filter((one) => one.name in at && stepsIn(one).includes(says))
      .map((one) => ({ says, one })),
  )
  if (located.length === 0) return []
  return [
    {
      role,
      heading: [...toned('strong', title), ...toned('dim', ` (${role.figure?.name})`)],
      isSection: true,
      doc: '',
      functions: [...new Set(located.map(({ one }) => one))],
      steps: [...new Set(located.map(({ says }) => says))],
    },
  ]
}

/** Leaves out the functions that the `earlier` parts have. */
function functionPart(
  roles: readonly RoleCode[],
  { name, kind, code, doc }: NamedCode,
  earlier: readonly Part[],
): Part {
  const owner = roles.find(({ role }) => kind === 'handler' && name.startsWith(`${role}.`))
  const role = owner ?? roles.find((one) => one.live.has(one.find(code))) ?? (roles[0] as RoleCode)
  const main = owner?.handlers.get(name.slice(name.indexOf('.') + 1)) ?? role.find(code)
  const end = name.slice(name.lastIndexOf('.'))
  const chain = new Set([main])
  for (const one of chain)
    for (const callee of role.calleesOf(one))
      if (!callee.isExpanded && (callee.code.isAnonymous || callee.name.endsWith(end))) chain.add(callee)
  const functions = [...chain].filter((one) => !earlier.some((part) => part.functions.includes(one)))
  const remark = owner && !role.live.has(main) ? toned('warn', '  unused in this cluster') : []
  const heading = [...headingOf(name, code), ...remark]
  return { role, heading, isSection: false, doc, functions, steps: functions.flatMap(stepsIn) }
}

function stepsIn({ tree }: RoleFunction): string[] {
  const notes = nodesIn(tree).flatMap((node) => node.notes ?? [])
  return notes.flatMap(({ kind, text }) => ({ step: [text], detail: [`- ${text}`], comment: [] })[kind])
}

/** A function that has neither a comment nor steps is shown in full. */
function stepsView(part: Part): View[] {
  const rows = [...(part.doc === '' ? [] : [part.doc]), ...part.steps]
  if (rows.length === 0) return codeViews(part, new Set())
  return [linesView(part.heading, ...rows.flatMap((row) => hang(row, plain('  '), 'plain')))]
}

function codeViews({ heading, isSection, doc, functions }: Part, shown: Set<RoleFunction>): View[] {
  return functions.map((one, i) => {
    const title = i === 0 ? [heading] : []
    if (shown.has(one)) return linesView(...title, toned('dim', `See ${one.name} above.`))
    shown.add(one)
    const isRule = one.name.startsWith('rule.')
    const label = isRule ? one.name : one.code.isAnonymous ? 'function ' : one.name.replace(/.*\./, '')
    const margin = one.flaw === null ? '' : VARIANT_MARGIN
    return linesView(
      ...title,
      ...(isSection || i > 0 ? [toned('dim', `${one.name}  ${one.code.file}`)] : []),
      // The comment on any other function may describe code that has been removed.
      ...(isRule && doc !== '' ? paint({ margin: '', text: doc, kind: 'comment' }) : []),
      ...layout({ margin, inside: printFunction(label, one.tree) }, WIDTH).flatMap(paint),
    )
  })
}

/** Names the faulty variants that the output depends on but doesn't explain, and the helpers that it calls. */
function footer(parts: readonly Part[], form: Request['form']): View[] {
  const variants = new Set<string>()
  const helpers = new Set<string>()
  const roots = parts.flatMap(({ functions }) => functions)
  const expanded = form === 'inline' ? parts.flatMap(expandedIn) : []
  for (const part of parts) {
    const { role, functions } = part
    for (const one of role.reachedFrom(functions))
      if (one.flaw !== null && !expanded.includes(one)) variants.add(one.flaw)
    for (const one of [...functions, ...expandedIn(part)].flatMap((caller) => role.calleesOf(caller)))
      if (!roots.includes(one) && !one.isExpanded && !one.code.isAnonymous)
        helpers.add(one.name.replace(/.*\./, ''))
  }
  const advice = `Helpers, which you can show by name: ${[...helpers].sort().join(', ')}.`
  const lines = [
    ...[...variants].flatMap((variant) => hang(variant, toned('bad', VARIANT_MARGIN), 'bad')),
    ...(form === 'inline' && helpers.size > 0 ? wrapSpans(toned('dim', advice), WIDTH) : []),
  ]
  return lines.length === 0 ? [] : [linesView(...lines)]
}

/** Returns the functions that a part prints below their calls. */
function expandedIn({ role, functions }: Part): RoleFunction[] {
  const all = new Set(functions)
  for (const one of all) for (const callee of role.calleesOf(one)) if (callee.isExpanded) all.add(callee)
  return [...all].slice(functions.length)
}

function paint({ margin, text, kind }: Row): Line[] {
  const isFaulty = margin.includes(VARIANT_MARGIN)
  const gutter = toned(isFaulty ? 'bad' : 'dim', margin)
  if (kind !== 'code') {
    const tone = isFaulty ? 'bad' : kind === 'step' ? 'strong' : 'dim'
    return asCode(hang(text.trimStart(), [...gutter, ...toned(tone, '// ')], tone))
  }
  const [code = []] = isFaulty ? [toned('bad', text)] : highlight(text, 'ts')
  return wrapCode(code, WIDTH, gutter)
}

/** Wraps prose after `margin`, aligning the later rows with the text after its number or bullet. */
function hang(text: string, margin: Line, tone: Tone): Line[] {
  const [marker = ''] = /^ *(?:\d+\.|[-+]) /.exec(text) ?? []
  return wrapSpans(toned(tone, text.slice(marker.length)), WIDTH, {
    first: [...margin, ...toned(tone, marker)],
    rest: [...margin, ...plain(' '.repeat(marker.length))],
  })
}
