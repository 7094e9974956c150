/** The `simulate` command, which runs a protocol in virtual time or external programs in real time. */
import { programName } from '../../../src/host/files/programName.ts'
import { UsageProblem } from '../../errors.ts'
import { type CliCommand, optionValue } from '../command.ts'
import { searchCommand } from './search.ts'
import { EXEC_OPTIONS, MAELSTROM_OPTIONS, simulateExec } from './simulateExec.ts'

const simulateProtocol: CliCommand = searchCommand({
  command: 'simulate',
  checksAll: true,
  says: 'simulate one random run of a protocol in virtual time, and report any violation. The seed determines the run',
  options: [
    ['--seed <n>', 'the seed; default: 1'],
    ['--until <time>', 'the simulated duration, such as 500ms; default: 2s. Faults occur in the first half'],
    ['--loss <chance>', 'the probability that a message is lost'],
    ['--dups <chance>', 'the probability that a message is duplicated'],
    ['--inside <chance>', 'the probability that a node crashes in the middle of a handler'],
    ['--crashes <n>', 'the number of crashes'],
    ['--partitions <n>', 'the number of partitions'],
    ['--pauses <n>', 'the number of pauses'],
    ['--byzantine <n>', 'the number of Byzantine nodes, or their names, such as n1,n2'],
    ['--lies <chance>', 'the probability that a message from a Byzantine node is a lie; default: 1'],
    ['--drift <chance>', 'the maximum clock drift, such as 0.01 for one percent'],
    ['--may-crash <nodes>', 'the nodes that may crash, such as n1,n2'],
  ],
})

/** The flags that cannot be combined with `--exec`. `--seed` and `--json` work in both modes. */
const PROTOCOL_OPTIONS = (simulateProtocol.options ?? []).filter(([flags]) => !/^--(?:seed|json)/.test(flags))

export const simulate: CliCommand = {
  usage: 'simulate [protocol]',
  says: 'simulate one random run of a protocol in virtual time; the seed determines the run. With --exec, test a cluster of real processes, written in any language',
  summary: 'simulate one run, or test real processes',
  options: [...(simulateProtocol.options ?? []), ...EXEC_OPTIONS],
  foreignOptions: MAELSTROM_OPTIONS,
  async run(io, [protocol], options) {
    const isGiven = ([flags]: readonly [string, string]) => optionValue(options, flags) !== undefined
    const flag = ([flags]: readonly [string, string]) => flags.split(' ')[0]!
    if (options['exec'] === undefined) {
      if (protocol === undefined)
        throw new UsageProblem(
          'simulate needs to know what to run',
          `${programName()} simulate raft-log, or --exec "COMMAND" for a program of your own`,
        )
      const wrong = EXEC_OPTIONS.find(isGiven)
      if (wrong !== undefined) throw new UsageProblem(`${flag(wrong)} works only with --exec`)
      return simulateProtocol.run(io, [protocol], options)
    }
    if (protocol !== undefined)
      throw new UsageProblem(
        `name the protocol ${protocol} or --exec, not both`,
        `--exec "${programName()} serve ${protocol}" runs the protocol as processes`,
      )
    const wrong = PROTOCOL_OPTIONS.find(isGiven)
    if (wrong !== undefined)
      throw new UsageProblem(
        `${flag(wrong)} does not work with --exec`,
        `${programName()} simulate --help lists the flags for --exec`,
      )
    return simulateExec(io, options)
  },
}
