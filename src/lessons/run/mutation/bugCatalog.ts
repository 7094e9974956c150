/** Lists every bug that can be put into the protocols of a course: the generated ones and the faulty variants. */
import { dirname, join } from 'node:path'
import type { RuleOverride } from '../../../core/world/model.ts'
import { compileAnswer } from '../../../host/compiler/compileAnswer.ts'
import { readCourseText } from '../../../host/files/courseFiles.ts'
import type { Sources } from '../../../host/protocolLoader/compiledModule.ts'
import { courseProtocols } from '../../../host/protocolLoader/loadedProtocols.ts'
import { ownProtocols } from '../../../host/protocolLoader/ownProtocols.ts'
import type { ProtocolCode } from '../../../host/protocolLoader/sourcePlatform.ts'
import { BUG_KINDS, type BugKind } from './bugEdits.ts'
import { type MutationStart, type Patch, ruleProbe } from './mutationJob.ts'
import { probedSource, type SourceBug, sourceBugs } from './sourceBugs.ts'

export interface Bug {
  readonly id: string
  readonly kind: BugKind | 'variant'
  /** A clause that describes the bug. */
  readonly says: string
  /** The rule or function that contains the bug, such as `coordinator.on.vote`. */
  readonly place: string
  /** The file and line, or null for a faulty variant. */
  readonly at: string | null
  readonly diff: string | null
  /** The protocols whose code contains the bug. */
  readonly protocols: readonly string[]
  /** The probe that shows whether a run could notice the bug. Code in the sandbox has no probes. */
  readonly probe: string | null
  /** The file that contains the bug, or null for a faulty variant. */
  readonly file: string | null
  patch(): Promise<Patch>
}

export class BugCatalog {
  /** The input for the threads that test these bugs. */
  readonly start: MutationStart
  private readonly builtIn: readonly SourceBug[]

  constructor(
    sources: Sources,
    private readonly variants: readonly RuleOverride[],
  ) {
    const byFile = Object.entries(sources)
      .map(([file, text]) => ({ file, text, bugs: sourceBugs(file, text) }))
      .filter(({ bugs }) => bugs.length > 0)
    const probed = Object.fromEntries(byFile.map(({ file, text, bugs }) => [file, probedSource(text, bugs)]))
    this.builtIn = byFile.flatMap(({ bugs }) => bugs)
    this.start = { sources, probed, guests: ownProtocols() }
  }

  /** Returns all bugs. `files` lists the source files of each built-in protocol. */
  bugs(files: { readonly [protocol: string]: readonly string[] }): readonly Bug[] {
    const builtIn = this.builtIn.map((bug) => ({
      ...describe(bug, `src/core/protocols/${bug.file}`),
      protocols: Object.keys(files).filter((name) => files[name]!.includes(bug.file)),
      probe: bug.id,
      patch: async () => ({ sources: { [bug.file]: bug.text } }),
    }))
    const variants = this.variants.map(({ protocol, rule, name, says }) => ({
      id: `${protocol}:rule.${rule}=${name}`,
      kind: 'variant' as const,
      says,
      place: rule,
      at: null,
      diff: null,
      file: null,
      protocols: [protocol],
      probe: Object.hasOwn(files, protocol) ? ruleProbe(protocol, rule) : null,
      patch: async () => ({ variant: { protocol, rule, name } }),
    }))
    return [...builtIn, ...guestBugs(this.start.guests), ...variants]
  }
}

function describe({ id, edit, place, line, diff }: SourceBug, file: string) {
  return { id, kind: edit.change, says: BUG_KINDS[edit.change], place, at: `${file}:${line}`, diff, file }
}

/** Returns the bugs in an instructor's protocols. A bug's patch is compiled for the sandbox, like the original. */
function guestBugs(guests: readonly ProtocolCode[]): readonly Bug[] {
  const filesOf = ({ compiled }: ProtocolCode) => compiled.map.files.map((file) => `protocols/${file}`)
  return [...new Set(guests.flatMap(filesOf))].flatMap((file) => {
    const users = guests.filter((guest) => filesOf(guest).includes(file))
    const path = join(dirname(users[0]!.file), file.slice('protocols/'.length))
    const defined = courseProtocols().filter((one) => users.some((user) => user.file === one.file))
    return sourceBugs(file, readCourseText(path)).map((bug) => ({
      ...describe(bug, file),
      protocols: defined.map(({ protocol }) => protocol.name),
      probe: null,
      patch: async () => ({
        guests: await Promise.all(
          guests.map((one) => (users.includes(one) ? recompile(one, path, bug) : one)),
        ),
      }),
    }))
  })
}

async function recompile({ file }: ProtocolCode, path: string, bug: SourceBug): Promise<ProtocolCode> {
  const compiled = await compileAnswer(file, { [path]: bug.text })
  if (compiled.kind === 'problem')
    throw new Error(`the bug ${bug.id} does not compile: ${compiled.problem.message}`)
  return { file, compiled: compiled.program, isDesign: false }
}
