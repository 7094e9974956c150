/** Tests that an internal error keeps its stack trace after a course's code has been loaded. */
// @module-tag full
// isolated: it locks the realm
import { expect, test } from 'vitest'
import { exitFor } from '../../cli/program.ts'
import { hideHostFrames } from '../../src/host/sandbox/hideHostFrames.ts'
import { lockRealm } from '../../src/host/sandbox/lockRealm.ts'

test('SPLITBRAIN_DEBUG prints a stack trace in a locked realm', async () => {
  lockRealm()
  let printed = ''
  await exitFor(new Error('oops'), { debug: true, err: (text: string) => (printed += text) } as never, [])
  expect(printed).toMatch(/oops\n.*debugStack\.test\.ts/s)
})

test("a hook like Vite's can format an asynchronous frame in a locked realm", async () => {
  lockRealm()
  Error.prepareStackTrace = (_, frames) =>
    frames.map((frame) => `${frame.getFunctionName()} ${frame.isAsync() && frame.getPromiseIndex()}`).join()
  hideHostFrames()
  const createError = async () => {
    await null
    return new Error('oops')
  }
  const awaitError = async () => await createError()
  expect((await awaitError()).stack).toContain('awaitError')
})

test('our own code can still escape a pattern after the lockdown', () => {
  lockRealm()
  expect(new RegExp(RegExp.escape('a.b')).test('axb')).toBe(false)
})
