/** How each mark of a timeline looks, in text and in SVG. */
import type { Mark, Tone } from '../../base/views/view.ts'

interface MarkLook {
  readonly sign: string
  readonly ascii: string
  readonly tone: Tone
  /** Whether repeated traffic is shown again after it, because a fault or a recovery may have changed its meaning. */
  readonly endsRoutine: boolean
}

export const MARKS: Record<Mark, MarkLook> = {
  crash: { sign: '✗', ascii: 'x', tone: 'bad', endsRoutine: true },
  restart: { sign: '↻', ascii: '^', tone: 'accent', endsRoutine: true },
  pause: { sign: '‖', ascii: '=', tone: 'warn', endsRoutine: true },
  resume: { sign: '▷', ascii: '>', tone: 'accent', endsRoutine: true },
  timer: { sign: '○', ascii: '@', tone: 'warn', endsRoutine: false },
  output: { sign: '✓', ascii: '*', tone: 'strong', endsRoutine: false },
  write: { sign: '■', ascii: '#', tone: 'dim', endsRoutine: false },
  log: { sign: '»', ascii: '~', tone: 'dim', endsRoutine: false },
  doubt: { sign: '╎', ascii: ':', tone: 'warn', endsRoutine: false },
  throw: { sign: '✗', ascii: 'x', tone: 'bad', endsRoutine: false },
  ask: { sign: '┌', ascii: '/', tone: 'accent', endsRoutine: false },
  within: { sign: '│', ascii: '|', tone: 'accent', endsRoutine: false },
  answer: { sign: '└', ascii: '\\', tone: 'accent', endsRoutine: false },
  lie: { sign: '≠', ascii: '!', tone: 'bad', endsRoutine: false },
}
