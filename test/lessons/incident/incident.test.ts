/** Tests the format of incidents, their fairness, and the investigation that both front ends display. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import {
  NO_PROGRESS,
  progressText,
  readStoredProgress,
  withIncident,
} from '../../../src/learner/workspace/progress.ts'
import { loadIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { parseIncident } from '../../../src/lessons/format/incident/parseIncident.ts'
import { auditIncident, copyRate, MAX_COPY_RATE } from '../../../src/lessons/incident/auditIncident.ts'
import { generateMystery } from '../../../src/lessons/incident/generateMystery.ts'
import { IncidentEngine } from '../../../src/lessons/incident/incidentEngine.ts'
import type { WorkChange } from '../../../src/lessons/incident/incidentWork.ts'
import { Investigation } from '../../../src/lessons/incident/investigation.ts'
import { isAlibi, isCure, LETTERS, type Mystery } from '../../../src/lessons/incident/mystery.ts'
import { reproductionJudge, reproductionPuzzle } from '../../../src/lessons/incident/reproduction.ts'
import { openPuzzle } from '../../../src/lessons/run/puzzle/openPuzzle.ts'
import { incidentsHtml } from '../../../src/teaching/export/incidentPage.ts'

const { incidents, problems } = loadIncidents()
const SOURCE = readFileSync(join(packageRoot(), 'lessons/incidents/charged-twice.md'), 'utf8')
const edited = (from: string | RegExp, to: string) =>
  parseIncident('incidents/x.md', SOURCE.replace(from, to))
const named = (id: string) => incidents.find((one) => one.id === id)!

function nightWith(id: string, cause: string): Mystery {
  for (let seed = 1; ; seed++) {
    const mystery = generateMystery(named(id), seed, SESSION_INPUT)
    if (mystery.truth.suspects[mystery.truth.cause]!.id === cause) return mystery
  }
}

function clears({ truth }: Mystery, suspect: string, place: string): boolean {
  return isAlibi(
    truth,
    truth.suspects.findIndex(({ id }) => id === suspect),
    place,
  )
}

test('the course has eight valid incidents, each with a report and three or more causes', () => {
  expect(problems).toEqual([])
  expect(incidents.filter(({ source, causes }) => source !== null && causes.length >= 3)).toHaveLength(8)
})

test.each(incidents)(
  '$id is fair on a few nights, and can be reproduced and fixed',
  { tags: 'full' },
  (incident) => {
    expect(auditIncident(incident, SESSION_INPUT, 3)).toEqual([])
  },
)

describe('alibis', () => {
  test('"never checks" is cleared by exactly the deliveries that charged nothing', { tags: 'full' }, () => {
    const mystery = nightWith('charged-twice', 'inbox-after')
    const { lines } = mystery.evidence.logs.find(({ node }) => node === 'billing')!
    const skipped = lines.flatMap((line, i) =>
      line.text.startsWith('finished') && lines[i - 1]!.text.startsWith('received')
        ? [lines[i - 1]!, line]
        : [],
    )
    expect(skipped.length).toBeGreaterThan(2)
    expect(
      mystery.evidence.logs
        .flatMap((log) => log.lines)
        .filter(({ place }) => clears(mystery, 'no-inbox', place)),
    ).toEqual(skipped)
  })

  test("the arrival of a message that a suspect can't send clears it", { tags: 'full' }, () => {
    const mystery = nightWith('half-a-transfer', 'forgets')
    const { lines } = mystery.evidence.logs.find(({ node }) => node === 'tm')!
    const inquiries = lines.filter(({ text }) => text.includes('asks about'))
    expect(inquiries.map(({ place }) => clears(mystery, 'impatient', place))).toEqual([true, true, true])
    expect(clears(mystery, 'impatient', lines[0]!.place)).toBe(false)
  })

  test("a classmate's alibis rarely work, but one's own do", { tags: 'full' }, () => {
    const nights = Array.from({ length: 30 }, (_, seed) =>
      generateMystery(named('vanished-write'), seed, SESSION_INPUT),
    )
    expect(copyRate(nights)).toBeLessThanOrEqual(MAX_COPY_RATE)
    expect(copyRate([nights[0]!, structuredClone(nights[0]!)])).toBe(1)
  })
})

describe('what a learner can see', () => {
  const open = ({ evidence, truth }: Mystery) =>
    new Investigation(evidence, truth, { seed: 1 }, undefined, () => {})

  test.each([
    ['stale-price', 39, 'delete-first', /^updated the database/, /admin wouldn't have sent “UPDATE” to db/],
    ['stale-price', 1, 'no-check', /^deleted the cache entry/, /admin wouldn't have logged “sent delete #/],
    ['vanished-write', 1, 'async', /stored up to entry 1$/, /logged “confirmed w\d+ to the client” earlier/],
    ['two-leaders', 52, 'vote-in-memory', /^refused n3 a vote for T2/, /logged “.*voted for n3 in T2”/],
    ['deleted-account', 2, 'no-tombstones', /†/, /would have logged “[^†]*”|wouldn't have/],
    ['half-a-transfer', 39, 'forgets', /^east asks about t593/, /sent abort/],
    ['frozen-stock', 2, 'no-fence', /^sent Cancel o501/, /would later have logged “sent Cancel o501”/],
    ['vanished-write', 1, 'semi-sync', /^replica timed out/, /confirmed w\d+ to the client/],
  ])(
    'in %s %i, %s is cleared by every line like %s',
    { tags: 'full' },
    (id, seed, suspect, pattern, instead) => {
      const mystery = generateMystery(named(id), seed, SESSION_INPUT)
      const index = mystery.truth.suspects.findIndex((one) => one.id === suspect)
      const lines = mystery.evidence.logs.flatMap((log) => log.lines).filter(({ text }) => pattern.test(text))
      expect(lines).not.toEqual([])
      for (const { place } of lines)
        expect([clears(mystery, suspect, place), mystery.truth.instead[index]![place]]).toEqual([
          true,
          expect.stringMatching(instead),
        ])
    },
  )

  test.each([
    ['deleted-account', 'A', 'west:487', /west wouldn't have logged “now has u158=on”\.$/],
    ['vanished-write', 'A', 'db1:420', /logged “confirmed w\d+ to the client” here too\.$/],
    ['half-a-transfer', 'A', 'west:474', /west wouldn't have logged “asking tm about t\d+”, which led/],
  ])(
    "in %s, the answer to %s %s quotes what matters, in the log's words",
    { tags: 'full' },
    (id, name, place, answer) => {
      const { truth } = generateMystery(named(id), 1, SESSION_INPUT)
      expect(truth.instead[LETTERS.indexOf(name)]![place]).toMatch(answer)
    },
  )

  test('each delete that the cache logs can be found in the log of admin', () => {
    const { logs } = generateMystery(named('stale-price'), 1, SESSION_INPUT).evidence
    const [admin, cache] = logs.map(
      ({ lines }) => new Set(lines.flatMap(({ text }) => text.match(/#[\d.]+/) ?? [])),
    )
    expect([cache!.size, cache]).toEqual([7, admin])
  })

  test.each([
    ['half-a-transfer', 'presumes-commit', 6, /Go on until east or west shows “commit”/],
    ['frozen-stock', 'record-deleted', 6, /can still change the outcome/],
  ])('%s with %s takes %i steps, and says what is missing', { tags: 'full' }, (id, cause, par, missing) => {
    const incident = named(id)
    const { words } = incident.causes.find((one) => one.id === cause)!
    const puzzle = reproductionPuzzle(incident, words, SESSION_INPUT)
    const play = openPuzzle(new Session(SESSION_INPUT), puzzle, reproductionJudge(incident, puzzle))
    expect(play(puzzle.solution.slice(0, -1))).toMatchObject({
      done: false,
      par,
      says: expect.stringMatching(missing),
    })
  })

  test('a line that is the same with the bug clears nobody', () => {
    const mystery = generateMystery(named('stale-price'), 39, SESSION_INPUT)
    const lines = mystery.evidence.logs.flatMap((log) => log.lines)
    const alibis = lines.filter(({ place }) => mystery.truth.alibis.flat(2).includes(place))
    expect(alibis.filter(({ text }) => /^(price|returned|deleted \()/.test(text))).toEqual([])
  })

  test('a refused offer clears "any lease"', () => {
    const logged = nightWith('stale-price', 'delete-first')
    const { lines } = logged.evidence.logs.find(({ node }) => node === 'cache')!
    const underLease = lines.filter(
      ({ text }, i) => text.startsWith('refused') && lines[i - 2]!.text.startsWith('miss'),
    )
    expect(new Set(underLease.map(({ place }) => clears(logged, 'any-lease', place)))).toEqual(
      new Set([true]),
    )
  })

  test.each([
    ['frozen-stock', 'empty-cancel', /stock .*reserved=1/],
    ['frozen-stock', 'no-fence', /stock o1=confirmed reserved=1/],
    ['half-a-transfer', 'forgets', /st t1=commit.*st t1=abort|st t1=abort.*st t1=commit/],
    ['half-a-transfer', 'decision-in-memory', /st t1=commit.*st t1=abort|st t1=abort.*st t1=commit/],
  ])('%s with %s is reproduced only once the board shows it', { tags: 'full' }, (id, cause, shown) => {
    const incident = named(id)
    const puzzle = reproductionPuzzle(
      incident,
      incident.causes.find((one) => one.id === cause)!.words,
      SESSION_INPUT,
    )
    const play = openPuzzle(new Session(SESSION_INPUT), puzzle, reproductionJudge(incident, puzzle))
    const { done, scene } = play(puzzle.solution)
    const cards = scene.nodes.flatMap(({ name, values }) => [
      name,
      ...values.map((v) => `${v.column}=${v.text}`),
    ])
    expect([done, cards.join(' ')]).toEqual([true, expect.stringMatching(shown)])
    expect(puzzle.solution.map((_, i) => play(puzzle.solution.slice(0, i)).done)).not.toContain(true)
  })

  test.each([
    ['no-retry', /every reservation ends/],
    ['no-fence', /end before a late Try/],
  ])('the comment on a fix suits the cause %s', { tags: 'full' }, (cause, comment) => {
    const mystery = nightWith('frozen-stock', cause)
    const index = mystery.truth.fixes.findIndex(({ id }) => id === 'retry-decision')
    const investigation = open(mystery)
    investigation.recordFix(index, { survivesNight: true, verdict: 'held' })
    expect(investigation.fixes[index]!.status!.text).toMatch(comment)
  })

  test('the website lists an incident whose lesson is absent', () => {
    const html = incidentsHtml({ incidents, lessons: [] } as never).join('')
    expect(html.match(/<li>/g)).toHaveLength(incidents.length)
    expect(html).toContain('<blockquote>A user deleted the account X, and now it exists again.</blockquote>')
  })
})

describe('audit', { tags: 'full' }, () => {
  const messages = (from: string | RegExp, to: string, seeds = 3) =>
    auditIncident(edited(from, to), SESSION_INPUT, seeds)
      .map(({ message }) => message)
      .join('\n')

  test.each([
    [
      'suspects that no line tells apart',
      'id=no-inbox rule.consume=no-inbox',
      'id=twin rule.consume=in-memory',
      /no line cleared/,
    ],
    ['a command that never works', 'drop event', 'drop evnet', /"drop evnet" never worked/],
    ['a cause without a cure', 'id=one-transaction rule.consume=', 'id=slow relayMs=30', /no fix prevents/],
    ['an unknown variant', 'rule.consume=no-inbox', 'rule.consume=nope', /nope/],
    ['a ticket without its victim', 'victim=o', 'victim=zz', /no \{victim\}/],
  ])('reports %s', (_, from, to, message) => {
    expect(messages(from, to)).toMatch(message)
  })

  test('counts the nights that were unfair for each reason', () => {
    const message = messages('id=no-inbox rule.consume=no-inbox', 'id=twin rule.consume=in-memory')
    const counts = [...message.matchAll(/[:;] in (\d+), /g)].map(([, count]) => Number(count))
    expect(counts.reduce((sum, count) => sum + count, 0)).toBe(60)
    expect(counts).toEqual(counts.toSorted((a, b) => b - a))
  })

  test('reports a count that predicts the cause', () => {
    expect(messages(/ times=\S+/g, '', 20)).toMatch(
      /counting the lines of billing predicts the cause in 100%/,
    )
  })
})

test.each([
  ['lesson: outbox', 'leson: outbox', /x\.md:3: "leson"/],
  ['```cause id=no-inbox', '```caus id=no-inbox', /did you mean cause/],
  ['```cause id=no-inbox', '```cause id=in-memory', /another cause is called/],
  ['times=0..2', 'times=many', /times=many/],
  ['got ack       ::', 'get ack ::', /a log line is written/],
  ['victim=o', 'victim=(o', /not a regular expression/],
  ['victim=o', 'shows=billing victim=o', /write shows=/],
  ['A longer timeout', 'if nope: A longer timeout', /no cause is called "nope"/],
  [/^explore .*/m, '', /ends with an explore/],
])('%s written as %s is rejected', (from, to, message) => {
  expect(() => edited(from, to)).toThrow(message)
})

test.each(['"', "'"])('victim= may be quoted with %s, and then contain spaces', (quote) => {
  const incident = edited('victim=o\\d+', `victim=${quote}(o\\d+) was${quote} shows=billing:x`)
  expect(incident).toMatchObject({ victim: '(o\\d+) was', shows: [{ value: 'x' }] })
})

describe('an investigation', () => {
  const engine = new IncidentEngine(named('charged-twice'), 1, SESSION_INPUT)
  const { evidence, truth } = engine.mystery
  let progress = NO_PROGRESS
  const save = (change: WorkChange): void => {
    progress = readStoredProgress(progressText(withIncident(progress, 'x', change))).progress
  }
  const open = (shown = evidence) =>
    new Investigation(shown, truth, { seed: 1 }, progress.incidents?.['x'], save)

  test('goes from alibis to the debrief, and survives being reopened at every step', { tags: 'full' }, () => {
    expect(open().cite('z', 'billing:1').text).toBe('There is no suspect Z.')
    while (open().accusable === null) {
      const [, name, place] = /suspect (\w) have written (\S+),/.exec(
        [1, 2, 3].map(() => open().hint().text)[2]!,
      )!
      open().cite(name!, place!)
    }
    open().accuse()
    expect(open().cite('a', evidence.logs[0]!.lines[0]!.place).text).toMatch(/whole log of orders/)
    expect(open().cite('b', 'billing:625').text).toMatch(/above, the message from broker makes/)
    for (const { place } of evidence.logs.flatMap(({ lines }) => lines))
      expect(open().cite(LETTERS[truth.cause]!, place).tone).toBe('bad')
    open().recordPosition(engine.position(['deliver event']))
    expect(open().phase).toBe('reproduce')
    open().recordPosition(engine.position(engine.reproduction().solution))
    const [tempting, right] = ['ack-first', 'one-transaction'].map((id) =>
      truth.fixes.findIndex((fix) => fix.id === id),
    )
    open().recordFix(tempting!, engine.fix(tempting!))
    expect([open().phase, open().fixes[tempting!]!.status?.text]).toEqual([
      'fix',
      expect.stringMatching(/survives the night, but/),
    ])
    expect(isCure(engine.fix(right!))).toBe(true)
    open().recordFix(right!, engine.fix(right!))
    expect(open().phase).toBe('debrief')
    expect(engine.replay().run.checks[0]?.why).toContain(truth.victim)

    const changed = open({ ...evidence, logs: evidence.logs.slice(1) })
    expect([changed.phase, changed.work.solved, changed.notice]).toEqual([
      'clear',
      true,
      expect.stringMatching(/has changed/),
    ])
    const before = open().work
    changed.hint()
    expect(open().work).toEqual({ ...before, earlier: [expect.objectContaining({ cited: {} })] })
  })

  test('a filter keeps the restarts between its lines', () => {
    const texts = open()
      .logs(truth.victim)
      .flatMap(({ lines }) => lines.map(({ text }) => text))
    expect(new Set(texts.filter((text) => !text.includes(truth.victim)))).toEqual(
      new Set(['process started']),
    )
  })
})
