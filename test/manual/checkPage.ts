/** Compares a page with what its examples print, or rewrites it under `--update`. */
import { readFileSync, realpathSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, inject } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { runPage } from './runPage.ts'

/** Returns the home folder in which the page ran. */
export function checkPage(path: string): string {
  const [file, home] = [join(packageRoot(), path), realpathSync(scratch())]
  const page = readFileSync(file, 'utf8')
  const current = runPage(page, home)
  if (inject('update')) writeFileSync(file, current)
  else expect(current).toBe(page)
  return home
}
