/** Caches a kernel's compiled code after the first request of each kind, so that later threads start faster. */
import { scriptCache } from '../../../host/files/scriptCache.ts'
import { ownProtocols } from '../../../host/protocolLoader/ownProtocols.ts'
import type { KernelRequest } from './kernelMessages.ts'

/** The commands that run much code of their own. */
const DRIVER = /^(?:explore|fuzz|simulate)\b/

/** Call this before answering, because the thread may be terminated as soon as it has answered. */
export function keepKernelCode(ask: KernelRequest): void {
  const driver = ask.kind === 'line' ? DRIVER.exec(ask.line)?.[0] : undefined
  const task = driver ?? ask.kind
  scriptCache?.keepCode(ownProtocols().length > 0 ? `${task} in the sandbox` : task)
}
