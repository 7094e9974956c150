/** Gives a command a lab runner, and waits for its servers to stop before the command ends. */
import type { LabRunner } from '../../../src/systems/lab/index.ts'
import { newLabRunner } from '../../course/kernels/newLabRunner.ts'
import type { Io } from '../command.ts'

/** `work` must end early once `isStopped` returns true, which it does after Ctrl-C. */
export async function withLabRunner<T>(
  io: Io,
  isTrusted: boolean,
  work: (runner: LabRunner, isStopped: () => boolean) => Promise<T>,
): Promise<T> {
  const runner = newLabRunner(isTrusted)
  let isStopped = false
  io.onInterrupt(() => {
    isStopped = true
    void runner.close()
    return true
  })
  try {
    return await work(runner, () => isStopped)
  } finally {
    io.onInterrupt(null)
    await runner.close()
  }
}
