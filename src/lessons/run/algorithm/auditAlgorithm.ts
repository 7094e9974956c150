/** Reports where an algorithm card disagrees with the code of its protocol. */

import {
  type Algorithm,
  type AlgorithmLine,
  algorithmLines,
  type Evidence,
} from '../../../core/base/views/algorithm.ts'
import type { FigureRun } from '../../../core/base/views/figure.ts'
import { plain } from '../../../core/base/views/view.ts'
import { storyOf } from '../../../core/run/trace/token.ts'
import type { SessionInput } from '../../../core/scenario/session.ts'
import type { Protocol } from '../../../core/world/model.ts'
import { SourceViewer } from '../../code/codeViews.ts'
import { SourceLibrary } from '../../code/protocolSource.ts'
import type { AlgorithmCell, Lesson } from '../../format/lesson.ts'
import { IssueReporter, type LessonIssue } from '../../format/rules/lessonIssue.ts'
import type { LessonResults } from '../kernel/kernelMessages.ts'
import type { CellOutput } from '../replaceOutputs.ts'
import { type Finding, nameFindings, suggestion } from './algorithmNames.ts'
import { type HandlerCall, isAmong } from './handlerCalls.ts'
import { blockLinesReached, blockLinesRun, contentOf, describes, linesRun, verbOf } from './matchEvidence.ts'
import { fingerprintFindings, ruleFingerprints } from './ruleFingerprints.ts'
import { randomCalls, recordedCalls } from './sampleCalls.ts'

/** The number of random runs. Those beyond the first few only look for lines that are still dark. */
const SEEDS = { always: 12, most: 100 }

interface AlgorithmAudit {
  readonly issues: readonly LessonIssue[]
  /** A changed rule may well still fit its line, so the caller decides how serious these are. */
  readonly changes: readonly LessonIssue[]
  /** The cell's current output, or null if it has nothing to record. */
  readonly output: CellOutput | null
}

export function auditAlgorithm(
  lesson: Lesson,
  cell: AlgorithmCell,
  { cells, variants }: Pick<LessonResults, 'cells' | 'variants'>,
  input: SessionInput,
): AlgorithmAudit {
  const report = new IssueReporter(lesson.file)
  const issuesOf = (findings: readonly Finding[]): LessonIssue[] =>
    findings.map(([row, message, remedy]) => report.issue(cell.line + row, 'algorithm', message, remedy))
  const { algorithm } = cell
  if (lesson.recordedProtocols?.includes(algorithm.protocol)) return { issues: [], changes: [], output: null }
  const protocol = input.protocols.find(({ name }) => name === algorithm.protocol)
  if (protocol === undefined) {
    const remedy = suggestion(
      algorithm.protocol,
      input.protocols.map(({ name }) => name),
    )
    const issues = issuesOf([[0, `no protocol is called "${algorithm.protocol}"`, remedy]])
    return { issues, changes: [], output: null }
  }
  const library = input.code instanceof SourceViewer ? input.code.library : new SourceLibrary()
  const source = library.of({ program: protocol.name, rules: [] })
  const fingerprints = ruleFingerprints(cell, source)
  const misnamed = [...nameFindings(algorithm, protocol, input.alternatives)]
  const figures = [
    ...cells.flatMap(({ figure }) => figure ?? []),
    ...[...variants.values()].flatMap(Object.values),
  ]
  const words = Object.values(source.files)
    .join(' ')
    .split(/[^\w-]+/)
  // A wrong name would also leave its lines dark.
  const findings =
    misnamed.length > 0 ? misnamed : runFindings(new Tally(algorithm, words), protocol, figures, input)
  const changes = fingerprintFindings(cell, fingerprints, lesson.id)
  const views =
    fingerprints.length === 0
      ? []
      : [{ kind: 'lines', lines: fingerprints.map((row) => plain(row)) } as const]
  const output = views.length === 0 && cell.expected === null ? null : { cell, views }
  return { issues: issuesOf(findings), changes: issuesOf(changes), output }
}

function runFindings(
  tally: Tally,
  protocol: Protocol,
  figures: readonly FigureRun[],
  input: SessionInput,
): Finding[] {
  for (const token of new Set(figures.flatMap((figure) => figure.token ?? []))) {
    const story = storyOf(token)
    if (story.program === protocol.name) tally.add(recordedCalls(story, input), story.rules.length === 0)
  }
  for (let seed = 1; seed <= (tally.dark.size > 0 ? SEEDS.most : SEEDS.always); seed++)
    tally.add(randomCalls(protocol, seed), true)
  return tally.findings()
}

/** Collects the lines that no call has lit, and the effects that no line accounts for. */
class Tally {
  readonly dark: Set<AlgorithmLine>
  /** The lines that a call has reached, if only to skip them. */
  private readonly reached = new Set<AlgorithmLine>()
  /** The lines that a call would have lit if they were alone in their block. */
  private readonly shadowed = new Set<AlgorithmLine>()
  private readonly unexplained = new Map<string, Finding>()
  /** The words of the protocol's source, and the names in its effects, which it may compute. */
  private readonly names: Set<string>

  constructor(
    private readonly algorithm: Algorithm,
    words: readonly string[],
  ) {
    this.dark = new Set(algorithmLines(algorithm).filter(({ number }) => number !== null))
    this.names = new Set(['', ...words])
  }

  /** The card describes the correct protocol, so a faulty variant may do what no line says. */
  add(calls: readonly HandlerCall[], isCorrect: boolean): void {
    for (const call of calls) {
      const lit = linesRun(this.algorithm, call)
      for (const line of lit) this.dark.delete(line)
      for (const block of this.algorithm.blocks.filter(({ lines }) =>
        lines.some((one) => this.dark.has(one)),
      )) {
        for (const line of blockLinesReached(block, call)) this.reached.add(line)
        for (const line of block.lines.filter((one) => this.dark.has(one) && one.evidence.length > 0))
          if (blockLinesRun({ ...block, lines: [line] }, call).includes(line)) this.shadowed.add(line)
      }
      for (const effect of call.effects) this.names.add(contentOf(effect).name)
      if (isCorrect && !isAmong(this.algorithm.omits, call)) this.explain(call, lit)
    }
  }

  findings(): Finding[] {
    const { omits, omitsRow } = this.algorithm
    const named = [
      ...omits
        .filter((name) => name.includes(':'))
        .map((name) => ({ name: name.split(':')[1]!, row: omitsRow })),
      ...algorithmLines(this.algorithm).flatMap(({ evidence, row }) =>
        evidence.map(({ name }) => ({ name: name.split('.')[0]!, row })),
      ),
    ]
    const unknown = named
      .filter(({ name }) => !this.names.has(name))
      .map(
        ({ name, row }): Finding => [
          row,
          `the code of ${this.algorithm.protocol} has no "${name}"`,
          'name a message, key, log, timer or field',
        ],
      )
    const dark = [...this.dark].map((line): Finding => {
      const message = `no run lights "${line.text}"`
      if (this.reached.has(line))
        return [line.row, message, 'no handler of its heading calls its rule. Add evidence, or move the line']
      return [
        line.row,
        message,
        this.shadowed.has(line)
          ? "its evidence holds, but not after that of the lines above it. An effect lights only one line of a block, so remove any effect that an earlier line already names, or put the lines in the code's order"
          : 'correct its evidence or its place in the block, or add a figure in which it runs',
      ]
    })
    return unknown.length > 0 ? unknown : [...dark, ...this.unexplained.values()]
  }

  /** A heading's evidence only says when its block applies, unless the heading is the whole block. */
  private explain(call: HandlerCall, lit: readonly AlgorithmLine[]): void {
    const { blocks, omits } = this.algorithm
    const evidence = blocks
      .flatMap(({ heading, lines }) => (lines.length > 0 ? lines : [heading]))
      .flatMap((line) => (lit.includes(line) ? line.evidence : []))
    for (const effect of call.effects) {
      const [verb, { name }] = [verbOf(effect), contentOf(effect)]
      if (!this.needsLine(verb, name, call) || omits.includes(`${verb}:${name}`)) continue
      if (evidence.some((item) => !item.isNegated && describes(item, effect))) continue
      const block =
        blocks.find(({ handlers }) => handlers.includes(call.path)) ??
        blocks.find(({ handlers }) => isAmong(handlers, call))
      const message = `${call.role}.${call.path} ${verb}s ${name}, but no line that it lights says so`
      // Handlers that share their code also share its lines, so the line may exist under another heading.
      const other = blocks.find(
        ({ handlers, lines }) =>
          !isAmong(handlers, call) &&
          lines.some((line) => line.evidence.some((item) => describes(item, effect))),
      )
      const sharing =
        other === undefined
          ? ''
          : `add ${call.path} after the bar of "${other.heading.text}" if it runs that block too. Otherwise, `
      const remedy = `${sharing}add a line with "${verb} ${name}", put the lines in the code's order, or omit ${verb}:${name}`
      this.unexplained.set(message, [block?.heading.row ?? 0, message, remedy])
    }
  }

  /**
   * Most cards mention their timers only in words. But once a line starts a timer, a reader takes the card to name every
   * place that starts it, apart from the timer's own handler.
   */
  private needsLine(verb: string, name: string, { path }: HandlerCall): boolean {
    if (verb !== 'arm') return verb === 'send' || verb === 'write'
    const isArming = (item: Evidence): boolean => item.verb === 'arm' && item.name === name && !item.isNegated
    return (
      path !== `timers.${name}` &&
      algorithmLines(this.algorithm).some(({ evidence }) => evidence.some(isArming))
    )
  }
}
