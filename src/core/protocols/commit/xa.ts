/**
 * The XA protocol between transaction managers and resource managers (X/Open, Distributed Transaction
 * Processing: The XA Specification, 1991).
 *
 * Each transaction manager runs a recovery job that resolves the branches left in doubt by a crash. Several
 * transaction managers may share the resource managers. A transaction manager runs at most one transaction,
 * with an id derived from the manager's name, such as `tm1-1`.
 */
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { atomicCommit, someCommit } from './atomicCommit.ts'
import { xaLabel } from './commitLabels.ts'
import { CALLS, type Call } from './xaCalls.ts'
import { manager } from './xaCoordinator.ts'
import { damageReported, logEnds } from './xaProperties.ts'
import { resource } from './xaResource.ts'
import { rules } from './xaRules.ts'

const HEURISTIC = {
  AC1: 'an operator can contradict the decision',
  AC3: 'an operator can commit before the other branches have prepared',
}

export const xa = defineProtocol({
  name: 'xa',
  source: 'X/Open, Distributed Transaction Processing: The XA Specification, 1991',
  says: 'transaction managers (tm...), resource managers, and a recovery job for the branches that a crash leaves behind',
  cluster: ['tm1', 'tm2', 'rm1', 'rm2'],
  rules,
  roles: (rule) => ({ manager: manager(rule), participant: resource(rule) }),
  params: {
    active: { default: 1, says: 'how many managers run a transaction, counting from the first' },
    from: { default: 'prepare', says: 'the call that a transaction begins with: start, end or prepare' },
    votes: {
      default: 'yes',
      says: 'how resource managers vote: yes, no, or any (every combination is tried)',
    },
    operator: {
      default: null,
      says: 'the heuristic decision that an operator makes at the last resource manager: commit or abort',
    },
    patienceMs: { default: 100, says: 'how long a manager waits for all branches to prepare' },
    recoverMs: { default: 1000, says: 'how often the recovery job runs' },
    disconnectMs: { default: 500, says: 'how long after a prepare its connection closes' },
    operatorMs: { default: 2000, says: 'how long after a prepare the operator intervenes' },
    onePhase: {
      default: false,
      says: 'true: managers skip prepare and commit in one phase, which is safe only with one resource manager',
    },
    attached: {
      default: false,
      says: 'true: until its connection closes, a prepared branch is "unknown" to a commit or rollback on another one, as in MariaDB',
    },
  },
  assign(names, params) {
    const managers = names.filter((name) => name.startsWith('tm'))
    const resources = names.filter((name) => !managers.includes(name))
    if (managers.length === 0 || resources.length === 0)
      throw new RangeError(
        'xa needs a transaction manager, whose name begins with tm, and a resource manager, such as: tm1 rm1 rm2',
      )
    const { from, votes, operator, patienceMs, recoverMs, disconnectMs, operatorMs } = params
    if (!CALLS.includes(from as Call))
      throw new RangeError(`from is "start", "end" or "prepare", not "${String(from)}"`)
    if (operator !== null && operator !== 'commit' && operator !== 'abort')
      throw new RangeError(`operator is "commit" or "abort", not "${String(operator)}"`)
    const attached = params['attached']
    if (typeof attached !== 'boolean')
      throw new RangeError(`attached is true or false, not "${String(attached)}"`)
    const onePhase = params['onePhase']
    if (typeof onePhase !== 'boolean')
      throw new RangeError(`onePhase is true or false, not "${String(onePhase)}"`)
    const active = managers.slice(0, Number(params['active']))
    const open = from === 'start' ? [] : active.map((name) => `${name}-1`)
    return {
      ...Object.fromEntries(
        managers.map((name) => [
          name,
          {
            role: 'manager',
            peers: resources,
            config: {
              isActive: active.includes(name),
              from: from!,
              patienceMs: patienceMs!,
              recoverMs: recoverMs!,
              attached,
              ...(onePhase && { onePhase }),
            },
          },
        ]),
      ),
      ...Object.fromEntries(
        resources.map((name) => [
          name,
          {
            role: 'participant',
            peers: resources.filter((other) => other !== name),
            config: {
              open,
              votes: votes!,
              isLast: name === resources.at(-1),
              operator: name === resources.at(-1) ? operator! : null,
              disconnectMs: disconnectMs!,
              operatorMs: operatorMs!,
              attached,
            },
          },
        ]),
      ),
    }
  },
  properties: [...atomicCommit(), someCommit, damageReported, logEnds],
  tolerates: [
    { faults: BENIGN_FAULTS, params: { active: 2, votes: 'any', from: 'start', patienceMs: 700 } },
    { faults: BENIGN_FAULTS, params: { active: 2, attached: true, recoverMs: 150, patienceMs: 400 } },
    ...['abort', 'commit'].map((operator) => ({
      faults: BENIGN_FAULTS,
      params: { operator, operatorMs: 50, attached: true, recoverMs: 150 },
      except: HEURISTIC,
    })),
  ],
  label: xaLabel,
})
