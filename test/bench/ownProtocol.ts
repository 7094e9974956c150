/** Measures a small search of a user's protocol, which consists mostly of starting up, with a warm cache. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { besideRelease, releaseRoot } from './besideRelease.ts'
import type { Figures } from './measure.ts'
import { programCost } from './programCost.ts'

/** 288 states. */
const SEARCH = ['explore', 'my-2pc', 'AC1', '--timeouts', 'any']

export const ownProtocolRows = {
  "beside the release: a small search of a user's protocol, in a course of three": () =>
    searchIn('protocols'),
  "beside the release: a small search of a user's protocol, alone in its course": () =>
    searchIn('protocols/my2pc.ts'),
}

/** `part` is the part of `test/bench/course` that has the protocols to load. */
async function searchIn(part: string): Promise<Figures> {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'))
  process.env['NODE_COMPILE_CACHE'] = join(folder, 'cache')
  process.env['SPLITBRAIN_WORKSPACE'] = join(folder, 'workspace')
  const course = join(folder, 'course')
  const seconds = (root: string): number => programCost(['--course', course, ...SEARCH], '', root).seconds
  try {
    for (const path of ['course.yaml', part])
      cpSync(join(packageRoot(), 'test/bench/course', path), join(course, path), { recursive: true })
    for (const root of [releaseRoot(), packageRoot()]) seconds(root)
    return await besideRelease({ pairs: 7 }, seconds)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
