/** Gives a course's Byzantine protocol its lies, by writing them into its file for the author to edit. */
import { isUtf8 } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { plain } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { addProtocols, alternatives } from '../../../src/core/protocols/index.ts'
import { defineProtocol } from '../../../src/core/world/protocol.ts'
import { deriveLies } from '../../../src/exercises/generate/deriveLies.ts'
import { promiseOf } from '../../../src/exercises/generate/promisedFaults.ts'
import { courseProtocols } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { UsageProblem } from '../../errors.ts'
import { type Io, print } from '../command.ts'
import type { SearchRequest } from './searchRequest.ts'
import { key, literal } from './templates/literal.ts'
import { shortPath } from './writeNew.ts'

/** Returns the request unchanged, unless its protocol tolerates Byzantine nodes and declares no lies. */
export async function withLies(io: Io, request: SearchRequest): Promise<SearchRequest> {
  const { name, lies: declared, cluster } = request.protocol
  const own = courseProtocols().find(({ protocol }) => protocol.name === name)
  const promise = promiseOf(request.protocol, 'byzantine')
  const mayLie = promise?.limits?.mayLie ?? cluster
  if (!Array.isArray(mayLie) || mayLie.length === 0 || mayLie.some((node) => !cluster.includes(node)))
    throw new UsageProblem(
      `limits.mayLie of ${name} must list nodes, but it is ${literal(mayLie)}`,
      `choose among ${cluster.join(', ')}`,
    )
  if (own === undefined || promise === undefined || declared !== undefined) return request
  const lies = deriveLies(request.protocol)
  const rows = Object.entries(lies).map(([type, fields]) => `    ${key(type)}: ${literal(fields)},`)
  if (rows.length === 0) return request
  const lines = [
    '  // The values that a Byzantine node may put into each field.',
    '  lies: {',
    ...rows,
    '  },',
  ]
  const say = (text: string): void =>
    print(io, [...wrapSpans(plain(text), io.columns), ...lines.slice(1).map((line) => plain(line))])
  // Imported lazily, because the parser pulls in all of Vite.
  const { withField } = await import('./source/copyDefinition.ts')
  const bytes = readFileSync(own.file)
  const edited = isUtf8(bytes) ? withField(own, bytes.toString('utf8'), lines) : null
  if (edited === null) {
    say(
      `${name} has no lies, so its Byzantine nodes can change few values. Add these to it, and generate again:`,
    )
    return request
  }
  io.writeFile(own.file, edited)
  say(`added the lies that its runs suggest to ${shortPath(own.file)}. If you edit them, generate again:`)
  const protocol = defineProtocol({ ...request.protocol, lies })
  addProtocols(
    [protocol],
    alternatives.filter((flaw) => flaw.protocol === name),
  )
  return { ...request, protocol }
}
