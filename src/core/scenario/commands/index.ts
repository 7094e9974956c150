/** The registry of scenario commands, in the order that `help` lists them. A setting must come before a verb. */
import type { Fault } from '../../world/choiceKinds.ts'
import { byzantine } from '../faults/byzantine.ts'
import { clock } from '../faults/clock.ts'
import { heal, partition, slow } from '../faults/linkFaults.ts'
import { corrupt, delay, drop, dup } from '../faults/messageFaults.ts'
import { crash, pause, restart, resume, wipe } from '../faults/nodeFaults.ts'
import { nodeFirst } from '../faults/nodeFirst.ts'
import { find } from '../find/find.ts'
import { breakRule, fix } from '../lines/faultyRules.ts'
import { assignment, settings } from '../lines/settings.ts'
import { undo } from '../lines/undo.ts'
import type { Command } from '../session.ts'
import { send, verb } from '../verbs/verbCommands.ts'
import { branch, load, replay, save } from './branches.ts'
import { hint, solution } from './challengeHelp.ts'
import { check, explore } from './checkAndExplore.ts'
import { client } from './client.ts'
import { cluster } from './cluster.ts'
import { compare } from './compare.ts'
import { concurrency } from './concurrency.ts'
import { deliver } from './deliver.ts'
import { edit } from './edit.ts'
import { expect } from './expect.ts'
import { fire } from './fire.ts'
import { fuzz } from './fuzz.ts'
import { help } from './help.ts'
import { history } from './history.ts'
import { judge } from './judgeHistory.ts'
import { protocols } from './protocols.ts'
import { request } from './request.ts'
import { look, show } from './show.ts'
import { simulate } from './simulate.ts'
import { situation } from './situation.ts'
import { back, goto, reset, run, step } from './time.ts'
import { token } from './token.ts'
import { watch } from './watch.ts'
import { why } from './why.ts'

/** The commands that inject and repair each fault. */
const FAULT_COMMANDS: { readonly [fault in Fault]: readonly Command[] } = {
  drop: [drop],
  duplicate: [dup],
  delay: [delay],
  corrupt: [corrupt],
  crash: [crash, restart, wipe],
  pause: [pause, resume],
  cut: [partition],
  slow: [slow, heal],
  clock: [clock],
  traitor: [byzantine],
  // The `byzantine` command also tells the lies.
  lie: [],
}

export const commands: readonly Command[] = [
  cluster,
  protocols,
  settings,
  assignment,
  verb,
  send,
  request,
  client,
  situation,
  history,
  deliver,
  ...Object.values(FAULT_COMMANDS).flat(),
  nodeFirst,
  run,
  step,
  watch,
  fire,
  undo,
  back,
  goto,
  reset,
  branch,
  save,
  load,
  compare,
  replay,
  show,
  look,
  why,
  check,
  expect,
  judge,
  breakRule,
  fix,
  find,
  explore,
  fuzz,
  simulate,
  concurrency,
  token,
  edit,
  hint,
  solution,
  help,
]
