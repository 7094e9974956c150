/** The sizes beyond which the simulation refuses SQL, because a search would copy or enumerate too much. */

export const MAX_ROWS = 200
export const MAX_JOINED_ROWS = 10_000
/** Five rows that tie have 120 orders. */
export const MAX_ROW_ORDERS = 120
export const MAX_STATEMENT_LENGTH = 10_000
export const MAX_SCHEMA_LENGTH = 100_000
export const MAX_VALUE_LENGTH = 10_000
export const MAX_NESTING = 100
