/** The text displayed for a null or empty value. */
export const EMPTY_TEXT = '(empty)'

/** The text displayed for a tombstone. */
export const DELETED_TEXT = '(deleted)'
