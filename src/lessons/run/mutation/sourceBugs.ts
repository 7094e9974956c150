/** Generates the bugs for a protocol's source file, and a version of the file that detects which ones matter. */
import { createHash } from 'node:crypto'
import { basename } from 'node:path'
import MagicString from 'magic-string'
import { type Mutant, mutantsFrom } from '../../../host/source/mutant.ts'
import type { Syntax } from '../../../host/source/scopes.ts'
import { parseSource } from '../../../host/source/syntax.ts'
import { type BugEdit, BugEdits } from './bugEdits.ts'

export interface SourceBug extends Mutant<BugEdit> {
  /**
   * A name such as `tcc:coordinator.decide:skip-write:3fa1`. It ends in a hash of the diff, so it changes
   * when the mutated line does, and a note about the old line can't apply to the new one.
   */
  readonly id: string
  readonly file: string
}

/** The files and definitions that observe, draw or drive a protocol, but never run on a node. */
const OTHER_FILE = /(?:Properties|Variants|Situations|Lies|Picture|Cells)\.ts$/
const OTHER_PLACE =
  /(?:^|\.)(?:\w*(?:[lL]abel|[pP]icture|[cC]ells?|Line|Text)|view|load|assign|judge|see|lies|corrupt|properties|flaws)(?:\.|$)/
const DEFINES_PROPERTY = /\bproperty[<(]|\b(?:Observation|Liar|fold)\b/

export function sourceBugs(file: string, text: string): readonly SourceBug[] {
  if (OTHER_FILE.test(file) || (DEFINES_PROPERTY.test(text) && !/\b(?:ctx|defineNode)\b/.test(text)))
    return []
  const edits = new BugEdits(text)
  const isProperty = (statement: Syntax | undefined): boolean => {
    const source = statement === undefined ? '' : text.slice(statement.start, statement.end)
    return DEFINES_PROPERTY.test(source) && !/\b(?:defineProtocol|defineNode)\b/.test(source)
  }
  const mutants = mutantsFrom(text, parseSource(text), (node, parents, place) => {
    const found = OTHER_PLACE.test(place) ? [] : edits.at(node, parents)
    return found.length > 0 && isProperty(parents[1]) ? [] : found
  })
  return mutants.map((mutant) => {
    const hash = createHash('sha256').update(mutant.diff).digest('hex').slice(0, 4)
    const place = [mutant.place, mutant.edit.member].filter(Boolean).join('.')
    return { ...mutant, place, file, id: `${basename(file, '.ts')}:${place}:${mutant.change}:${hash}` }
  })
}

/**
 * Returns the file with a probe at each bug. The result behaves like the original, but calls `$probe` with a
 * bug's id when that bug would make a difference. A scenario that triggers no such call can't notice the bug.
 */
export function probedSource(text: string, bugs: readonly SourceBug[]): string {
  const probed = new MagicString(text)
  const length = ({ edit }: SourceBug): number => edit.end - edit.start
  for (const { id, edit } of [...bugs].sort((a, b) => length(a) - length(b))) {
    const name = JSON.stringify(id)
    if (edit.target === 'block') probed.appendLeft(edit.start + 1, `$probe.reach(${name});`)
    else if (edit.target === 'effect')
      probed.prependRight(edit.start, `$probe.reach(${name}, `).appendLeft(edit.end, ')')
    else
      probed
        .prependRight(edit.start, `$probe.compare(${name}, () => (${edit.by}), `)
        .appendLeft(edit.end, ')')
  }
  return probed.toString()
}
