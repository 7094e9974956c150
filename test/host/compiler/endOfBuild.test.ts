/** Tests that exiting during a compilation leaves no esbuild output on the terminal. */
// @module-tag full
// isolated: it must be the first to load esbuild
import { expect, test } from 'vitest'
import { esbuild } from '../../../src/host/compiler/esbuild.ts'

test('esbuild is stopped exactly once when the program exits', () => {
  const before = process.listeners('exit')
  const { stop } = esbuild()
  esbuild()
  expect(process.listeners('exit').filter((listener) => !before.includes(listener))).toEqual([stop])
})
