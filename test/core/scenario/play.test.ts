/** Tests scenario commands, their error messages and tab completion. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, inject, test } from 'vitest'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { randomRequests } from '../../../src/core/run/fuzz/swarm.ts'
import { simulate } from '../../../src/core/run/simulate/simulate.ts'
import { CLUSTER_WORDS } from '../../../src/core/scenario/commands/cluster.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { explainProblem, goldenText, parseScenario, play } from '../../../src/core/scenario/play.ts'
import { problemWithSetting, ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import { listNamedCommands } from '../../../src/core/scenario/selectCommand.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { fieldValue, splitWords } from '../../../src/core/scenario/words.ts'

const usual = { default: 0.1, says: 'a fraction' }
const newSession = () => new Session({ protocols, alternatives, commands })

/** Executes the lines and returns the error message for the last one. All earlier lines must succeed. */
function mistake(...lines: string[]): string {
  const session = newSession()
  const last = lines.pop()!
  for (const line of lines) session.execute(line)
  const before = session.run
  try {
    session.execute(last)
  } catch (error) {
    if (!(error instanceof ScenarioProblem)) throw error
    expect(session.run).toBe(before)
    return explainProblem(last, error)
  }
  throw new Error(`"${last}" went through`)
}

describe('golden scenarios', () => {
  const folder = join(import.meta.dirname, '../../golden/scenarios')
  test.each(readdirSync(folder))('%s', { tags: 'full' }, (file) => {
    const source = readFileSync(join(folder, file), 'utf8')
    const { commands: lines, expected } = parseScenario(source)
    const got = goldenText(play(newSession(), lines).views)
    if (inject('update'))
      writeFileSync(join(folder, file), `${source.split('\n----')[0]!.trimEnd()}\n----\n${got}\n`)
    else expect(got).toBe(expected)
  })
})

describe('simulate', () => {
  test('advances the session to the end of the run, for any seed and every kind of fault', {
    tags: 'full',
  }, () => {
    for (let seed = 1; seed <= 20; seed++) {
      const session = newSession()
      session.execute('cluster raft-election n1 n2 n3')
      const line = `simulate seed=${seed} until=1s loss=0.2 copies=0.1 inside=0.02 crashes=2 partitions=1 pauses=1 drift=0.01`
      const { view } = session.execute(line)
      const again = newSession()
      again.execute('cluster raft-election n1 n2 n3')
      expect(again.execute(line).view).toEqual(view)
      expect(again.world).toEqual(session.world)
      const { last, trace } = simulate(session.current.model, {
        from: session.current.worlds[0]!,
        seed,
        untilMs: 1000,
        faults: {
          untilMs: 500,
          loss: 0.2,
          duplicate: 0.1,
          crashInside: 0.02,
          crashes: 2,
          partitions: 1,
          pauses: 1,
          driftPpm: 10_000,
          downMs: 125,
          partitionMs: 125,
          pauseMs: 125,
        },
        requests: randomRequests(session.current.model, seed, 500),
      })
      expect(session.current.moments.map((step) => step.choice)).toEqual(trace)
      expect(session.world).toEqual(last)
    }
  })

  test('rejects invalid arguments', () => {
    expect(mistake('cluster raft-election n1 n2 n3', 'simulate 7')).toContain('Try: seed=7')
    expect(mistake('cluster raft-election n1 n2 n3', 'simulate sed=7')).toContain('Try: seed')
    expect(mistake('cluster raft-election n1 n2 n3', 'simulate until=0')).toContain(
      'the duration must be more than 0',
    )
    expect(mistake('simulate')).toContain('there is no cluster yet')
  })
})

describe('parsing', () => {
  const textsOf = (line: string) => splitWords(line).map((word) => word.text)

  test('quotes preserve spaces anywhere in a word', () => {
    expect(textsOf('a "b c" d="e f"g h=["i"] # j')).toEqual(['a', '"b c"', 'd="e f"g', 'h=["i"]'])
  })

  test('an unmatched quote remains part of its word', () => {
    expect(textsOf('tx="t1')).toEqual(['tx="t1'])
  })

  test('a list parameter accepts comma-separated values', () => {
    const session = newSession()
    session.execute('cluster three-phase-commit c p1 p2 mayStop=c,p1')
    expect(session.run?.model.params['mayStop']).toEqual(['c', 'p1'])
    session.execute('cluster three-phase-commit c p1 p2 mayStop=')
    expect(session.run?.model.params['mayStop']).toEqual([])
    session.execute('cluster three-phase-commit c p1 p2 p1.mayStop=p1')
    expect(session.run?.model.assignment['p1']?.config['mayStop']).toEqual(['p1'])
  })

  test('a list field of a request accepts comma-separated values', () => {
    const session = newSession()
    const asked = () => session.world?.wire.at(-1)?.body['members']
    session.execute('cluster raft-members n1 n2 n3')
    session.execute('request ann n1 change members=n1,n2')
    expect(asked()).toEqual(['n1', 'n2'])
    session.execute('request bob n1 change members=n3')
    expect(asked()).toEqual(['n3'])
  })

  test('a field of a request accepts JSON if its default is an object', () => {
    expect(fieldValue({}, '{"s1":["x"]}')).toEqual({ s1: ['x'] })
    expect(fieldValue('', '{"s1":["x"]}')).toBe('{"s1":["x"]}')
  })

  test('a parameter may be written as JSON', () => {
    const session = newSession()
    session.execute('cluster three-phase-commit c p1 p2 mayStop=["c","p1"]')
    expect(session.run?.model.params['mayStop']).toEqual(['c', 'p1'])
  })

  test('no reference protocol has a parameter with the name of a budget or an option', () => {
    const names = protocols.flatMap(({ params = {} }) => Object.keys(params))
    expect(names.filter((name) => CLUSTER_WORDS.includes(name))).toEqual([])
  })

  test('a parameter named like a budget or an option is rejected with advice', () => {
    const [first] = protocols
    const clashing = { ...first!, name: 'clashing', params: { drift: usual, disk: usual, network: usual } }
    const session = new Session({ protocols: [clashing], alternatives, commands })
    expect(() => session.execute('cluster clashing drift=1/10')).toThrow(
      '"drift" is a search budget, and clashing has a parameter of the same name: which one is meant? Give the parameter another name where clashing is defined; the budget can be given to explore, as in: explore PROPERTY drift=1/10',
    )
    expect(() => session.execute('cluster clashing disk=prefix')).toThrow(
      '"disk" is an option of cluster, and clashing has a parameter of the same name',
    )
    session.execute('cluster clashing network=2')
    expect(session.current.model.params.network).toBe(2)
    session.execute('cluster clashing')
    expect(session.run?.model.params['drift']).toBe(usual.default)
  })
})

test('explore reports an existing violation without an empty timeline', () => {
  const session = newSession()
  session.execute('cluster two-phase-commit tm rm1 rm2 rule.forceDecision=never')
  session.execute('request client tm begin')
  const search = 'explore AC1 crashes=1'
  const { view } = session.execute(search)
  if (view?.kind !== 'verdict') throw new Error('AC1 has no verdict')
  session.execute(`replay ${view.token}`)
  expect(goldenText([session.execute(search).view!])).toMatch(/^AC1 {2}violated in the initial state\n.*$/)
})

describe('explore on a set network', () => {
  const found = (budgets: string) => {
    const session = newSession()
    session.execute('cluster outbox wire=set rule.relay=delete-first')
    session.execute('request client orders pay')
    const { verdicts, note } = session.execute(`explore NoLostEvent timeouts=any ${budgets}`)
    return [verdicts[0]!.kind, note]
  }

  test('losses are either unlimited or disabled, and a finite budget produces a warning', () => {
    expect(found('')).toEqual(['broken', null])
    expect(found('drops=any')).toEqual(['broken', null])
    expect(found('drops=0')).toEqual(['held', null])
    expect(found('drops=2')).toEqual(['broken', expect.stringMatching(/^drops=2 means drops=any here: /)])
  })
})

test('fuzz shrink=false finds the same violation, and leaves the counterexample as it was found', () => {
  const fuzzed = (settings: string) => {
    const session = newSession()
    session.execute('cluster deposit rule.isNew=always')
    return session.execute(`fuzz EffectOnce ${settings}`)
  }
  const [shrunk, found] = [fuzzed(''), fuzzed('shrink=false')]
  expect(shrunk.note).toBe(`${found.note} shrunk to ${shrunk.verdicts[0]!.steps}`)
  expect(found.verdicts[0]!.kind).toBe('broken')
  expect(found.verdicts[0]!.steps).toBeGreaterThan(shrunk.verdicts[0]!.steps!)
})

describe('concurrency', () => {
  // Skeen (1981): two-phase commit blocks in a state whose concurrency set contains both commit and abort.
  test('marks the blocking state of two-phase commit, and none in three-phase commit without timeouts', () => {
    const marked = (...lines: string[]) =>
      goldenText(
        play(
          newSession(),
          lines.map((text, i) => ({ text, line: i + 1 })),
        ).views,
      )
        .split('\n')
        .filter((line) => line.includes('<- both'))
        .map((line) => line.split(' ')[0])
    const ask = 'concurrency phase both=commit,abort'
    expect(marked('cluster inquiry-commit c p1 p2 votes=any', ask)).toEqual(['prepared'])
    expect(marked('cluster three-phase-commit c p1 p2 begun=true votes=any', ask)).toEqual([])
    expect(
      marked('cluster three-phase-commit c p1 p2 begun=true votes=any detector=timeout', ask),
    ).not.toEqual([])
  })
})

describe('an error shows the column, the expected input and a suggestion, and leaves the run unchanged', () => {
  const cluster = 'cluster two-phase-commit tm rm1 rm2'
  const generals = 'cluster oral-messages'
  const begun = [cluster, 'request client tm begin', 'deliver begin']
  test.each<[string, string[], string]>([
    [
      'an unknown command',
      ['crush tm'],
      'crush tm\n^ no command is called "crush"; type help for all of them. Try: crash',
    ],
    [
      'a client with the name of a node',
      ['cluster percolator', 'client ann'],
      'ann is a node; a client may have any other name. Try: client',
    ],
    [
      'an unknown name with many candidates',
      ['cluster paxo'],
      'cluster paxo\n        ^ no protocol is called "paxo"; there are paxos-commit, paxos, paxos-duel, multi-paxos, fast-paxos, ',
    ],
    [
      'no cluster yet',
      ['crash tm'],
      'crash tm\n^ there is no cluster yet: start one first, for example with "cluster two-phase-commit". Try: cluster',
    ],
    ['an unknown protocol', ['cluster two-phase-comit'], '        ^ no protocol is called "two-phase-comit"'],
    [
      'an unknown node',
      [cluster, 'crash rm3'],
      '      ^ no node is called "rm3"; there are tm, rm1, rm2. Try: rm1',
    ],
    [
      'an unknown Byzantine strategy',
      [generals, 'traitor c withold'],
      '          ^ no Byzantine strategy is called "withold"; there are tells, could, equivocate, withhold, replay, forge. Try: withhold',
    ],
    [
      'a node that is already Byzantine',
      [generals, 'traitor c', 'traitor c'],
      '        ^ c is already Byzantine',
    ],
    [
      'a lie about a field that the message does not have',
      [generals, 'traitor c tells l2 valeu=retreat'],
      '                   ^ no field is called "valeu"; there are path, value. Try: value',
    ],
    [
      'a lie without content',
      [generals, 'traitor c tells l2'],
      '                   ^ expected what l2 is told',
    ],
    [
      'a lie to all receivers with no message in flight',
      [generals, 'run', 'traitor l1 tells all value=retreat'],
      '                 ^ l1 has nothing in flight that it could change',
    ],
    [
      'a lie to all receivers about a field that no message has',
      [generals, 'traitor c tells all valeu=retreat'],
      '                ^ nothing that c has in flight has these fields; there is path, value',
    ],
    [
      'a message that the Byzantine node cannot send',
      ['cluster signed-messages', 'traitor l1 tells l2 saying="retreat :c:l3"'],
      '                           ^ no message that it could send is called "retreat :c:l3"; there are attack forged as c, attack forged as c, signed by l1, attack signed by c',
    ],
    [
      'a whole message combined with a field',
      [generals, 'traitor c tells l2 saying=retreat value=retreat'],
      'saying= specifies the whole message, so it cannot be combined with fields. A message of several words needs quotes: saying="retreat value=retreat"',
    ],
    [
      'a comparison with no saved runs',
      [generals, 'compare l2 with other'],
      '                     ^ nothing is saved in this session yet: save a run first. Try: save first',
    ],
    [
      'a comparison with a run that is not saved',
      [generals, 'save honest', 'compare l2 with honets'],
      '                ^ no saved run is called "honets"; there is honest. Try: honest',
    ],
    [
      'a comparison for a node that the other run lacks',
      [generals, 'save one', 'cluster oral-messages c l1 l2 l9', 'compare l9 with one'],
      '        ^ there is no l9 in the run saved as one',
    ],
    [
      'a lie with no message in flight',
      [generals, 'run', 'traitor l1 tells l2 nothing'],
      '                 ^ l1 has nothing in flight to l2',
    ],
    [
      'a replay by a node that has received nothing',
      [generals, 'traitor c replay'],
      '          ^ c has heard nothing yet that it could repeat: deliver something to it first',
    ],
    [
      'a search with an unknown Byzantine node',
      [generals, 'explore IC1 traitors=l7 lies=1'],
      '"l7" cannot be Byzantine; the nodes are c, l1, l2, l3',
    ],
    [
      'an unknown parameter',
      ['cluster two-phase-commit vote=no'],
      'two-phase-commit has no parameter "vote"',
    ],
    ['an unknown rule variant', ['cluster two-phase-commit rule.inDoubt=abrot'], 'Try: rule.inDoubt=abort'],
    [
      'an unknown node setting',
      ['cluster two-phase-commit tm rm1 rm1.vote=no'],
      '                                    ^ rm1 has no setting "vote"; it has votes, open, patienceMs, inquireMs, acks. Try: rm1.votes=',
    ],
    [
      'too few nodes',
      ['cluster two-phase-commit tm'],
      'two-phase-commit needs a coordinator and at least one participant',
    ],
    [
      'an invalid node name',
      ['cluster two-phase-commit tm rm1 rm]'],
      '                             ^ a node name consists of letters, digits',
    ],
    [
      'a misspelled state field',
      [...begun, 'concurrency colecting'],
      '            ^ no field of a state is called "colecting"',
    ],
    [
      'a misspelled parameter after other arguments',
      ['cluster two-phase-commit tm rm1 vote=no'],
      '                                ^ two-phase-commit has no parameter "vote"; it has votes, open, patienceMs, inquireMs, acks. Try: votes=',
    ],
    [
      'a budget that requires another budget',
      [cluster, 'explore AC1 crashes=1 drift=1/10'],
      '                      ^ clock faults need time to pass: set ticks as well. Try: ticks=6',
    ],
    [
      'an unknown node in may-crash for explore',
      [cluster, 'explore AC1 crashes=1 may-crash=rm9'],
      '                      ^ there is no node "rm9"; there are tm, rm1, rm2',
    ],
    [
      'Byzantine nodes without a budget for lies',
      [generals, 'explore IC1 traitors=1'],
      '            ^ a Byzantine node that cannot lie just follows the protocol: set lies as well. Try: lies=1',
    ],
    [
      'lies without Byzantine nodes',
      [generals, 'fuzz IC1 lies=0.5'],
      '         ^ only Byzantine nodes can lie, and there are none: set byzantine as well. Try: byzantine=1',
    ],
    [
      'a lie that equals the original message',
      [generals, 'traitor c tells l1 value=attack'],
      '                ^ that is not a lie: it is what c is about to tell l1',
    ],
    [
      'a lie whose label matches the original message',
      [generals, 'traitor c tells l1 retreat, l2 attack'],
      '                               ^ that is not a lie: it is what c is about to tell l2',
    ],
    [
      'a lie to all receivers that changes nothing',
      [generals, 'traitor c tells all attack'],
      '                ^ that is not a lie: it is what c is about to tell everybody',
    ],
    [
      'an unknown message label',
      [generals, 'traitor c tells l1 charge'],
      '                   ^ no message that it could send is called "charge"; there are attack, retreat',
    ],
    ['a trailing comma', [generals, 'traitor c tells l1 retreat,'], 'expected receiver: l1, l2, l3, all'],
    [
      'an extra word in a lie',
      [generals, 'traitor c tells l1 order now value=retreat'],
      '                         ^ only a message type can accompany the new content; a comma ends what l1 is told',
    ],
    [
      'a replay from an unknown saved run',
      [generals, 'save one', 'traitor l1 replay oen'],
      '                 ^ no saved run is called "oen"; there is one.',
    ],
    [
      'a replay from a run in which the node received nothing',
      [generals, 'save one', 'traitor l1 replay one'],
      '                 ^ l1 heard nothing in the run saved as one',
    ],
    [
      'synchronous rounds on a set network',
      ['cluster oral-messages wire=set'],
      'oral-messages assumes that every message arrives in time',
    ],
    ['a duplicate node name', ['cluster two-phase-commit tm rm1 rm1'], 'two nodes have the same name'],
    [
      'a reserved client name in request',
      ['cluster deposit', 'request constructor shop pay'],
      'the name constructor is reserved',
    ],
    [
      'a reserved client name in client',
      ['cluster deposit', 'client toString shop pay'],
      'the name toString is reserved',
    ],
    ['a reserved node name', ['cluster deposit shop valueOf'], 'the name valueOf is reserved'],
    [
      'a message that is not in flight',
      [...begun, 'deliver vote tm'],
      'no vote tm is in flight; there is prepare t1 (tm to rm1), prepare t1 (tm to rm2)',
    ],
    ['a delivery to a node that is down', [...begun, 'crash rm1', 'deliver prepare rm1'], 'rm1 is down'],
    [
      'a delivery across a network partition',
      [...begun, 'partition tm | rm1 rm2', 'deliver prepare rm1'],
      'the link from tm to rm1 is cut',
    ],
    ['crashing a node that is down', [cluster, 'crash tm', 'crash tm'], 'tm is already down'],
    ['a timer that is not armed', [cluster, 'fire tm votes'], 'tm has no timer armed'],
    [
      'a partition without sides',
      [cluster, 'partition tm rm1'],
      'expected two sides with a bar between them',
    ],
    ['a node on both sides', [cluster, 'partition tm rm1 | rm1 rm2'], 'rm1 is on both sides'],
    [
      'an invalid duration',
      [cluster, 'run fast'],
      '    ^ expected a time such as 500ms or 2s, found "fast". Try: 500ms',
    ],
    [
      'show timeline from without a time',
      [cluster, 'show timeline from'],
      'expected a start time, such as 20ms. Try: 20ms',
    ],
    ['an unknown property', [cluster, 'check AC7'], 'no property is called "AC7"'],

    [
      'a nonnumeric budget',
      [cluster, 'explore AC1 crashes=many'],
      '                    ^ expected a number, found "many"',
    ],
    ['an unknown budget', [cluster, 'explore AC1 crash=1'], 'explore has no setting "crash"'],
    ['an unknown limit', [cluster, 'fuzz AC1 lost=0.1'], 'fuzz has no setting "lost"'],
    [
      'an invalid probability',
      [cluster, 'fuzz AC1 loss=7'],
      '              ^ expected a chance such as 0.1 or 10%, found "7". Try: 7%',
    ],
    ['an invalid shrink setting', [cluster, 'fuzz AC1 shrink=flase'], 'Try: false'],
    ['zero seeds', [cluster, 'fuzz AC1 seeds=0'], 'expected at least one run'],
    [
      'an unknown node in may-crash for fuzz',
      [cluster, 'fuzz AC1 may-crash=tm,rm9'],
      'no node is called "rm9"',
    ],
    ['going back too far', [cluster, 'back 2'], 'there are only 0 steps to undo'],
    [
      'a request with an unknown field',
      [cluster, 'request client tm begin id=t1'],
      '"begin" has no field "id"',
    ],
    [
      'a request from a node',
      [cluster, 'request rm1 tm begin'],
      'rm1 is a node; a request comes from a client',
    ],
  ])('%s', (_name, lines, message) => {
    expect(mistake(...lines)).toContain(message)
  })
})

describe('an invalid setting', () => {
  test.each([
    ['electionMs=300,terms=5', 'electionMs is a number such as 150', 'Try: electionMs=300 terms=5'],
    ['electionMs=300ms', 'found "300ms"', 'Try: electionMs=300'],
    ['n1.electionMs=long', 'n1.electionMs is a number', 'Try: n1.electionMs=150'],
    ['preVote=yes', 'preVote is true or false', 'found "yes"'],
  ])('%s', (setting, ...parts) => {
    const message = mistake(`cluster raft-kv n1 ${setting}`)
    for (const part of parts) expect(message).toContain(part)
  })

  test('is named in the message when the line is not shown', () => {
    const line = 'cluster raft-kv n1 delay=1,2'
    const problem = new ScenarioProblem(line.indexOf('1,2'), 'expected milliseconds', '1..5')
    expect(problemWithSetting(line, problem)).toMatchObject({
      message: 'delay: expected milliseconds',
      suggestion: 'delay=1..5',
    })
  })
})

describe('completion', () => {
  const begun = () => {
    const session = newSession()
    for (const line of ['cluster two-phase-commit tm rm1 rm2', 'request client tm begin', 'deliver begin'])
      session.execute(line)
    return session
  }
  test.each<[string, readonly string[]]>([
    ['cr', ['crash']],
    ['deliver prepare ', ['rm1', 'rm2']],
    ['crash r', ['rm1', 'rm2']],
    ['fire ', ['tm']],
    ['fire tm ', ['votes']],
    ['check AC', ['AC1', 'AC2', 'AC3', 'AC4', 'AC5']],
    ['show tim', ['timeline']],
    ['request bob rm1 ', ['read']],
    ['help ex', ['expect', 'explore', 'experiments']],
    ['fuzz AC1 se', ['seeds=500']],
  ])('"%s"', (line, options) => {
    expect(begun().complete(line)).toEqual(options)
  })

  test('suggests receivers, fields and whole messages for traitor', () => {
    const session = newSession()
    session.execute('cluster signed-messages')
    session.execute('traitor l1')
    expect(session.complete('traitor c ')).toContain('could')
    expect(session.complete('traitor c tells ')).toEqual(['l1', 'l2', 'all'])
    expect(session.complete('traitor c tells l2 v')).toEqual(['value='])
    expect(session.complete('traitor l1 tells l2 saying')).toEqual([
      'saying="attack forged as c"',
      'saying="attack forged as c, signed by l1"',
      'saying="retreat forged as c"',
      'saying="retreat forged as c, signed by l1"',
    ])
    session.execute('save one')
    expect(session.complete('compare l2 with ')).toEqual(['one'])
  })

  test('never throws for any command', () => {
    for (const session of [newSession(), begun()])
      for (const { name } of commands)
        for (const more of ['', ' ', ' x ', ' x y '])
          expect(Array.isArray(session.complete(name + more))).toBe(true)
  })
})

test('every command has a usage line, a description and a matching example', () => {
  for (const command of listNamedCommands(commands)) {
    expect(command.usage.startsWith(command.alias ?? command.name), command.name).toBe(true)
    expect(command.example.split(' ')[0]).toBe(command.alias ?? command.name)
    expect(command.says).toMatch(/\.$/)
  }
})

test('rewinding and running forward again gives the same run', () => {
  const session = newSession()
  const { commands: lines } = parseScenario(
    'cluster two-phase-commit seed=3 delay=1..9\nrequest client tm begin\nrun 50ms',
  )
  play(session, lines)
  const whole = session.token()
  session.execute('back 4')
  session.execute('run 50ms')
  session.execute('goto 1')
  session.execute('run 50ms')
  expect(session.token()).toBe(whole)
})

test('reports a full-width character unless it is quoted', () => {
  const cluster = 'cluster two-phase-commit tm rm1 rm2'
  expect(mistake(cluster, 'request ann tm begin tx＝t1')).toContain('^ ＝ (U+FF1D) only looks like =. Try: =')
  expect(mistake(cluster, 'crash tm，rm1')).toContain('， (U+FF0C) only looks like ,')
  expect(mistake(cluster, 'crash "tm，rm1"')).not.toContain('U+')
})

test('reports an invisible character', () => {
  expect(mistake('\u200bcluster two-phase-commit tm rm1 rm2')).toContain(
    'an invisible character (U+200B) appears here: delete this word and type it again',
  )
})

test('accepts curly quotes', () => {
  const cluster = 'cluster raft-key-value n1 n2 n3'
  expect(mistake(cluster, 'request ann n1 put key=“a b” value=c')).toContain('no request is called "put"')
  expect(mistake(cluster, 'request ann n1 put key=Jane’s value=c')).toContain('no request is called "put"')
  expect(splitWords('say text=“two words” x').map(({ text }) => text)).toEqual([
    'say',
    'text="two words"',
    'x',
  ])
  expect(splitWords('say text="“two” words"').map(({ text }) => text)).toEqual(['say', 'text="“two” words"'])
})
