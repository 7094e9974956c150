/** Makes an application report its variables and its loops, so that the checker can recognize a repeated state. */
import { childrenOf, isFunction, nameOf, nodesIn, type Syntax } from '../../source/scopes.ts'
import { type AppUnit, listOwnNodes, wrap } from './appUnit.ts'
import { namesIn } from './cellScope.ts'
import { findBodyStart, type Visit } from './pass.ts'
import { listPrivateFields } from './variables.ts'

export function exposeMemory(unit: AppUnit, { node, parent }: Visit): void {
  const { text, own } = unit
  if (isFunction(node) && canOutliveCall(unit, node))
    text.appendLeft(findBodyStart(unit, node), declare(unit, node, listFunctionVariables(node)))
  if (isBlockScoped(node) && /^(?:BlockStatement|SwitchCase|StaticBlock)$/.test(parent.type)) {
    const owner = unit.findAncestor(node, isFunction)!
    if (canOutliveCall(unit, owner)) text.appendRight(node.start, declare(unit, node, listNames(node)))
  }
  if (node.type === 'CatchClause')
    text.appendLeft(
      (node['body'] as Syntax).start + 1,
      declare(unit, node, nodesIn(node['param']).flatMap(namesIn)),
    )
  if (/^(?:While|DoWhile|For|ForIn|ForOf)Statement$/.test(node.type)) markLoop(unit, node)
  if (node.type === 'ClassBody') revealPrivateFields(unit, node)
  if (node.type === 'CallExpression' && nameOf((node['callee'] as Syntax)['property']) === 'bind')
    for (const bound of nodesIn(node['arguments']))
      wrap(
        unit,
        bound.type === 'SpreadElement' ? (bound['argument'] as Syntax) : bound,
        `${own.watcher}.keep((`,
        '))',
      )
}

/** Only a generator and a closure keep variables after the call has returned. */
function canOutliveCall({ hasClosure }: AppUnit, owner: Syntax): boolean {
  return owner['generator'] === true || hasClosure.has(owner)
}

function declare(unit: AppUnit, node: Syntax, names: readonly string[]): string {
  const isOwn = (name: string): boolean => unit.isOwnCode(unit.declarators.get(name) ?? node)
  return names
    .map((name) => `${unit.own.watcher}.declare("${isOwn(name) ? name : ''}",()=>${name});`)
    .join('')
}

function listFunctionVariables(owner: Syntax): string[] {
  const hoisted = listOwnNodes(owner)
    .filter((node) => node['kind'] === 'var')
    .flatMap(listNames)
  const receiver = owner.type === 'ArrowFunctionExpression' ? [] : ['this']
  // The bundler's helpers never change, and describing them would take most of the time.
  const isHelper = (name: string): boolean =>
    /^__(?:async|require|to|get|def|copyProps|create|hasOwn)/.test(name)
  return [
    ...nodesIn(owner['params']).flatMap(namesIn),
    ...hoisted.filter((name) => !isHelper(name)),
    ...receiver,
  ]
}

function isBlockScoped(node: Syntax): boolean {
  return node.type.endsWith('Declaration') && node['kind'] !== 'var'
}

function listNames(declaration: Syntax): string[] {
  return nodesIn(declaration['declarations'] ?? declaration).flatMap(({ id }) => nodesIn(id).flatMap(namesIn))
}

/** `addFuel` has already given the body a block. A `for ... of` hides its iterator, so it never counts as repeating. */
function markLoop(unit: AppUnit, loop: Syntax): void {
  const { text, own } = unit
  const body = loop['body'] as Syntax
  const start = body.type === 'BlockStatement' ? body.start + 1 : body.start
  const counters = childrenOf(loop).filter(isBlockScoped).flatMap(listNames)
  const waits = listOwnNodes(loop).some(({ type }) => type === 'YieldExpression')
  if (waits && loop['right'] === undefined && unit.isAsync(unit.findAncestor(loop, isFunction)!)) {
    let labeled = loop
    while (unit.parents.get(labeled)!.type === 'LabeledStatement') labeled = unit.parents.get(labeled)!
    wrap(unit, labeled, `{const ${own.loop}=${own.watcher}.enterLoop();`, '}')
    text.appendRight(start, `${own.loop}.passHead(()=>[${counters}]);`)
  }
  if (waits || unit.hasClosure.has(loop)) text.appendRight(start, declare(unit, loop, counters))
}

function revealPrivateFields({ text, own }: AppUnit, body: Syntax): void {
  const [ofClass, ofInstance] = [true, false].map((isStatic) => {
    const fields = listPrivateFields(body, isStatic).map((name) => `this.${name}`)
    return fields.length === 0 ? null : `${own.watcher}.reveal(this,()=>[${fields}])`
  })
  if (ofClass) text.appendLeft(body.start + 1, `static{${ofClass}}`)
  if (ofInstance) text.appendLeft(body.start + 1, `#${own.watcher}=${ofInstance};`)
}
