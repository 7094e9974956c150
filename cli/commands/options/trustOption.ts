/** The `--trust` flag of the commands that can start real servers. */

export const TRUST_OPTION = [
  '--trust',
  "allow a custom course's labs and server definitions, which run with your permissions",
] as const
