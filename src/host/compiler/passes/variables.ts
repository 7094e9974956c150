/** Makes a design hand the engine's watcher a way to read each variable that a handler could capture. */
import { childrenOf, isFunction, nameOf, nodesIn, type Syntax } from '../../source/scopes.ts'
import { namesIn } from './cellScope.ts'
import { findBodyStart, type Unit } from './pass.ts'

/** Each scope reports its variables when it is entered. A design has no probes, which use the same watcher. */
export function exposeVariables(unit: Unit, node: Syntax): void {
  const { text, own } = unit
  const expose = (name: string, value = name): string => `${own.watcher}?.("${name}",()=>${value});`
  const exposeAll = (names: readonly string[]): string =>
    names.length > 0 && containsFunction(node) ? names.map((name) => expose(name)).join('') : ''
  if (node.type === 'Program') text.appendLeft(0, `${exposeAll(listDeclared(node))}\n`)
  else if (node.type === 'BlockStatement') text.appendLeft(node.start + 1, exposeAll(listDeclared(node)))
  else if (isFunction(node))
    text.appendLeft(findBodyStart(unit, node), exposeAll(nodesIn(node['params']).flatMap(namesIn)))
  else if (node.type === 'CallExpression' && nameOf((node['callee'] as Syntax)['property']) === 'bind') {
    // A bound function hides its receiver and its arguments.
    for (const { start, end } of nodesIn(node['arguments']).filter(({ type }) => type !== 'SpreadElement'))
      text
        .appendRight(start, `((value)=>{${expose('bind(...)', 'value')}return value})(`)
        .prependLeft(end, ')')
  } else if (node.type === 'ClassBody') {
    // Only code inside the class can read its private fields.
    const exposePrivate = (isStatic: boolean): string =>
      listPrivateFields(node, isStatic)
        .map((name) => expose(name, `this.${name}`))
        .join('')
    const ofInstance = `#${own.watcher}=(()=>{${expose('this')}${exposePrivate(false)}})();`
    text.appendLeft(node.start + 1, `static{${exposePrivate(true)}}${ofInstance}`)
  }
}

function containsFunction(node: Syntax): boolean {
  return childrenOf(node).some((child) => isFunction(child) || containsFunction(child))
}

function listDeclared(block: Syntax): string[] {
  return nodesIn(block['body'])
    .flatMap((statement) => nodesIn(statement['declarations'] ?? statement))
    .flatMap(({ id }) => nodesIn(id).flatMap(namesIn))
}

export function listPrivateFields(body: Syntax, isStatic: boolean): string[] {
  return nodesIn(body['body'])
    .filter((member) => member.type === 'PropertyDefinition' && member['static'] === isStatic)
    .flatMap(({ key }) => ((key as Syntax).type === 'PrivateIdentifier' ? `#${nameOf(key)}` : []))
}
