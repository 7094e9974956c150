/** Builds the output of `show code` and `show flaw`. It has no line numbers, so that lessons can record it. */
import { UnknownName } from '../../core/base/unknownName.ts'
import { type Line, linesView, plain, toned, type View } from '../../core/base/views/view.ts'
import { wrapSpans } from '../../core/draw/wrap.ts'
import { figureOf } from '../../core/protocols/index.ts'
import type { CodeForm, CodeViewer, Run } from '../../core/scenario/session.ts'
import type { RuleOverride } from '../../core/world/model.ts'
import { codeIndex, findCode, type NamedCode } from './codeIndex.ts'
import { inlineView } from './inline/inlineView.ts'
import { headingOf, highlightLines, WIDTH, wrapCode } from './listing.ts'
import { dedent, type SourceFunction, summaryOf } from './outline.ts'
import { type ProtocolSource, SourceLibrary } from './protocolSource.ts'

const MAX_CALLS = 4

export class SourceViewer implements CodeViewer {
  constructor(readonly library = new SourceLibrary()) {}

  code(run: Run, name: string | null, form: CodeForm | null): View {
    const { origin, model } = run
    const source = this.library.of(origin)
    const index = codeIndex(source, model.protocol, origin)
    if (name === null) return contents(index)
    const found = findCode(index, name)
    // A section of a figure has no source of its own, so it is inlined in every form.
    if (
      form === 'inline' ||
      form === 'steps' ||
      (found.length === 0 && sectionsOf(origin.program).includes(name))
    ) {
      const view = inlineView(source, run, {
        name,
        found,
        form: form === null || form === 'inline' ? 'inline' : 'steps',
      })
      if (view !== null) return view
    }
    if (found.length === 0)
      throw new UnknownName(
        `${origin.program} has no handler, rule or function called "${name}"; "show code" lists them`,
        name,
        [...index.flatMap((one) => [one.name, one.name.split('.').at(-1)!]), ...sectionsOf(origin.program)],
      )
    return { kind: 'stack', views: found.map(form === 'summary' ? summary : quote) }
  }

  sections({ origin }: Run): readonly string[] {
    return sectionsOf(origin.program)
  }

  flaw({ origin }: Run, { rule, name, says }: RuleOverride): View {
    const source = this.library.of(origin)
    const side = (sign: string, tone: 'good' | 'bad', code: SourceFunction | null): Line[] =>
      (code === null ? ['(defined outside the protocol)'] : ruleText(rule, code)).flatMap((row) =>
        wrapCode(toned(tone, row), WIDTH, toned(tone, `${sign} `)),
      )
    return linesView(
      ...wrapSpans(
        [...toned('strong', `rule.${rule}=${name}`), ...plain(says === '' ? '' : `: ${says}`)],
        WIDTH,
      ),
      ...side('-', 'good', source.rule(rule)),
      ...side('+', 'bad', source.rule(rule, name)),
      ...callSites(source, rule),
    )
  }
}

function sectionsOf(protocol: string): readonly string[] {
  return figureOf(protocol)?.sections.map(({ name }) => name) ?? []
}

function contents(index: readonly NamedCode[]): View {
  const groups = Map.groupBy(
    index.filter(({ kind }) => kind !== 'function'),
    ({ name }) => name.slice(0, name.indexOf('.')),
  )
  const rows = [...groups].map(([group, members]) => [
    { text: group, tone: 'strong' as const },
    { text: members.map(({ name }) => name.slice(group.length + 1)).join(', ') },
  ])
  const example = index.find(({ name }) => name.includes('.on.')) ?? index[0]
  if (example === undefined) return linesView(toned('dim', 'There are no TypeScript handlers to list.'))
  const advice = `Name one, as in "show code ${example.name}", or any function that it calls.`
  return {
    kind: 'stack',
    views: [{ kind: 'table', columns: ['', ''], rows }, linesView(toned('dim', advice))],
  }
}

function quote({ name, kind, code, doc }: NamedCode): View {
  const text = kind === 'rule' ? ruleText(name.slice('rule.'.length), code) : code.text
  const lines = highlightLines([...(doc === '' ? [] : [`// ${doc}`]), ...text])
  return linesView(headingOf(name, code), ...lines.flatMap(({ line }) => wrapCode(line, WIDTH)))
}

/** Shows a function's comment and numbered steps. A function that has neither is shown in full. */
function summary(named: NamedCode): View {
  const { name, code, doc } = named
  const steps = summaryOf(code)
  if (steps.length === 0 && doc === '') return quote(named)
  return linesView(
    toned('strong', name),
    ...(doc === '' ? [] : wrapSpans(plain(doc), WIDTH, { first: plain('  '), rest: plain('  ') })),
    ...steps.flatMap(({ text }) =>
      wrapSpans(plain(text), WIDTH, { first: plain('  '), rest: plain('     ') }),
    ),
  )
}

/** Returns a rule's function under the rule's name, without the code that happens to share its lines. */
function ruleText(rule: string, { text, arrow }: SourceFunction): readonly string[] {
  if (arrow !== null) return arrow.with(0, `${rule}: ${arrow[0]}`)
  return text.with(-1, text.at(-1)!.replace(/,$/, ''))
}

/** Quotes the statements that call a rule. Pictures call rules too, but don't affect a run. */
function callSites({ functions }: ProtocolSource, rule: string): Line[] {
  const call = new RegExp(`\\b(?:\\w*[rR]ules?|is)\\.${RegExp.escape(rule)}\\b`)
  const named = functions.filter(({ isAnonymous, file }) => !isAnonymous && !file.endsWith('Picture.ts'))
  const sites = named.flatMap((code) => {
    // A line belongs to the innermost named function around it.
    const isOwn = (line: number): boolean =>
      named.findLast(({ file, first, last }) => file === code.file && first <= line && line <= last) === code
    return code.text.flatMap((row, i) =>
      call.test(row.replace(/\/\/.*/, '')) && isOwn(code.first + i) ? [{ code, line: code.first + i }] : [],
    )
  })
  const quoted = sites.slice(0, MAX_CALLS).flatMap(({ code, line }): Line[] => {
    const around = code.statements.findLast(({ first, last }) => first <= line && line <= last)
    const [first, last] = [
      Math.max(around?.first ?? line, line - 2),
      Math.min(around?.last ?? line, line + 3),
    ]
    // A call that stands alone says little, so show the statements around it too.
    const margin = first === last && /^\s*\w+\.\w+\(/.test(code.text[line - code.first]!) ? 1 : 0
    const rows = code.text
      .slice(Math.max(0, first - margin - code.first), last + margin - code.first + 1)
      .filter((row) => margin === 0 || /\w/.test(row))
    return [
      toned('dim', `called in ${code.name}:`),
      ...highlightLines(dedent(rows)).flatMap(({ line: row }) => wrapCode(row, WIDTH, plain('    '))),
    ]
  })
  const more = sites.length - MAX_CALLS
  return [...quoted, ...(more > 0 ? [toned('dim', `and in ${more} more places`)] : [])]
}
