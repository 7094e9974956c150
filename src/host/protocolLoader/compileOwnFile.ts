/** Compiles a protocol that belongs to no course: the blocks of a notebook, or a TypeScript file. */
import { basename, resolve } from 'node:path'
import { memoryFolder } from '../compiler/answerFolder.ts'
import { compileFolder } from '../compiler/compile.ts'
import { compileAnswer } from '../compiler/compileAnswer.ts'
import type { Diagnostic } from '../compiler/diagnostic.ts'
import type { ProtocolCode } from './sourcePlatform.ts'

/** `text` is the whole of a TypeScript file, or a notebook's blocks as one module. */
export interface OwnFile {
  readonly path: string
  readonly text: string
}

/** The names that need no import. */
const PROVIDED = ['defineNode', 'defineProtocol', 'property']

export async function compileOwnFile({ path, text }: OwnFile): Promise<ProtocolCode | Diagnostic> {
  const file = basename(path)
  const isTypeScript = file.endsWith('.ts')
  // The compiler reads only files that end in .ts.
  const entry = isTypeScript ? file : `${file}.ts`
  const named = (place: string): string => place.replaceAll(entry, () => file)
  const module = importsFor(text) + text
  const folder = memoryFolder({ [entry]: module }, entry)
  const result = isTypeScript
    ? await compileAnswer(path, { [resolve(path)]: module }, 'design')
    : await compileFolder({ ...folder, nameOf: () => file }, false, 'design')
  if (result.kind === 'problem') {
    const { message, place, next } = result.problem
    return {
      message: named(message),
      place: place && { ...place, file: named(place.file) },
      next: named(next),
    }
  }
  const { [file]: _, ...imported } = result.program.sources
  return { file, compiled: { ...result.program, sources: { [file]: text, ...imported } }, isDesign: true }
}

/** The import shares the first line, so that no line moves. */
function importsFor(text: string): string {
  const isDeclared = (name: string): boolean =>
    new RegExp(`^(?:import\\s*\\{[^}]*|(?:export )?(?:const|let|function) +)\\b${name}\\b`, 'm').test(text)
  return `import { ${PROVIDED.filter((name) => !isDeclared(name)).join(', ')} } from 'splitbrain'; `
}
