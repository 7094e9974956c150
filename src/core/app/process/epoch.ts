/** The simulation begins at midnight on 1 January 2030, UTC. */
export const EPOCH = 1_893_456_000_000
