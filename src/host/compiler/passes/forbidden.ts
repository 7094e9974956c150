/** Rejects the syntax that sandboxed code may not use. */
import type { Syntax } from '../../source/scopes.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { includeMethodName, type Unit, type Visit } from './pass.ts'

export const CANNOT_WAIT = {
  message:
    'a handler cannot wait: async and await are not available, because a handler is one step, which happens as a whole or not at all',
  next: 'send a message or arm a timer, return, and go on in the handler of the reply or of the timer',
}

export function findForbidden({ locate }: Unit, visit: Visit): Diagnostic | null {
  const { node } = visit
  const waits = node['async'] === true || node.type === 'AwaitExpression' || node['await'] === true
  if (waits) return { ...CANNOT_WAIT, place: locate(includeMethodName(visit).start) }
  if (node.type === 'ImportDeclaration' || node.type.startsWith('Export'))
    return {
      message: 'import and export are not available at the prompt',
      place: locate(node.start),
      next: 'use the names of the course without an import',
    }
  if (node.type === 'ImportExpression')
    return {
      message: 'import() is not available: all code of an answer is compiled before it runs',
      place: locate(node.start),
      next: "import from 'splitbrain', or from a file beside this one, at the top of the file",
    }
  const callee = node.type === 'CallExpression' ? (node['callee'] as Syntax) : null
  if (callee?.type === 'Identifier' && callee['name'] === 'eval')
    return { message: 'eval is not available here', place: locate(node.start), next: 'write the code out' }
  return null
}
