/** Makes every call and statement report itself while the engine has a watcher. */
import { isFunction, type Syntax } from '../../source/scopes.ts'
import type { SourceProbe } from '../compiledCode.ts'
import { findBodyStart, includeMethodName, type Unit, type Visit } from './pass.ts'

/** A function or a statement, as offsets in the script. */
export type Probe = Pick<Syntax, 'start' | 'end'> & Pick<SourceProbe, 'name' | 'owner'>

/** The code reports an index into `probes`, to which this function appends. */
export function addProbe(unit: Unit, visit: Visit, probes: Probe[]): void {
  const { text, own } = unit
  const { node, parent } = visit
  const report = ({ start, end }: Syntax, name: string | null): string => {
    let owner = probes.length - 1
    while (owner >= 0 && (probes[owner]!.name === null || probes[owner]!.end < end))
      owner = probes[owner]!.owner
    return `${own.watcher}&&${own.watcher}(${probes.push({ start, end, name, owner }) - 1},${own.depth});`
  }
  if (isFunction(node))
    text.appendLeft(findBodyStart(unit, node), report(includeMethodName(visit), functionName(node, parent)))
  else if (isStatement(node, parent)) {
    const isListed = parent.type === 'BlockStatement' || parent.type === 'SwitchCase'
    if (isListed) text.appendRight(node.start, report(node, null))
    else text.appendRight(node.start, `{${report(node, null)}`).prependLeft(node.end, '}')
  }
}

export function locateProbe({ text, locate }: Unit, { start, end, name, owner }: Probe): SourceProbe | null {
  // The source map has no entry for the `if` of an `else if`, but has one for its condition.
  const isElseIf = text.original.startsWith('else if (', start - 'else '.length)
  const [from, to] = [locate(isElseIf ? start + 'if ('.length : start), locate(end - 1)]
  if (from === null) return null
  const last = to?.file === from.file ? Math.max(from.line, to.line) : from.line
  return { file: from.file, first: from.line, last, name, owner }
}

/** Returns the name that a function is declared with or assigned to, or an empty string. */
function functionName(node: Syntax, parent: Syntax): string {
  const isValue = parent['value'] === node || parent['init'] === node
  const id = (isValue ? (parent['key'] ?? parent['id']) : node['id']) as Syntax | null
  return String(id?.['name'] ?? id?.['value'] ?? '')
}

/** A loop's own declaration can't be preceded by a probe, and a label must stay attached to its loop. */
function isStatement(node: Syntax, parent: Syntax): boolean {
  if (!/Statement$|^VariableDeclaration$/.test(node.type) || /^(?:Block|Empty)/.test(node.type)) return false
  if (node === parent['init'] || node === parent['left']) return false
  return !/^(?:Program|LabeledStatement|StaticBlock)$/.test(parent.type)
}
