/** Finds an answer's handlers in its source, for `show code` and the debugger's code view. */

import type { Protocol } from '../../core/world/model.ts'
import { makeModel } from '../../core/world/protocol.ts'
import type { CompiledCode } from '../../host/compiler/compiledCode.ts'
import { parseModule } from '../../host/protocolLoader/parseModule.ts'
import { findGuestNode } from '../../host/sandbox/guestNode.ts'
import { outlineOf, type SourceFunction } from '../../lessons/code/outline.ts'
import { linkGuestSource, type ProtocolSource, SourceLibrary } from '../../lessons/code/protocolSource.ts'

export class AnswerSource extends SourceLibrary {
  constructor(
    private readonly compiled: CompiledCode,
    private readonly protocols: readonly Protocol[],
  ) {
    super()
  }

  protected override open(name: string): ProtocolSource {
    const functions = Object.entries(this.compiled.sources).flatMap(([file, text]) => functionsIn(file, text))
    // A store in another language has no marks, and starting its node would start its process.
    const protocol =
      this.compiled.functions.length === 0 ? undefined : this.protocols.find((one) => one.name === name)
    return linkGuestSource(this.compiled, functions, protocol && unwrapRoles(protocol))
  }
}

function unwrapRoles(protocol: Protocol): Protocol {
  const { assignment, nodes } = makeModel(protocol)
  const roles = { ...protocol.roles(protocol.rules) }
  for (const [self, { role, peers, config }] of Object.entries(assignment))
    roles[role] = findGuestNode(nodes[self]!, { self, peers, config }) ?? roles[role]!
  return { ...protocol, roles: () => roles }
}

function functionsIn(file: string, text: string): readonly SourceFunction[] {
  try {
    return outlineOf(parseModule(file, text)).functions
  } catch {
    // The compiler accepts some syntax that this parser doesn't.
    return []
  }
}
