/** Flawed rules for the map with forwarding, which are those of the map itself. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { keyValueFlaws } from './raftFlaws.ts'
import { raftForwarding } from './raftForwarding.ts'

export const flawedForwarding: readonly RuleOverride[] = keyValueFlaws(overrideOf(raftForwarding))
