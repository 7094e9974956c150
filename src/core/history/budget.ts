/** Limits the total number of configurations and the total memory used by the searches in one check. */
import { grouped } from '../base/text/localizableText.ts'

/** The limits at which a history checker gives up. */
export interface SearchLimits {
  /**
   * The maximum number of configurations to visit. A configuration is a set of linearized operations and the
   * state they produce. Default: 2,000,000.
   */
  readonly maxConfigurations?: number
  /** The maximum memory for the configurations and states of all unfinished searches. Default: 256. */
  readonly maxMegabytes?: number
}

/** Tracks resource usage against the limits. No method throws. */
export class Budget {
  configurations = 0
  bytes = 0
  outOfMemory = false

  constructor(
    readonly maxConfigurations: number,
    readonly maxBytes: number,
  ) {}

  static of({ maxConfigurations = 2_000_000, maxMegabytes = 256 }: SearchLimits): Budget {
    return new Budget(maxConfigurations, maxMegabytes * 1_048_576)
  }

  /** Reserves memory. Returns false if there is not enough, after which the budget stays exhausted. */
  take(bytes: number): boolean {
    if (this.bytes + bytes > this.maxBytes) this.outOfMemory = true
    else this.bytes += bytes
    return !this.outOfMemory
  }

  /** Whether neither limit has been reached. */
  get hasRoom(): boolean {
    return !this.outOfMemory && this.configurations < this.maxConfigurations
  }

  /** The fields to add to a `gaveUp` verdict: `reason: 'memory'` if memory ran out, and none otherwise. */
  get cause(): { readonly reason?: 'memory' } {
    return this.outOfMemory ? { reason: 'memory' } : {}
  }

  /** The limit that was reached, such as `2,000,000 configurations`. */
  get text(): string {
    return this.outOfMemory
      ? `${grouped(Math.round(this.maxBytes / 1_048_576))} MB of memory`
      : `${grouped(this.maxConfigurations)} configurations`
  }
}
