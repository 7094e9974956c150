/** The `worker` command, which runs tasks queued by `grade --queue` and `fuzz --queue`. */

import { once } from 'node:events'
import { safeLine } from '../../../src/core/draw/wrap.ts'
import type { FuzzJob } from '../../../src/core/scenario/session.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { runFuzzTask } from '../../../src/host/parallel/fuzzTask.ts'
import { placeOf } from '../../../src/host/queue/openRedis.ts'
import { startWorker } from '../../../src/host/queue/startWorker.ts'
import type { Task } from '../../../src/host/queue/task.ts'
import { AnswerGrader, type JudgeJob, maxJudges, pointsOf } from '../../../src/teaching/grade/index.ts'
import { listExercises } from '../../course/exercises/listExercises.ts'
import { UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT, interruptSignal } from '../command.ts'
import { numberOf } from '../options/numberOption.ts'
import { queueOf } from '../options/queueOption.ts'

export const worker: CliCommand = {
  usage: 'worker',
  says: 'do the work of "grade --queue" and "fuzz --queue" on this machine, until Ctrl-C. Answers run with your permissions, and anyone who can reach the Redis server can submit one: see splitbrain manual teach/machines',
  summary: 'grade and fuzz for other machines',
  options: [
    ['--queue <url>', 'the Redis server, as for grade: redis://HOST:PORT'],
    ['--judges <n>', 'the number of concurrent jobs (default: based on this machine)'],
  ],
  async run(io, _, options) {
    const url = options['queue']
    if (typeof url !== 'string')
      throw new UsageProblem(
        'worker needs a queue to take jobs from',
        `${programName()} worker --queue redis://HOST:PORT`,
      )
    const atOnce = numberOf(options, 'judges', maxJudges(), 1, 64)
    const notify = (sentence: string): void => io.err(`${safeLine(sentence)}\n`)
    const grader = new AnswerGrader(atOnce, listExercises())
    const stopped = once(interruptSignal(io), 'abort')
    try {
      const running = await startWorker(queueOf(io, url), {
        atOnce,
        notify,
        async work(task, isLast) {
          const began = performance.now()
          const report = (result: string): void =>
            notify(`${nameOf(task)}  ${result}  ${((performance.now() - began) / 1000).toFixed(1)} s`)
          try {
            const { result, says } = await runTask(grader, task, isLast)
            report(says)
            return result
          } catch (error) {
            report((error as Error).message)
            throw error
          }
        },
      })
      notify(`Working for ${placeOf(url)}, ${atOnce} at a time. Ctrl-C stops it after the current jobs.`)
      await stopped
      notify('Stopping after the current jobs. Press Ctrl-C again to leave them to other workers.')
      await running.close()
    } finally {
      await grader.close()
      io.onInterrupt(null)
    }
    return EXIT.good
  },
}

async function runTask(
  grader: AnswerGrader,
  { id, kind, input }: Task,
  isLast: boolean,
): Promise<{ readonly result: object; readonly says: string }> {
  switch (kind) {
    case 'grade': {
      const result = await grader.grade(id, input as JudgeJob, isLast)
      const { earned, most } = pointsOf({ grade: { kind: 'graded', ...result } })!
      return { result, says: `${earned} of ${most}` }
    }
    case 'fuzz': {
      const job = input as FuzzJob
      return { result: await runFuzzTask(kitFile('fuzzWorker.js'), job), says: `${job.seeds} runs` }
    }
  }
}

function nameOf({ id, kind, input }: Task): string {
  const of = kind === 'grade' ? (input as JudgeJob).exercise : (input as FuzzJob).kept.program
  return `${kind} ${of} ${id.slice(0, 8)}`
}
