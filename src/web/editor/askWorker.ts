/** Asks a worker one question at a time. The page's half is `AskedWorker`, and the worker's is `answerQuestions`. */
import { type PageWorker, startWorker } from '../page/startWorker.ts'

type Outcome<Reply> = { readonly reply: Reply } | { readonly error: string }

class WorkerLost extends Error {}

export class AskedWorker<Request, Reply> {
  private worker: Promise<PageWorker<Request>> | null = null
  private queue: Promise<unknown> = Promise.resolve()
  private succeed: (reply: Reply) => void = () => {}
  private fail: (error: Error) => void = () => {}

  /** The worker starts with the first question, and again after a failure. Each time it receives `first` before it. */
  constructor(
    private readonly name: string,
    private readonly first: () => Promise<Request>,
  ) {}

  /** Rejects if the worker can't start, throws, or is closed. If it is lost, a new one gets the question once more. */
  ask(request: Request): Promise<Reply> {
    const reply = this.queue.then(() =>
      this.askOnce(request).catch((error: unknown) => {
        if (error instanceof WorkerLost) return this.askOnce(request)
        throw error
      }),
    )
    this.queue = reply.catch(() => {})
    return reply
  }

  close(): void {
    this.stop(Error)
  }

  private stop(Reason: new (message: string) => Error): void {
    this.worker?.then((worker) => worker.terminate()).catch(() => {})
    this.worker = null
    this.fail(new Reason(`${this.name} was stopped`))
  }

  private async askOnce(request: Request): Promise<Reply> {
    try {
      if (this.worker === null) {
        this.worker = startWorker<Request, Outcome<Reply>>(this.name, {
          onMessage: (outcome) =>
            'reply' in outcome ? this.succeed(outcome.reply) : this.fail(new Error(outcome.error)),
          onError: (error) => this.fail(new Error(error)),
          onLost: () => this.stop(WorkerLost),
        })
        this.worker.catch(() => {})
        await this.post(await this.first())
      }
      return await this.post(request)
    } catch (error) {
      this.close()
      throw error
    }
  }

  private post(request: Request): Promise<Reply> {
    return new Promise((resolve, reject) => {
      this.succeed = resolve
      this.fail = reject
      if (this.worker === null) this.close()
      else this.worker.then((worker) => worker.post(request), reject)
    })
  }
}

export function answerQuestions<Request, Reply>(answer: (request: Request) => Reply | Promise<Reply>): void {
  self.onmessage = async ({ data }: MessageEvent<Request>) => {
    try {
      postMessage({ reply: await answer(data) })
    } catch (error) {
      postMessage({ error: error instanceof Error ? error.message : String(error) })
    }
  }
}
