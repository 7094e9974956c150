/** overrideOf: defines the faulty variants of one protocol's rules. */
import type { Protocol, Replacement, RuleOverride } from '../../world/model.ts'

/** `says` is a clause that describes the bug, such as "the shop asks only once". */
export type DefineOverride<Rules> = <Name extends keyof Rules & string>(
  rule: Name,
  name: string,
  says: string,
  is: Replacement<Rules[Name]>,
) => RuleOverride

/** The compiler checks the name and the signature of each variant against the protocol's rules. */
export function overrideOf<Rules>(protocol: Protocol<Rules>): DefineOverride<Rules> {
  return (rule, name, says, is) => ({
    protocol: protocol.name,
    rule,
    name,
    says,
    is,
  })
}
