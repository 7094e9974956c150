/** Caches the results of runs in a file, for as long as the program that computed them stays the same. */
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import process from 'node:process'
import type { PlatformUrl } from '../../../core/base/platform/platformTypes.ts'
import { tryReadJson } from '../../../host/files/tryRead.ts'

interface Content {
  /** A hash of the program. A different build may produce different results, so it invalidates the cache. */
  readonly program: string
  readonly outcomes: { readonly [key: string]: unknown }
}

const EMPTY: Content = { program: '', outcomes: {} }

/** A best-effort cache. If its file cannot be read or written, every result is simply computed. */
export class ResultCache {
  private readonly program: string
  private readonly results: Map<string, unknown>
  private readonly running = new Map<string, Promise<unknown>>()

  /**
   * `program` names the bundles beside `file` that compute the results. The chunks that they import have
   * content hashes in their names, so hashing these bundles covers all the code.
   */
  constructor(
    private readonly file: PlatformUrl,
    program: readonly string[],
    /** Whether results are read from and saved to the file. `SPLITBRAIN_NO_CACHE=1` turns that off. */
    private readonly isPersistent: boolean = !process.env['SPLITBRAIN_NO_CACHE'],
  ) {
    this.program = hashOf(program.map((name) => readFileSync(new URL(name, file), 'utf8')))
    const saved = isPersistent ? (tryReadJson<Content>(file) ?? EMPTY) : EMPTY
    this.results = new Map(saved.program === this.program ? Object.entries(saved.outcomes) : [])
  }

  /** Returns the result for `input`, calling `compute` at most once. It is saved only if `isFinal` agrees. */
  async get<T>(
    input: unknown,
    compute: () => Promise<T>,
    isFinal: (result: T) => boolean = () => true,
  ): Promise<T> {
    const key = hashOf(input)
    if (this.results.has(key)) return this.results.get(key) as T
    this.running.getOrInsertComputed(key, () => compute())
    const result = (await this.running.get(key)) as T
    if (isFinal(result)) this.results.set(key, result)
    return result
  }

  save(): void {
    if (!this.isPersistent) return
    const content: Content = { program: this.program, outcomes: Object.fromEntries(this.results) }
    try {
      // The write need not be atomic: a reader treats a partial file as an empty cache.
      writeFileSync(this.file, JSON.stringify(content))
    } catch {
      // The package may be installed in a read-only location.
    }
  }
}

function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('base64url')
}
