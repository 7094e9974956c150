/** Loads the copies of protocols that `edit` has written in each release: whole, and as one file among today's. */
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import type { Sources } from '../../src/host/protocolLoader/compiledModule.ts'
import { ProtocolLoader } from '../../src/host/protocolLoader/protocolLoader.ts'
import { compileEdits, withEdits } from '../../src/lessons/code/editedProtocol.ts'
import { builtInSources } from '../../src/lessons/code/protocolSource.ts'
import { RELEASES, releasedFiles, releasedText } from '../compatible/releases.ts'

const FOLDER = /^src\/(?:core\/)?protocols\/(?=.*\.ts$)/

/** The texts that were loaded among today's files. Most stay the same for several releases. */
const loaded = new Set(Object.values(builtInSources()))

function load(protocol: string, copy: Sources): void {
  const edited = compileEdits(protocol, copy, Object.keys(copy))
  expect(() => withEdits(SESSION_INPUT, edited), `${protocol}: ${Object.keys(copy)}`).not.toThrow()
}

// The first two releases had no `edit`.
test.each(RELEASES.slice(2))('the copies of %s', { timeout: 600_000 }, (release) => {
  const sources = Object.fromEntries(
    releasedFiles(release, FOLDER).map((path) => [path.replace(FOLDER, ''), releasedText(release, path)]),
  )
  for (const [protocol, files] of Object.entries(new ProtocolLoader(sources).filesByProtocol())) {
    load(protocol, Object.fromEntries(files.map((file) => [file, sources[file]!])))
    for (const file of files.filter((one) => !loaded.has(sources[one]!))) {
      loaded.add(sources[file]!)
      load(protocol, { [file]: sources[file]! })
    }
  }
})
