/** The searches for the PBFT bugs that need a precise sequence of faults. */
import { playScript } from '../core/protocols/byzantine/playScript.ts'
import type { VariantSearch } from './variantSearch.ts'

/** Starts random runs, without further crashes or partitions, from the state that a script leads to. */
function after(where: string, script: string): VariantSearch {
  return {
    from: (model) => playScript(model.protocol, script).session.world,
    script,
    where,
    limits: { crashes: 0, crashInside: 0, partitions: 0, lies: 0.5 },
  }
}

/** Clients sign their commands, so a primary needs two requests before it can equivocate. */
const EQUIVOCATION = `traitor r0; request ann r0 submit command=A; request bob r0 submit command=B; run 1ms
  traitor r0 tells r2 saying="propose 1=B"; run 1ms`

export const pbftSearches: { readonly [variant: string]: VariantSearch } = {
  'pbft/quorum=f-plus-one': after(
    'after the primary has equivocated',
    `${EQUIVOCATION}; drop prepare r2 from r1; drop prepare r2 from r3`,
  ),
  'pbft/preparesTwo=always': after(
    'after the primary has proposed two commands to one backup',
    `${EQUIVOCATION}; delay prepare r3 from r2 by 10ms; drop prepare r2 from r1; drop prepare r2 from r3
    run 5ms; traitor r0 tells r3 saying="propose 1=B"; traitor r0 tells r2 saying="commit 1=B"`,
  ),
  'pbft/changeQuorum=f-plus-one': after(
    'after a traitor has denied a committed command',
    `partition r1 | r0 r2 r3; request ann r0 submit command=A; run 10ms; heal
    traitor r0; request bob r1 submit command=B; run 2ms; traitor r0 tells all prePrepare nothing
    fire r1 timeout; fire r0 timeout; traitor r0 tells r1 saying="view 1? none"`,
  ),
  'pbft/waitsForCommit=never': after(
    'after one replica has prepared a command and been cut off',
    `partition r1 | r0 r2 r3; request ann r0 submit command=A; run 2ms
    drop prepare r2 from r3; drop prepare r3 from r2; run 1ms; heal
    partition r0 | r1 r2 r3; request bob r1 submit command=B`,
  ),
  'pbft/repeated=oldest': after(
    'after two views have certified different commands',
    `partition r1 | r0 r2 r3; request ann r0 submit command=A; run 2ms
    drop prepare r2 from r3; drop prepare r3 from r2; run 1ms; heal
    partition r0 | r1 r2 r3; request bob r1 submit command=B; run 1s; crash r1; heal`,
  ),
  'pbft/repeated=reported-twice': after(
    'after a traitor has hidden one of two certificates',
    `partition r1 | r0 r2 r3; request ann r0 submit command=A; run 3ms
    drop commit r2 from r0; drop commit r3 from r0; run 2ms; heal; partition r0 | r1 r2 r3
    traitor r2; fire r2 timeout; fire r3 timeout; traitor r2 tells r1 saying="view 1? none"`,
  ),
}
