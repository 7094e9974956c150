/**
 * Starts a command in an export, a report or a page, whose reader may have no installation. Our name isn't ours in the
 * registry, so npx must not fall back to it.
 */
export const SHARED_PROGRAM = 'npx --no-install splitbrain'
