/** Finds an answer's handlers in its source, for `show code` and the debugger's code view. */
import type { Sources } from '../../host/protocolLoader/compiledModule.ts'
import { parseModule } from '../../host/protocolLoader/parseModule.ts'
import { outlineOf, type SourceFunction } from '../../lessons/code/outline.ts'
import { type ProtocolSource, SourceLibrary } from '../../lessons/code/protocolSource.ts'

export class AnswerSource extends SourceLibrary {
  private source: ProtocolSource | undefined

  constructor(private readonly files: Sources) {
    super()
  }

  override of(): ProtocolSource {
    this.source ??= sourceOf(this.files)
    return this.source
  }
}

/** The code runs only in the sandbox, so handlers are found by name. */
function sourceOf(files: Sources): ProtocolSource {
  const functions = Object.entries(files).flatMap(([file, text]) => functionsIn(file, text))
  return {
    files,
    functions,
    handler(role, path) {
      const all = functions.filter((one) => !one.isAnonymous && `.${one.name}`.endsWith(`.${path}`))
      // A `start` that is named after another role may well belong to one of the exercise's own nodes.
      const isUnique = all.length === 1 && path !== 'start'
      return all.find((one) => one.name.split('.').includes(role)) ?? (isUnique ? all[0]! : null)
    },
    rule: () => null,
    trace: () => null,
    loaded: null,
  }
}

function functionsIn(file: string, text: string): readonly SourceFunction[] {
  try {
    return outlineOf(parseModule(file, text)).functions
  } catch {
    // The compiler accepts some syntax that this parser doesn't.
    return []
  }
}
