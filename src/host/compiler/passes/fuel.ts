/** Instruments every loop and function with a counter that stops non-terminating code. */
import { isFunction, type Syntax } from '../../source/scopes.ts'
import type { Place } from '../compiledCode.ts'
import { findBodyStart, includeMethodName, type Unit, type Visit } from './pass.ts'

/**
 * Each loop iteration or call consumes one unit of fuel, and the depth is the number of active calls. When either
 * limit is exceeded, the code calls `stop` with an index into `sites`, to which this function appends.
 */
export function addFuel(unit: Unit, visit: Visit, sites: (Place | null)[]): void {
  const { node } = visit
  const addSite = ({ start }: Syntax): number => sites.push(unit.locate(start)) - 1
  if (isLoop(node)) meterLoop(unit, node, addSite(node))
  else if (isFunction(node)) meterCall(unit, node, addSite(includeMethodName(visit)))
}

function meterLoop({ text, own }: Unit, loop: Syntax, site: number): void {
  const body = loop['body'] as Syntax
  const charge = `if(--${own.fuel}<0)${own.stop}(${site});`
  if (body.type === 'BlockStatement') text.appendRight(body.start + 1, charge)
  else text.appendRight(body.start, `{${charge}`).prependLeft(body.end, '}')
}

function meterCall(unit: Unit, call: Syntax, site: number): void {
  const { text, own } = unit
  const body = call['body'] as Syntax
  const start = findBodyStart(unit, call)
  const enter = `if(--${own.fuel}<0||++${own.depth}>${own.maxDepth})${own.stop}(${site});try{`
  const leave = `}finally{${own.depth}--}`
  // Later passes append to the left of `start` too, so their statements follow `enter` and precede `return`.
  if (body.type === 'BlockStatement') text.appendLeft(start, enter).prependLeft(body.end - 1, leave)
  else text.appendLeft(start, `{${enter}`).appendRight(start, 'return(').prependLeft(call.end, `)${leave}}`)
}

function isLoop(node: Syntax): boolean {
  return /^(?:While|DoWhile|For|ForIn|ForOf)Statement$/.test(node.type)
}
