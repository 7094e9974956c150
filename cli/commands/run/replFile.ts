/** Opens the notebook or TypeScript file of `repl FILE`. */
import { resolve } from 'node:path'
import { t } from '../../../src/core/base/text/language.ts'
import { courseProtocols } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { isMarkdownName } from '../../../src/learner/workspace/notebooks/shelf.ts'
import { ownFileAt } from '../../course/protocols/liveProtocols.ts'
import { UsageProblem } from '../../errors.ts'
import { type Io, requireText } from '../command.ts'
import { requireNotebook, requireProtocols } from '../notebook/givenNotebook.ts'

export function isOwnFileName(word: string): boolean {
  return isMarkdownName(word) || word.endsWith('.ts')
}

/** Loads the file, and returns its path and the name of its last protocol. */
export async function openOwnFile(
  io: Io,
  name: string,
): Promise<{ readonly path: string; readonly protocol: string }> {
  if (!isMarkdownName(name)) requireText(io, name, t('give a notebook, or a TypeScript file with a protocol'))
  const own = ownFileAt(isMarkdownName(name) ? requireNotebook(io, name).path : resolve(name))
  if (own === null)
    throw new UsageProblem(
      t('{file} defines no protocol', { file: name }),
      t('put its code in a block that begins with ```ts protocol'),
    )
  await requireProtocols(own)
  // A module lists its exports by name, and not in the order of the file.
  const names = courseProtocols().flatMap(({ protocol }) => (protocol.inNotebook ? protocol.name : []))
  const placeOf = (one: string): number => own.text.search(new RegExp(`name:\\s*['"]${one}['"]`))
  return { path: own.path, protocol: names.toSorted((a, b) => placeOf(a) - placeOf(b)).at(-1)! }
}
