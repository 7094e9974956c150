/** Loads the SQL parser in Node. Only application checks need it. */
import { createRequire } from 'node:module'
import { setFlagsFromString } from 'node:v8'
import type { ParseSql } from '../../core/app/sql/parseTree.ts'
import { once } from '../../core/base/once.ts'
import { wrapParser } from './wrapParser.ts'

export const loadSqlParser = once(async (): Promise<ParseSql> => {
  // Optimizing the grammar, which is one enormous function, takes V8 about half a gigabyte.
  setFlagsFromString('--no-wasm-dynamic-tiering')
  setFlagsFromString('--no-wasm-tier-up')
  const library = import.meta.url.endsWith('.ts') ? 'libpg-query' : './sqlParser.cjs'
  const { loadModule, parseSync }: typeof import('libpg-query') = createRequire(import.meta.url)(library)
  await loadModule()
  return wrapParser(parseSync)
})
