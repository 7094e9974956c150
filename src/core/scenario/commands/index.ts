/** The registry of scenario commands, in the order that `help` lists them. */
import type { Fault } from '../../world/choiceKinds.ts'
import type { Command } from '../session.ts'
import { branch, load, replay, save } from './branches.ts'
import { byzantine } from './byzantine.ts'
import { hint, reset, solution } from './challengeHelp.ts'
import { check, explore } from './checkAndExplore.ts'
import { client } from './client.ts'
import { clock, delay, pause, resume } from './clocks.ts'
import { cluster } from './cluster.ts'
import { compare } from './compare.ts'
import { concurrency } from './concurrency.ts'
import { deliver } from './deliver.ts'
import { edit } from './edit.ts'
import { expect } from './expect.ts'
import { corrupt, crash, drop, dup, heal, partition, restart } from './faults.ts'
import { fuzz } from './fuzz.ts'
import { help } from './help.ts'
import { history } from './history.ts'
import { judge } from './judgeHistory.ts'
import { protocols } from './protocols.ts'
import { request } from './request.ts'
import { show } from './show.ts'
import { simulate } from './simulate.ts'
import { situation } from './situation.ts'
import { back, fire, goto, run, step } from './time.ts'
import { token } from './token.ts'
import { watch } from './watch.ts'

/** The commands that inject and repair each fault. */
const FAULT_COMMANDS: { readonly [fault in Fault]: readonly Command[] } = {
  drop: [drop],
  duplicate: [dup],
  delay: [delay],
  corrupt: [corrupt],
  crash: [crash, restart],
  pause: [pause, resume],
  cut: [partition, heal],
  clock: [clock],
  traitor: [byzantine],
  // The `byzantine` command also tells the lies.
  lie: [],
}

export const commands: readonly Command[] = [
  cluster,
  protocols,
  request,
  client,
  situation,
  history,
  deliver,
  ...Object.values(FAULT_COMMANDS).flat(),
  run,
  step,
  watch,
  fire,
  back,
  goto,
  branch,
  save,
  load,
  compare,
  replay,
  show,
  check,
  expect,
  judge,
  explore,
  fuzz,
  simulate,
  concurrency,
  token,
  edit,
  hint,
  solution,
  reset,
  help,
]
