/** The simulated violations that real servers don't reproduce, by their source and check, each with its reason. */

export const UNREPRODUCED = {
  '44 saga-late: a late create':
    "The worker takes over a saga after five minutes by `now()`. A real server's clock can't jump, so the check is refused.",
  '45 release: GET, then DEL':
    'The lock expires between two calls without a pause, because its deadline is a moment away. Real servers need `pauses: 1`.',
  'deleted-post starter: a server crashes while a deletion overlaps the creation':
    'The crashed request has sent an INSERT that arrives ten seconds later. A real server gets a lost call at once, or never.',
}
