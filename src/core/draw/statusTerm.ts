/** Reads a node's term from the end of its status, which is all that `ClusterNode` and `NodeLog` have. */
import { type Hue, termHue } from '../base/views/scene.ts'

/** Returns the color of the term in a status such as `leader, term 2`. */
export function statusHue(status: string): Hue {
  return termHue(Number(/\d+$/.exec(status)?.[0] ?? 0))
}

/** Returns `B` for a status such as `leader, ballot 2`. */
export function statusLetter(status: string): string | undefined {
  return /\b([A-Za-z])(?:[a-z]+ )?\d+$/.exec(status)?.[1]?.toUpperCase()
}
