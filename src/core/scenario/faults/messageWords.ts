/** Checks the word with which an armed fault names a future message, because a typo would make it wait forever. */
import { attempt } from '../../base/errors.ts'
import type { StepRecord } from '../../world/draft.ts'
import { listBodyWords } from '../../world/faults/armedFaults.ts'
import { requestBody } from '../../world/protocol.ts'
import { takeNextDue } from '../advance.ts'
import { awaitElection } from '../nodeNames.ts'
import type { Word } from '../problem.ts'
import type { Session } from '../session.ts'
import { chooseReceiver, listVerbs } from '../verbs/verbs.ts'
import { oneOf } from '../words.ts'

const SAMPLE_STEPS = 100

/** Returns the word as the protocol spells it. Throws `ScenarioProblem` if no message or output is known by it. */
export function requireMessageWord(session: Session, word: Word): string {
  const spell = (known: readonly string[]): string | undefined =>
    known.find((one) => one === word.text) ??
    known.find((one) => one.toLowerCase() === word.text.toLowerCase())
  const handled = listHandledTypes(session)
  const type = spell(handled)
  if (type !== undefined) return type
  const steps = [...session.current.moments, ...sampleSteps(session)]
  const sent = steps.flatMap((step) => step.sent.flatMap(({ body }) => listBodyWords(body)))
  const reported = steps.flatMap(({ outputs }) => outputs.map(({ body }) => body.type))
  return spell([...sent, ...reported]) ?? oneOf(word, [...new Set([...handled, ...reported])], 'message')
}

export function listHandledTypes({ current }: Session): string[] {
  return [...new Set(Object.values(current.model.nodes).flatMap(({ on }) => Object.keys(on)))]
}

/** Protocols declare neither their replies nor their outputs, so this tries each request on a new cluster. */
function sampleSteps(session: Session): readonly StepRecord[] {
  const sample = session.copy()
  const runOn = (): void => {
    for (let i = 0; i < SAMPLE_STEPS && takeNextDue(sample); i++);
  }
  sample.goto(0)
  sample.batch(() => {
    awaitElection(sample)
    for (const verb of listVerbs(sample)) {
      const [to, body] = [
        chooseReceiver(sample.current, verb),
        requestBody(sample.current.model.protocol, verb.name, {}),
      ]
      if (to !== undefined) attempt(() => sample.take({ kind: 'request', client: 'client', to, body }), null)
      runOn()
    }
    runOn()
  })
  return sample.current.moments
}
