/** overrideOf: makes the flawed rules of one protocol. */
import type { RuleOverride } from '../../world/model.ts'

/** `says` is a clause that says what a node does with this rule, such as "the shop asks only once". */
export function overrideOf(
  protocol: string,
): (rule: string, name: string, says: string, is: RuleOverride['is']) => RuleOverride {
  return (rule, name, says, is) => ({ protocol, rule, name, says, is })
}
