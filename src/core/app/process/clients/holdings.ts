/** Follows what a PostgreSQL connection holds between statements, as its client can tell. Real checks use it too. */
import { type LocalizableText, sentence } from '../../../base/text/localizableText.ts'

const BOUNDARY = /(?:^|;)\s*(?:(BEGIN|START)|COMMIT|END|ABORT|ROLLBACK(?![^;]*\bTO\b))\b/gi
const SESSION_LOCK = /\bpg_(?:try_)?advisory_(un)?lock(_all)?(?:_shared)?\b/i

export class Holdings {
  isInTransaction = false
  locks = 0

  /**
   * Call this when the application sends a statement. A COMMIT or an unlock counts at once, because it will run before
   * the connection's next user. Returns the function to call with the statement's rows, or with null if it has failed.
   */
  noteStatement(text: string): (rows: readonly object[] | null) => void {
    const boundary = [...text.matchAll(BOUNDARY)].at(-1)
    if (boundary !== undefined) this.isInTransaction = boundary[1] !== undefined
    const [call, isUnlock, isAll] = SESSION_LOCK.exec(text) ?? []
    const freed = isUnlock ? Math.min(this.locks, isAll ? Infinity : 1) : 0
    this.locks -= freed
    return (rows) => {
      if (call === undefined) return
      const hasWorked = rows?.some((row) => !Object.values(row).includes(false)) === true
      if (isUnlock) this.locks += hasWorked ? 0 : freed
      else if (hasWorked) this.locks++
    }
  }

  /** Returns the warning for a client that goes back to its pool now, or null if it holds nothing. */
  describeLeftover(): LocalizableText | null {
    if (this.isInTransaction)
      return sentence`this client is released inside a transaction, which the pool's next user inherits; COMMIT or ROLLBACK on the same client first`
    return this.locks > 0
      ? sentence`this client is released with an advisory lock, which stays with its connection until the pool closes that; unlock on the same client first`
      : null
  }
}
