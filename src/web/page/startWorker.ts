/**
 * Runs a bundle in a worker inside a sandboxed frame. The frame has no origin, so the worker can't reach the
 * site's storage, and the page survives if the worker runs out of memory.
 */
import { currentLanguage, currentPhrases, type Locale } from '../../core/base/text/language.ts'
import { FRAME_HTML } from '../../teaching/html/workerFrame.ts'
import { loadBundle } from './loadBundle.ts'

const PING_MS = 1000
const MAX_UNANSWERED_PINGS = 5

export interface PageWorker<Request> {
  post(message: Request): void
  /** Stops the worker, even in an endless loop. No listener is called afterwards. */
  terminate(): void
}

export interface WorkerListeners<Reply> {
  onMessage(message: Reply): void
  /** Receives the message of an error that the worker didn't catch. */
  onError(message: string): void
  /**
   * Called if the frame has crashed. A page's frames share one process, so a worker that runs out of memory ends all
   * the others too.
   */
  onLost?(): void
}

/** Lets a translated page display the results of runs, and returns the code that does the same in a worker. */
export async function loadTemplates(): Promise<string> {
  if (currentLanguage() === 'en') return ''
  const [install, runs] = await Promise.all([loadBundle<() => void>('templates'), loadBundle('runs')])
  install()
  return `self.splitbrain.runs=${JSON.stringify(runs)};(${install})()`
}

/** The worker uses the ordinary `onmessage` and `postMessage`. Messages posted while it starts are queued. */
export async function startWorker<Request, Reply>(
  name: string,
  { onMessage, onError, onLost }: WorkerListeners<Reply>,
): Promise<PageWorker<Request>> {
  const frame = document.createElement('iframe')
  frame.hidden = true
  frame.setAttribute('sandbox', 'allow-scripts')
  frame.srcdoc = FRAME_HTML
  const [code, templates] = await Promise.all([loadBundle<() => void>(name), loadTemplates()])
  await new Promise((resolve) => {
    frame.onload = resolve
    document.body.append(frame)
  })
  const { port1: port, port2 } = new MessageChannel()
  let unansweredPings = 0
  port.onmessage = ({ data }: MessageEvent<{ data: Reply } | { error: string } | null>) => {
    if (data === null) unansweredPings = 0
    else if ('error' in data) onError(data.error)
    else onMessage(data.data)
  }
  const wording: Locale = { language: currentLanguage(), phrases: currentPhrases() }
  frame.contentWindow!.postMessage(
    `self.splitbrain=${JSON.stringify({ wording })};${templates};(${code})()`,
    '*',
    [port2],
  )
  // The browser has no event for a frame's crash.
  const pings = onLost === undefined ? undefined : setInterval(ping, PING_MS)
  return { post: (data) => port.postMessage(data), terminate }

  function ping(): void {
    if (unansweredPings === MAX_UNANSWERED_PINGS) {
      terminate()
      onLost?.()
      return
    }
    unansweredPings += 1
    port.postMessage(null)
  }

  function terminate(): void {
    clearInterval(pings)
    port.close()
    frame.remove()
  }
}
