/** The hidden checks of vector-clock, from the lowest level to the highest. */
import {
  conforming,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { chat, nameOf, PEOPLE, protocol, SAFETY, shownAt, talk, write } from './cluster.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { rules, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const ALL = [...SAFETY, 'NothingHeldBack']

/** The question q of ann, and bob's answer a; carl has received nothing yet. */
function asked(question = 'q', answer = 'a'): ScriptedRun {
  const run = write(talk(), 'ann', question).deliver({ to: 'bob', type: 'post' })
  return write(run, 'bob', answer)
}

function expectShown(run: ScriptedRun, node: string, ...texts: readonly string[]) {
  for (const text of texts) expect(run).toAnnounce({ node, type: 'deliver', text })
}

function expectRelation(run: ScriptedRun, node: string, a: string, b: string, relation: string) {
  const twin: ScriptedRun = run.branch()
  twin.request(node, { type: 'compare', a, b }, 'judge').deliver({ to: node, type: 'compare' })
  const answer = twin.sent.find(({ to, body }) => to === 'judge' && body.type === 'compare_ok')
  const question = `${node} was asked to compare a=${nameOf(a)} and b=${nameOf(b)}`
  if (answer === undefined) twin.fail(`${question}, and did not reply`, rules.reply)
  const said = answer.body['relation']
  const rule = relation === 'unknown' ? rules.unknown : rules.relation
  if (said !== relation) twin.fail(`${question}, and replied ${said} instead of ${relation}`, rule)
}

describe('one message', () => {
  test('delivers its own text and broadcasts it', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Messages that arrive out of order',
      expected: 'ann is asked to write q. She shows it, and sends a post with q to bob, carl and dora',
      why: 'the writer sees the text immediately, but the others see it only if you send it to them',
      hints: [
        'Which nodes have to receive a text, and which have to show it? An empty text counts too.',
        'Call ctx.output({ type: "deliver", text }) for this node, and ctx.broadcast({ type: "post", text, stamp }) for the others.',
      ],
    },
  }, () => {
    for (const text of ['q', '']) {
      const run = write(talk({ names: [...PEOPLE, 'dora'] }), 'ann', text)
      expectShown(run, 'ann', text)
      for (const to of ['bob', 'carl', 'dora']) expect(run).toSend({ from: 'ann', to, type: 'post', text })
    }
  })

  test("stamps a text with the writer's vector clock", {
    meta: {
      rung: 1,
      points: 1,
      section: 'Vector clocks',
      expected:
        "ann's first text has the stamp ann 1, bob 0, carl 0, and her second has ann 2, bob 0, carl 0",
      why: 'the stamp tells the others what they must show first, and it includes the new text',
      hints: [
        'What has ann shown when she writes each text?',
        "Copy the counts of the texts that this node has shown, and increment the writer's own entry.",
      ],
    },
  }, () => {
    const run = write(write(talk(), 'ann', 'q1'), 'ann', 'q2')
    for (const [text, n] of [
      ['q1', 1],
      ['q2', 2],
    ] as const)
      expect(run).toSend({ from: 'ann', to: 'bob', type: 'post', text, stamp: { ann: n, bob: 0, carl: 0 } })
  })

  test('delivers a text with no missing dependency at once', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Causal broadcast',
      expected:
        'ann\'s first post arrives at bob, who shows it, even if the text is empty or is "constructor"',
      why: 'a text that depends on no other text has nothing to wait for',
      hints: [
        'The stamp is 1 0 0. What in your code keeps this text from being shown? Check how you compare the entry of its writer, and how you treat the texts "" and "constructor".',
        "The writer's own entry counts this text. All other entries are 0, so nothing is missing.",
        'If only one of the texts fails: an empty string is falsy, and every plain object inherits a "constructor" property.',
      ],
    },
  }, () => {
    for (const text of ['q', '', 'constructor'])
      expectShown(write(talk(), 'ann', text).deliver({ to: 'bob', type: 'post' }), 'bob', text)
  })
})

/** The stamps (11, 1, 0) and (1, 11, 0) have the same digits. */
function distinguishesSimilarStamps(): void {
  const run = write(write(talk(), 'ann', 'a1').deliverAll(), 'bob', 'b1').deliverAll()
  for (let n = 2; n <= 11; n++) write(write(run, 'ann', `a${n}`), 'bob', `b${n}`)
  const shown = shownAt(run.deliverAll(), 'carl')
  for (const text of ['a11', 'b11'])
    if (!shown.includes(text))
      run.fail(`carl has received every post, but has not shown ${text}`, {
        ...rules.prompt,
        hint: "Identify a text by its writer and that writer's count. The stamps (11, 1) and (1, 11) have the same digits, but are not duplicates.",
      })
}

describe('one scenario', () => {
  test('includes delivered texts in the next stamp', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Vector clocks',
      expected: "bob shows ann's text q and then writes a, whose stamp is ann 1, bob 1, carl 0",
      why: 'the stamp is the only evidence that a depends on q',
      hints: [
        "How do bob's counts change when he shows ann's text?",
        "When a node shows a text, it increments the entry of that text's writer, and no other.",
      ],
    },
  }, () => {
    expect(asked()).toSend({
      from: 'bob',
      to: 'carl',
      type: 'post',
      text: 'a',
      stamp: { ann: 1, bob: 1, carl: 0 },
    })
  })

  test('buffers a text until its dependencies are delivered', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Causal broadcast',
      expected:
        "bob's answer reaches carl before ann's question, so carl shows nothing. When q arrives, he shows q and then a, even if one of them is empty",
      why: 'causal broadcast exists so that nobody sees an answer without its question',
      hints: [
        'The answer has the stamp ann 1, bob 1. Which entry tells carl to wait, and when does he look at the answer again?',
        "Buffer the texts that you can't show yet, and check the buffer again after each text that you show.",
        'An empty string is falsy, so compare with undefined instead.',
        'See the two conditions of the delivery rule of CBCAST (Birman, Schiper and Stephenson 1991).',
      ],
    },
  }, () => {
    for (const [question, answer] of [
      ['q', 'a'],
      ['', 'a'],
      ['q', ''],
    ] as const) {
      const run = asked(question, answer).deliver({ to: 'carl', from: 'bob', type: 'post' })
      expect(run).not.toAnnounce({ node: 'carl', type: 'deliver', text: answer })
      run.deliver({ to: 'carl', from: 'ann', type: 'post' })
      expectShown(run, 'carl', question, answer)
    }
  })

  test('delivers every buffered text that becomes deliverable', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Causal broadcast',
      expected:
        "ann's twelve texts reach bob in reverse order. When the first one arrives, he shows all twelve in order",
      why: 'a text can wait for another one, which in turn waits for a third',
      hints: [
        'Does your buffer hold every waiting text, and do you check it again after showing one of them?',
        "Repeat until no waiting text is deliverable. A single pass isn't enough.",
      ],
    },
  }, () => {
    const texts = Array.from({ length: 12 }, (_, i) => `q${i + 1}`)
    const run = texts.reduce((r, text) => write(r, 'ann', text), talk())
    for (const text of [...texts].reverse()) run.deliver({ to: 'bob', type: 'post', text })
    expectShown(run, 'bob', ...texts)
  })

  test('leaves buffered texts out of the stamp', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Causal broadcast',
      expected:
        "carl has received bob's answer but hasn't shown it yet. He writes c, whose stamp is ann 0, bob 0, carl 1",
      why: 'if the stamp counts buffered texts, the others wait for texts that the writer never saw',
      hints: [
        'Does carl know the answer when it reaches his machine, or when it reaches his screen?',
        'Update the counts when you show a text, not when it arrives.',
      ],
    },
  }, () => {
    const run = write(asked().deliver({ to: 'carl', from: 'bob', type: 'post' }), 'carl', 'c')
    expect(run).toSend({
      from: 'carl',
      to: 'ann',
      type: 'post',
      text: 'c',
      stamp: { ann: 0, bob: 0, carl: 1 },
    })
  })

  test('delivers concurrent texts without waiting', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Causal broadcast',
      reference: {
        messages: 6,
        syncs: 0,
        how: 'two texts: each comes from its user, and goes once to each of the two others, who send no reply',
      },
      expected: 'ann and bob write concurrently, and everybody shows each text as soon as it arrives',
      why: 'neither writer had seen the other text, so there is nothing to wait for',
      hints: [
        'The stamps are ann 1, bob 0 and ann 0, bob 1. Does either text depend on the other?',
        "Compare each entry with what you have shown. It's fine to have shown more than the writer had.",
      ],
    },
  }, () => {
    const both = () => write(write(talk(), 'ann', 'q'), 'bob', 'b')
    for (const first of ['ann', 'bob'])
      expectShown(
        both().deliver({ to: 'carl', from: first, type: 'post' }),
        'carl',
        first === 'ann' ? 'q' : 'b',
      )
    const run = both().deliverAll()
    expectShown(run, 'ann', 'b')
    expectShown(run, 'bob', 'q')
  })

  test('delivers a duplicate only once', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Causal broadcast',
      expected:
        'every post arrives twice, possibly while the original is still waiting, and each text is shown once',
      why: 'the network retransmits messages to make sure that they arrive, which creates duplicates',
      hints: [
        'How can a node tell that it has already shown a text?',
        "A post is a duplicate if its writer's own entry is at most the number of that writer's texts that you have shown. A duplicate can also arrive while the original is in the buffer.",
      ],
    },
  }, () => {
    const run = asked().duplicateAll()
    for (const from of ['bob', 'bob', 'ann', 'ann']) run.deliver({ to: 'carl', from, type: 'post' })
    run.deliverAll()
    for (const node of PEOPLE)
      for (const text of ['q', 'a'])
        if (shownAt(run, node).filter((shown) => shown === text).length !== 1)
          run.fail(`${node} showed ${shownAt(run, node).join(', ') || 'nothing'}`)
    expecting(
      'two stamps with the same digits, such as (11, 1, 0) and (1, 11, 0), belong to different texts, and both are shown',
      distinguishesSimilarStamps,
    )
  })

  test('compares texts by happens-before', {
    meta: {
      rung: 2,
      points: 2,
      section: 'The happens-before relation',
      expected:
        'q is before its answer a, and a is after q. The writer of b had seen neither, so b is concurrent with both. The relations still hold 25 texts later',
      why: 'concurrent texts may conflict, whereas a text that happened after another one supersedes it',
      hints: [
        'Which stamp do you store for each text, and which of its entries do you compare?',
        'Compare all entries: a is before b if no entry of a is larger than that of b. If each stamp is larger somewhere, they are concurrent.',
        "Vector timestamps form a partial order (Mattern 1989), so comparing their sums isn't enough.",
      ],
    },
  }, () => {
    // Carl's second text counts more than the question and its answer together, and knows neither.
    const run = write(write(write(asked(), 'carl', 'b'), 'carl', 'c'), 'carl', 'd').deliverAll()
    for (const node of PEOPLE) {
      expectRelation(run, node, 'q', 'a', 'before')
      expectRelation(run, node, 'a', 'q', 'after')
      for (const text of ['b', 'd'])
        for (const other of ['q', 'a']) {
          expectRelation(run, node, text, other, 'concurrent')
          expectRelation(run, node, other, text, 'concurrent')
        }
      expectRelation(run, node, 'b', 'd', 'before')
      expectRelation(run, node, 'd', 'b', 'after')
    }
    // Each writer has shown only the first text of the other, so no entry that differs is zero.
    const crossed = write(write(talk(), 'ann', 'a1'), 'bob', 'b1').deliverAll()
    write(write(crossed, 'ann', 'a2'), 'bob', 'b2').deliverAll()
    expectRelation(crossed, 'carl', 'a2', 'b2', 'concurrent')
    expectRelation(crossed, 'carl', 'b2', 'a2', 'concurrent')
    expectRelation(asked('', 'a'), 'bob', '', 'a', 'before')
    const long = talk({ names: ['ann', 'bob'] })
    for (let n = 1; n <= 27; n++) {
      write(long, 'ann', `q${n}`)
      if (n === 10) expectRelation(long, 'ann', 'q9', 'q10', 'before')
      if (n % 5 === 2) expectRelation(long, 'ann', 'q1', 'q2', 'before')
    }
  })

  test('replies unknown for an undelivered text', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Vector clocks',
      expected:
        'carl has received the answer but not its question, so comparing them gives unknown. So does a text that nobody wrote, such as "constructor"',
      why: "a node can't compare a text that it hasn't shown yet",
      hints: [
        'What does carl know about a text that is still waiting, or that never arrived?',
        'Store the stamp of each text when you show it. If either stamp is missing, reply unknown.',
        'Every plain object inherits a "constructor" property, whereas a Map has only the keys that you set.',
      ],
    },
  }, () => {
    const run = asked().deliver({ to: 'carl', from: 'bob', type: 'post' })
    // Always replying unknown must not pass.
    expectRelation(run, 'bob', 'q', 'a', 'before')
    expectRelation(run, 'carl', 'q', 'a', 'unknown')
    expectRelation(run, 'carl', 'a', 'q', 'unknown')
    const both = write(asked(), 'carl', 'c').deliver({ to: 'carl', from: 'bob', type: 'post' })
    expectRelation(both, 'carl', 'c', 'a', 'unknown')
    expectRelation(both, 'carl', 'c', 'constructor', 'unknown')
    expectRelation(both, 'carl', 'constructor', 'c', 'unknown')
  })

  test('preserves causal order among twenty nodes', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Causal broadcast',
      expected:
        'in a chat of p1 to p20, an answer waits for its question no matter who asked. When p1 writes eleven texts and p11 writes one, p2 shows them all',
      why: 'the stamp has a count for every person, and any of them can be the one that matters',
      hints: [
        'Does your code check every person, and can it confuse two of them?',
        'If you build a key from a name and a number, use a separator: otherwise "p1" and 11 give the same key as "p11" and 1.',
      ],
    },
  }, () => {
    for (const size of [5, 20])
      for (let i = 0; i < size; i++) {
        const names = Array.from({ length: size }, (_, n) => `p${n + 1}`)
        const [asks, answers, reads] = [names[i]!, names[(i + 1) % size]!, names[(i + 2) % size]!]
        const run = write(talk({ names }), asks, 'q').deliver({ to: answers, type: 'post' })
        write(run, answers, 'a').deliver({ from: answers, to: reads, type: 'post' })
        run.deliver({ from: asks, to: reads, type: 'post' })
        expectShown(run, reads, 'q', 'a')
      }
    const run = talk({ names: ['p1', 'p2', 'p11'] })
    for (let n = 1; n <= 11; n++) write(run, 'p1', `t${n}`).deliver({ to: 'p2', type: 'post' })
    write(run, 'p11', 'q').deliver({ from: 'p11', to: 'p2', type: 'post' })
    if (!shownAt(run, 'p2').includes('q'))
      run.fail(
        "p2 has shown eleven texts of p1, and does not show p11's first text",
        'p1 and p11 are two people, although one name is a prefix of the other',
      )
  })
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Causal broadcast',
      expected:
        'a node follows every rule, whatever the others write and in whatever order their posts arrive',
      why: 'causal order holds only if every node follows these rules',
      hints: [
        'Read the trace from the end. Which texts had the node shown, and what does the last stamp require?',
      ],
    },
  }, () => {
    inTwoSeries(() => {
      expect(conforming(specification('short chats'))).toHold()
      expect(conforming(specification('long chat'))).toHold()
    })
    expectRulesAfterSilence(specification('short chats'))
    expectRulesAtLargeSizes()
  })

  test('preserves causal order in random runs', {
    meta: {
      rung: 3,
      points: 1,
      section: 'Causal broadcast',
      expected:
        'in 60 random runs with two to five people, delays and duplicates, everybody shows every text exactly once and in causal order',
      why: 'more people and more texts mean longer causal chains and fuller buffers',
      hints: [
        'Look at the last text in the trace. What had its writer shown, and who wrote that? Every entry of its stamp has to be checked separately.',
        'Does any part of your code work only for three people, or for one waiting text?',
      ],
      hintFor: {
        DeliveredOnce: 'A duplicate can arrive after its text was shown, or while it is still in the buffer.',
        NothingHeldBack: 'Check the whole buffer again after every text that you show.',
      },
    },
  }, () => {
    const names = ['ann', 'bob', 'carl', 'dora', 'emil']
    const lively = (n: number) =>
      chat({ names: names.slice(0, 2 + (n % 4)), properties: ALL, delayMs: [1, 80] })
    const run = (n: number) => ({
      untilMs: 3000,
      maxSteps: 5000,
      faults: { untilMs: 400, sparesClients: true, duplicate: 0.2, loss: 0, crashes: 0, partitions: 0 },
      requests: Array.from({ length: 8 }, (_, i) => {
        const to = names[(i * 3 + n) % (2 + (n % 4))]!
        return { atMs: i * 35, client: `c${i + 1}`, to, body: { type: 'write', text: `t${i + 1}` } }
      }),
    })
    /** Carl has seen a text of ann and two of bob, and writes. His text may reach the others before theirs. */
    const shorter = () => {
      const four = talk({ names: names.slice(0, 4), properties: ALL })
      for (const [writer, text] of [
        ['ann', 'a'],
        ['bob', 'b1'],
        ['bob', 'b2'],
      ] as const)
        write(four, writer, text).deliver({ from: writer, to: 'carl', type: 'post' })
      return explored(write(four, 'carl', 'c'), { budgets: { duplicates: 1 } })
    }
    const sometimes = { type: 'deliver' }
    const faults = ['duplication', 'delay']
    expect(simulated(lively, { runs: 60, run, faults, sometimes, shorter })).toHold()
  })
})

describe('every schedule', () => {
  test('delivers and compares correctly in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Causal broadcast',
      expected:
        'with a question, an answer, a concurrent text and one duplicate, every schedule leads everybody to show all texts in causal order and to report the same relations',
      why: 'even a rare schedule happens eventually',
      hints: [
        'Step through the trace. Which text is shown too early, held back too long, or compared incorrectly?',
        "Check that the text is its writer's next one and that nobody else's text is missing. Do so for every waiting text after each text that you show.",
      ],
    },
  }, () => {
    const begin = (run: ScriptedRun) => write(run.deliver({ to: 'bob', type: 'post' }), 'bob', 'a')
    const run = write(begin(write(talk({ properties: ALL }), 'ann', 'q')), 'carl', 'c')
    expect(explored(run, { budgets: { duplicates: 1 }, maxWorlds: 200_000 })).toHold()
    const open = talk({ properties: ALL })
    for (const [node, text] of [
      ['ann', 'q'],
      ['bob', 'a'],
      ['ann', 'r'],
    ] as const)
      open.request(node, { type: 'write', text }, `user of ${node} for ${text}`)
    expect(explored(open, { maxWorlds: 200_000 })).toHold()
    for (const end of write(asked(), 'carl', 'c').everyOrder())
      for (const node of PEOPLE) {
        expectRelation(end, node, 'q', 'a', 'before')
        expectRelation(end, node, 'a', 'q', 'after')
        expectRelation(end, node, 'c', 'a', 'concurrent')
        expectRelation(end, node, 'q', 'c', 'concurrent')
      }
  })
})
