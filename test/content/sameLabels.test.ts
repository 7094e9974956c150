/** Tests that every medium names a message alike, and that what it shows can be typed. */
import { describe, expect, test } from 'vitest'
import { newSession } from '../../cli/course/kernels/newSession.ts'
import { NO_FILTER, timeRows } from '../../cli/lines/trace/timeline.ts'
import { linesView, lineText } from '../../src/core/base/views/view.ts'
import { sceneAt } from '../../src/core/draw/figure/sceneAt.ts'
import { fullLabel, labelOf } from '../../src/core/draw/labels.ts'
import { sendRequest } from '../../src/core/draw/live/liveActions.ts'
import { recordSpaceTime } from '../../src/core/draw/spaceTime/recordSpaceTime.ts'
import { stepsOf } from '../../src/core/draw/steps.ts'
import { viewText } from '../../src/core/draw/text.ts'
import { timelineOf } from '../../src/core/draw/timeline/timeline.ts'
import { protocols } from '../../src/core/protocols/index.ts'
import { takeNextDue } from '../../src/core/scenario/advance.ts'
import { listSelected } from '../../src/core/scenario/commands/selectMessages.ts'
import { drawRows } from '../../src/core/scenario/prompt/eventRows.ts'
import { listEvents } from '../../src/core/scenario/prompt/events.ts'
import { offerMessages } from '../../src/core/scenario/prompt/messageList.ts'
import { storyOf } from '../../src/library/kit/trace.ts'
import { Typist } from '../core/scenario/prompt/typist.ts'

const STEPS = 60
/** The codes that labels once had: `T1`, `A@0`, `#1`, `:c!`, `x?` and `†`. */
const CODES = /(?<!=)\b[TEB]\d\b(?!=)|@|#|!|\?|†| :\w/
const WIDE = { width: 400 }

/** Runs a protocol, and yields the session before the first delivery of each kind of message. */
function* deliveries(name: string) {
  const session = newSession()
  session.execute(`cluster ${name}`)
  const seen = new Set()
  for (let i = 0; i < STEPS; i++) {
    const request = i % 20 === 0 ? sendRequest(session.current.model, session.world) : ''
    if (typeof request !== 'string') session.take(request)
    const before = session.copy()
    if (!takeNextDue(session)) continue
    const { choice, envelope } = session.current.moments.at(-1)
    if (choice.kind !== 'deliver' || seen.has(envelope.body.type)) continue
    seen.add(envelope.body.type)
    yield { before, run: session.current, message: envelope }
  }
}

test.each(protocols.map(({ name }) => name))('%s', (name) => {
  for (const { before, run, message } of deliveries(name)) {
    const { model, moments } = run
    const [label, whole] = [labelOf(model, message.body), fullLabel(model, message.body)]
    const last = moments.slice(-1)
    const timeline = timelineOf(model, last, { labels: 'step' })
    expect(whole.startsWith(label), whole).toBe(true)
    expect(whole).not.toMatch(CODES)
    expect(whole).not.toMatch(/^\d|undefined|\[object/)

    expect(viewText(timeline, WIDE), 'timeline').toContain(label)
    expect(viewText(timeline, { ...WIDE, sentences: true }), 'screen reader').toContain(label)
    const rows = timeRows(timeline, stepsOf(model, last), NO_FILTER, WIDE.width, false)
    expect(rows.map(({ line }) => lineText(line)).join(), 'debugger').toContain(label)
    const { arrows } = recordSpaceTime(run, { from: moments.length - 1, to: moments.length })
    expect(
      arrows.map((arrow) => arrow.label.text),
      'figure',
    ).toContain(label)
    expect(
      sceneAt(run, moments.length - 1).messages.map((one) => one.label),
      'board',
    ).toContain(label)
    const { picture } = storyOf(
      model,
      moments.map(({ choice }) => choice),
      name,
    )
    expect(
      picture.rows.map(({ what }) => what.text),
      'failure',
    ).toContain(label)

    // The prompt has room for another number of parts.
    const [start] = label.split(', ')
    expect(
      offerMessages(before, 'drop')
        .map(({ says }) => says.text)
        .join(),
      'menu',
    ).toContain(start)
    if (model.cluster.names.includes(message.to))
      expect(viewText(linesView(...drawRows(listEvents(model, last))), WIDE), 'prompt').toContain(start)

    for (const typed of [label, whole]) {
      const words = `${typed} to ${message.to}`.split(' ').map((text) => ({ text, column: 1 }))
      expect(
        listSelected(before, 'deliver', words).map(({ id }) => id),
        typed,
      ).toContain(message.id)
    }
  }
})

describe('at the prompt', () => {
  const type = (...lines: string[]) => {
    const typist = new Typist(null)
    const answers = lines.map((line) => typist.type(line))
    return { answer: answers.at(-1), saved: typist.saved.at(-1) }
  }

  test.each([
    [
      ['cluster three-phase-commit', 'request ann c begin', 'step 9'],
      'deliver doCommit p2',
      'deliver decision to p2 from c',
    ],
    [['cluster paxos', 'fire p1'], 'drop prepare ballot 0 to a2', 'drop prepare to a2 from p1'],
    [
      ['cluster signed-messages', 'deliver order l2'],
      'deliver attack signed by c and l2',
      'deliver order to l1 from l2',
    ],
  ])('after %j, "%s" is saved by its type', (setup, line, saved) => {
    expect(type(...setup, line).saved).toBe(saved)
  })

  test('a forged order differs from an honest one', () => {
    const lie = 'byzantine l1 tells l2 saying="retreat forged as c"'
    const { answer } = type('cluster signed-messages', 'byzantine l1', 'deliver order l1', lie, 'messages')
    expect(answer).toContain('retreat forged as c, signed by l1')
    expect(answer).toContain('attack signed by c')
  })
})
