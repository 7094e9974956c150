/** Loads the course protocols that a worker thread inherits from its parent thread. */
import { ownProtocols } from './ownProtocols.ts'

/**
 * Loads the inherited protocols before the thread's first session. The sandbox is imported only if needed.
 */
export async function inheritProtocols(): Promise<void> {
  const codes = ownProtocols()
  if (codes.length > 0) (await import('./courseProtocols.ts')).addCourseProtocols(codes)
}
