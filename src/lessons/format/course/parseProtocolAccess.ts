/** Parses the `protocols` field of `course.yaml`, which says whether students may read a protocol's file. */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { isMap } from 'yaml'
import { suggest } from '../../../core/scenario/words.ts'
import { tryReadTree } from '../../../host/files/tryRead.ts'
import { textOf } from './courseYaml.ts'
import type { Field, Source } from './yamlSource.ts'

export type Access = 'public' | 'private'

/** The instructor's decisions, by the path of a file in `protocols/`, such as `lib/nodes.ts`. */
export type ProtocolAccess = { readonly [file: string]: Access }

const EXAMPLE = 'write an indented line such as "tokenRing.ts: private" below "protocols:"'

/** A file that doesn't exist is an error, because a typo would publish the file that was meant. */
export function parseProtocolAccess({ key, value }: Field, folder: string, source: Source): ProtocolAccess {
  const { problem, lineOf } = source
  if (!isMap(value)) throw problem(lineOf(key), '"protocols" must map files to public or private', EXAMPLE)
  const files = tryReadTree(join(folder, 'protocols'))
    .filter((name) => statSync(join(folder, 'protocols', name), { throwIfNoEntry: false })?.isFile())
    .sort()
  const entries = value.items.map((entry) => {
    const [file, line] = [String(entry.key), lineOf(entry.key)]
    if (!files.includes(file))
      throw problem(line, `protocols/ has no file "${file}"`, suggest(file, files, EXAMPLE))
    const access = textOf(entry, `the setting of ${file}`, source)
    if (access === 'public' || access === 'private') return [file, access] as const
    throw problem(line, `${file} must be public or private, not "${access}"`, `write ${file}: private`)
  })
  return Object.fromEntries(entries)
}
