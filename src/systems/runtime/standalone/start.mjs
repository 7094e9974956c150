/** `npm start` in an exported repository: rebuilds `dist/` if the sources have changed, and runs it. */
import { fileURLToPath } from 'node:url'
import { bundleRepository, isStale } from './bundle.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))

if (isStale(root)) {
  const esbuild = await import('esbuild').catch(() =>
    fail('The sources have changed, and rebuilding needs esbuild. Run `npm install` first.'),
  )
  await bundleRepository(esbuild, root).catch((error) => fail(error.message))
}
await import(new URL('../dist/main.mjs', import.meta.url).href)

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(message)
  process.exit(2)
}
