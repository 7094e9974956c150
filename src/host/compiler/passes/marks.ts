/** Marks every function, so that its source can be found from its value. */
import { formatMark } from '../../source/marks.ts'
import { isFunction } from '../../source/scopes.ts'
import type { Place } from '../compiledCode.ts'
import { findBodyStart, type Unit, type Visit } from './pass.ts'

/** A mark is an index into `functions`, to which this function appends. */
export function addMark(unit: Unit, { node, parent }: Visit, functions: (Place | null)[]): void {
  if (!isFunction(node)) return
  const declaration = parent.type === 'Property' || parent.type === 'VariableDeclarator' ? parent : node
  unit.text.appendLeft(
    findBodyStart(unit, node),
    formatMark(functions.push(unit.locate(declaration.start)) - 1),
  )
}
