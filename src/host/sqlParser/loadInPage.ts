/** Loads the SQL parser in a browser, from bytes that the page already has. */
import type { ParseSql } from '../../core/app/sql/parseTree.ts'
import { wrapParser } from './wrapParser.ts'

/** Call this while nothing else is fetching, as in a worker that has just started. */
export async function loadSqlParserFrom(wasm: Uint8Array<ArrayBuffer>): Promise<ParseSql> {
  const { fetch } = globalThis
  // The package fetches its file as soon as it is imported, which a page's security policy forbids.
  globalThis.fetch = async () => new Response(wasm, { headers: { 'content-type': 'application/wasm' } })
  try {
    const { loadModule, parseSync } = await import('libpg-query')
    await loadModule({ wasm })
    return wrapParser(parseSync)
  } finally {
    globalThis.fetch = fetch
  }
}
