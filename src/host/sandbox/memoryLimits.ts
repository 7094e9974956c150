/**
 * Reads the memory limits that the operating system imposes on this process. When V8 hits one of these
 * limits, it aborts instead of throwing.
 */
import { readFileSync } from 'node:fs'
import { attempt } from '../../core/base/errors.ts'
import { MachineProblem } from './machineProblem.ts'

/**
 * The resource limits for worker threads. By default, V8 reserves 512 MB per thread for compiled code, which
 * quickly exhausts `ulimit -v`.
 */
export const THREAD_LIMITS = { codeRangeSizeMb: 64 }
/** The address space that a worker thread needs in order to start and load the protocols. */
export const THREAD_MB = 300
/** A page has 64 KB, so this is 256 MB. */
const MAX_WASM_PAGES = 4096

/** The `ulimit` flag that sets a limit: `-v` for the address space, or `-d` for the data segment. */
type Flag = '-v' | '-d'

export interface MemoryLimit {
  readonly flag: Flag
  readonly limitMb: number
  readonly usedMb: number
}

/**
 * Parses the limits from the contents of `/proc/self/limits` and `/proc/self/status`. Unlimited resources are
 * omitted.
 */
export function parseMemoryLimits(limits: string, status: string): readonly MemoryLimit[] {
  const read = (flag: Flag, limit: RegExp, used: RegExp): MemoryLimit => ({
    flag,
    limitMb: Number(limit.exec(limits)?.[1]) / 1024 ** 2,
    usedMb: Number(used.exec(status)?.[1] ?? 0) / 1024,
  })
  return [
    read('-v', /^Max address space +(\d+)/m, /^VmSize:\s+(\d+)/m),
    read('-d', /^Max data size +(\d+)/m, /^VmData:\s+(\d+)/m),
  ].filter(({ limitMb }) => Number.isFinite(limitMb))
}

/** Returns this process's limits. The list is empty on systems other than Linux. */
export function memoryLimits(): readonly MemoryLimit[] {
  const read = (name: string): string => readFileSync(`/proc/self/${name}`, 'utf8')
  return attempt(() => parseMemoryLimits(read('limits'), read('status')), [])
}

/**
 * Returns how much more memory this process may reserve, or `Infinity` in the usual case where there is no
 * limit.
 */
export function spareMemoryMb(): number {
  return Math.min(...memoryLimits().map(({ limitMb, usedMb }) => limitMb - usedMb))
}

/**
 * Under `ulimit -v`, V8 reserves as much address space for a WebAssembly memory as it can get, up to 4 GB, which may leave
 * none for the heap. Call this before anything loads WebAssembly.
 */
export function limitWasmMemory(): void {
  if (memoryLimits().some(({ flag }) => flag === '-v'))
    process.getBuiltinModule('node:v8').setFlagsFromString(`--wasm-max-mem-pages=${MAX_WASM_PAGES}`)
}

/**
 * Throws `MachineProblem` if any limit is below `neededMb`. `purpose` describes the work in the error
 * message.
 */
export function requireMemory(
  purpose: string,
  neededMb: (limit: MemoryLimit) => number,
  limits = memoryLimits(),
): void {
  const low = limits.find((limit) => limit.limitMb < neededMb(limit))
  if (low === undefined) return
  throw new MachineProblem(
    'resources',
    `there is not enough memory to ${purpose}: this process is limited to ${Math.floor(low.limitMb)} MB (ulimit ${low.flag})`,
    `raise the limit to at least ${Math.ceil(neededMb(low) / 100) * 100} MB, and try again`,
  )
}
