/** Bundles a file and its imports into one JavaScript module, with esbuild. */
import type { BuildOptions, Message } from 'esbuild'
import { lookalikeInError, lookalikeRemedy, lookalikeText } from '../../core/base/text/lookalike.ts'
import type { AnswerFolder } from './answerFolder.ts'
import { placeText } from './compiledCode.ts'
import { CORRECT_LINE, type Diagnostic, type Rejected, reject } from './diagnostic.ts'
import { esbuild } from './esbuild.ts'
import { onlyOwnFiles } from './onlyOwnFiles.ts'
import { looksForeign, otherLanguage } from './otherLanguage.ts'
import { CANNOT_WAIT } from './passes/forbidden.ts'

/** esbuild's output. It is plain data, so that a browser can run esbuild in a worker. */
export type BundleResult =
  { readonly kind: 'bundled'; readonly code: string; readonly map: string } | Rejected

/** `changes` replaces options that suit only an answer. */
export async function bundleFolder(folder: AnswerFolder, changes: BuildOptions = {}): Promise<BundleResult> {
  const { entry } = folder
  try {
    return { kind: 'bundled', ...(await bundle(folder, changes)) }
  } catch (error) {
    const first = firstError(error)
    if (first === null) throw error
    const problem = diagnose(first)
    const isForeign =
      problem.place !== null &&
      folder.nameOf(problem.place.file) === folder.nameOf(entry) &&
      looksForeign(await folder.read(entry).catch(() => ''))
    return reject(isForeign ? { ...problem, ...otherLanguage(entry) } : problem)
  }
}

async function bundle(folder: AnswerFolder, changes: BuildOptions): Promise<{ code: string; map: string }> {
  const options = {
    absWorkingDir: folder.path,
    // A placeholder that the plugin resolves, because esbuild would treat a `*` in the real path as a glob.
    entryPoints: ['answer'],
    outfile: 'answer.cjs',
    bundle: true,
    format: 'cjs',
    platform: 'neutral',
    target: 'es2023',
    sourcemap: 'external',
    legalComments: 'none',
    logLevel: 'silent',
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    plugins: [onlyOwnFiles(folder)],
    ...changes,
    write: false,
  } satisfies BuildOptions
  const { outputFiles } = await esbuild()
    .build(options)
    .catch(async (error: unknown) => {
      if (firstError(error) !== null) throw error
      // Deeply nested source crashes esbuild's process. Calling `stop` lets the next build start a new one.
      await esbuild().stop()
      return esbuild().build(options)
    })
  const ending = (name: string) => outputFiles.find((out) => out.path.endsWith(name))?.text ?? ''
  return { code: ending('.cjs'), map: ending('.map') }
}

export function firstError(error: unknown): Message | null {
  return (error as { errors?: readonly Message[] }).errors?.[0] ?? null
}

function diagnose({ text, location, notes }: Message): Diagnostic {
  const place =
    location === null ? null : { file: location.file, line: location.line, column: location.column + 1 }
  if (/\bawait\b/i.test(text)) return { ...CANNOT_WAIT, place }
  const imported = /^No loader is configured for .*? files: (.*)/.exec(text)?.[1]
  if (imported !== undefined) return { ...otherLanguage(imported), place }
  if (/"(?:\ufffd|\\ufffd|\\x00)"/i.test(text))
    return { message: 'this text is not in UTF-8', place, next: 'save the file as UTF-8' }
  const sign = lookalikeInError(text)
  if (sign !== null) return { message: lookalikeText(sign), place, next: lookalikeRemedy(sign) }
  return {
    message: text,
    place,
    next: notes[0] === undefined ? CORRECT_LINE : advice(notes[0]),
  }
}

/** Formats an esbuild note with its location, such as `it was declared here: start.ts:4:14`. */
function advice({ text, location }: Message['notes'][number]): string {
  if (location === null) return text
  return `${text.replace(/:$/, '')}: ${placeText({ ...location, column: location.column + 1 })}`
}
