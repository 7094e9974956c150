/** Tests the search for the programs of a server that is not on the PATH. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { listBinFolders } from '../../../src/systems/lab/servers/installFolders.ts'
import { scratch } from '../runtime/scratch.ts'

test("a server's newest version comes first, and a missing parent is ignored", () => {
  const parent = scratch()
  for (const name of ['pgsql-9', 'pgsql-17', 'share']) mkdirSync(join(parent, name))
  expect(listBinFolders([join(parent, 'missing'), parent], /^pgsql-\d+$/)).toEqual([
    join(parent, 'pgsql-17/bin'),
    join(parent, 'pgsql-9/bin'),
  ])
})
