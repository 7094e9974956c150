/** Loads the SQL parser in Node. Only application checks need it. */
import { setFlagsFromString } from 'node:v8'
import type { ParseSql } from '../../core/app/sql/parseTree.ts'
import { once } from '../../core/base/once.ts'
import { wrapParser } from './wrapParser.ts'

export const loadSqlParser = once(async (): Promise<ParseSql> => {
  // Optimizing the grammar, which is one enormous function, takes V8 about half a gigabyte.
  setFlagsFromString('--no-wasm-dynamic-tiering')
  setFlagsFromString('--no-wasm-tier-up')
  const { loadModule, parseSync } = await import('libpg-query')
  await loadModule()
  return wrapParser(parseSync)
})
