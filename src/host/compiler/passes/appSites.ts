/** Makes an application's own code report the line that it is on, and the slips that would make a check meaningless. */
import { isFunction, nameOf, nodesIn, type Syntax } from '../../source/scopes.ts'
import { type AppUnit, listOwnNodes, wrap } from './appUnit.ts'
import { findBodyStart, type Visit } from './pass.ts'

export function addAppSites(unit: AppUnit, { node, parent }: Visit): void {
  const { text, own } = unit
  const hooks = own.watcher
  const isCall = node.type === 'CallExpression' || node.type === 'NewExpression'
  if (isCall && nameOf(node['callee']) === 'TypeError' && unit.isOwnCode(node))
    wrap(unit, node, `${hooks}.intend(`, ')')
  if (!/Statement$|Declaration$|Expression$|Clause$/.test(node.type) || !unit.isOwnCode(node)) return

  if (isStatement(node) && node.type !== 'BlockStatement' && !isHeaderOrLabeled({ node, parent })) {
    const visit = `${hooks}.visit(${addSite(unit, node)});`
    if (parent.type === 'IfStatement') wrap(unit, node, `{${visit}`, '}')
    else text.appendRight(node.start, visit)
  }
  if (node.type === 'ArrowFunctionExpression' && node['expression'])
    text.appendLeft(findBodyStart(unit, node), `${hooks}.visit(${addSite(unit, node)});`)
  if (node.type === 'CallExpression' && isCondition({ node, parent }))
    wrap(unit, node, `${hooks}.test(${hooks}.countPromises(),`, ')')
  if (isCall) {
    const comma = nodesIn(node['arguments']).length > 0 ? ',' : ''
    text.appendRight(node.end - 1, `${comma}...${hooks}.visit(${addSite(unit, node)})`)
  }
  if (node.type === 'BinaryExpression' && /^(?:[<>]=?|[!=]==)$/.test(String(node['operator'])))
    reportComparison(unit, node)
  if (node.type === 'CatchClause') reportCaught(unit, node)
}

function addSite(unit: AppUnit, node: Syntax): number {
  const { sites, firstSites } = unit
  const { file, line } = unit.locate(node.start)!
  const inside = listOwnNodes(node, (child) => isFunction(child) || isStatement(child))
  const owner = unit.findAncestor(node, (ancestor) => isFunction(ancestor) || ancestor.type === 'CatchClause')
  if (!firstSites.has(owner)) firstSites.set(owner, sites.length)
  const awaits =
    isStatement(node) &&
    owner?.type !== 'CatchClause' &&
    inside.some(({ type }) => type === 'YieldExpression')
  const names = inside.filter(({ type }) => type === 'Identifier').map(nameOf)
  const strings = inside.flatMap(({ value }) => {
    const text = typeof value === 'string' ? value : (value as { cooked?: string } | undefined)?.cooked
    return text ? [text] : []
  })
  return (
    sites.push({
      file,
      line,
      names: [...new Set(names)],
      strings,
      ...(inside.some(({ operator }) => operator === 'void') && { testsPresence: true }),
      ...(inside.some(isDescriptorFunction) && { readsDescriptors: true }),
      ...(awaits && { awaitsIn: firstSites.get(owner)! }),
    }) - 1
  )
}

function isDescriptorFunction(node: Syntax): boolean {
  const name = nameOf(node.type === 'MemberExpression' ? node['property'] : node)
  return /^(?:getOwnPropertyDescriptors?|definePropert(?:y|ies)|__lookup[GS]etter__)$/.test(name)
}

function reportComparison(unit: AppUnit, node: Syntax): void {
  const { text, own } = unit
  const operator = String(node['operator'])
  const start = text.original.indexOf(operator, (node['left'] as Syntax).end)
  wrap(unit, node, `${own.watcher}.compare(${addSite(unit, node)},`, ')')
  text.update(start, start + operator.length, `,"${operator}",`)
}

/** An inner `try` sees the error first, whatever the clause's parameter looks like. */
function reportCaught(unit: AppUnit, clause: Syntax): void {
  const block = unit.parents.get(clause)!['block'] as Syntax
  unit.text
    .prependRight(block.start, '{try')
    .appendLeft(block.end, `catch(e){${unit.own.watcher}.inspectError(e);throw e}}`)
}

function isStatement({ type }: Syntax): boolean {
  return /Statement$|Declaration$/.test(type)
}

function isHeaderOrLabeled({ node, parent }: Visit): boolean {
  return parent['init'] === node || parent['left'] === node || parent.type === 'LabeledStatement'
}

function isCondition({ node, parent }: Visit): boolean {
  const operator = String(parent['operator'])
  return (
    parent['test'] === node ||
    /^(?:!|[!=]==?)$/.test(operator) ||
    (parent['left'] === node && /^(?:&&|\|\||\?\?)$/.test(operator))
  )
}
