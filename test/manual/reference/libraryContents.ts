/** The order of the library's reference, and the text between its entries. */

export const INTRODUCTION = [
  '# The library',
  'This page describes everything that the package exports, in the words that your editor shows. [Test a protocol with the library](../design/library.md) is the introduction. A field or parameter with `?` is optional, and times are in milliseconds unless the name ends in `Us` (microseconds).',
  `| Import from | For |
|---|---|
| \`splitbrain\` | defining protocols, running them and inspecting the results |
| \`splitbrain/checks\` | tests and the hidden checks of exercises. It repeats most of \`splitbrain\`, and loads faster |
| \`splitbrain/app\` | checking async application code on simulated servers |
| \`splitbrain/app/real\` | checking an unchanged application on real servers |`,
  "Most entries end with the modules that export them. The others describe the fields of an argument or a result, whose type you can't import. Some names are older than the manual's terms: a `World` is a global state, the `wire` is the network, a `Parcel` is a message, a `moment` is a step, a `Story` is a trace, a `traitor` is a Byzantine node, and a `Flaw` is a faulty variant.",
]

interface Section {
  readonly title: string
  readonly introduction: readonly string[]
  /** Exports, and other types that a reader needs. Write `FILE/NAME` if several of those have one name. */
  readonly names: string
  /** The module to look in, where several export different things by one name. */
  readonly entry?: string
}

/** The types whose comment says all that a user needs. */
export const OPAQUE = ['View', 'Protocol', 'Property', 'AnyProperty', 'Judge', 'Service', 'Redis']

export const SECTIONS: readonly Section[] = [
  {
    title: 'Nodes and ctx',
    introduction: [
      "Handlers are synchronous and deterministic. They get time, randomness, timers, the network and the disk from `ctx`, whose type is [`Context`](#context). A node's state holds JSON values, `Map`s and `Set`s, whereas messages and the disk hold only JSON.",
      'Between two handlers, the engine sorts the keys of objects and the entries of a `Map` or `Set`, so keep items whose order matters in an array. The checks of an exercise are an exception: they also accept an answer that relies on insertion order.',
    ],
    names: `defineNode NodeDefinition Context NodeDisk Message Body OperationId Event DiskImage Json Value ValueProblem`,
  },
  {
    title: 'Protocols',
    introduction: [],
    names: `defineProtocol ProtocolDefinition Predicate Parameter RequestKind model/Assignment Wire Situation TimedRequest LieTable
      Liar Tolerance FaultKind Minority Protocol requestBody`,
  },
  {
    title: 'Faulty variants',
    introduction: [
      "A **rule** is a function in a protocol's `rules` that makes one design decision, and a faulty variant replaces it with a bug. A course's protocol file exports its variants as `flaws: Flaw<typeof myProtocol>[]`, and a scenario selects one with `rule.RULE=NAME`. A test calls `variant`.",
    ],
    names: 'Flaw variant RulesOf RuleOverride',
  },
  {
    title: 'Properties',
    introduction: [],
    names:
      'property PropertyDefinition Observation Disturbance Judge Obligation Cluster Property AnyProperty',
  },
  {
    title: 'Models',
    introduction: [],
    names: 'makeModel ModelInput ModelOptions DiskMode Model ClientRequest onlyProperties',
  },
  {
    title: 'Labels',
    introduction: [
      "A protocol's `label` names its messages and outputs in every diagram and at the prompt. Start with the paper's name, give each number its noun, and put the field that the receiver decides on first.",
    ],
    names: 'Label labelBy Labeler formatValue valuePart labels commitLabel',
  },
  {
    title: 'Assertions and verdicts',
    introduction: [
      '`explored`, `simulated` and `hunted` return a value for `assertHolds` or `toHold`. `explore`, `simulate` and `fuzz` return a result that you can inspect.',
    ],
    names:
      'assertHolds matchers StoryMatchers DriverResult Verdict GiveUpReason UntriedFault Occurrence Bound boundText',
  },
  { title: 'Searches', introduction: [], names: 'explored explore ExploreOptions Budgets Exploration' },
  {
    title: 'Random runs',
    introduction: [],
    names: `simulated SimulatedOptions simulate SimulateOptions FaultPlan Strategy FuzzStrategy Simulation fuzz FuzzOptions
      SwarmLimits Fuzzed Finding shrink ShrinkOptions Shrunk RandomStream`,
  },
  {
    title: 'Scripted runs',
    introduction: [],
    names:
      'byHand ScriptedRun Pattern scriptedRun/Sent scriptedRun/Output Fate everyCrash expectQuiet QuietOptions',
  },
  {
    title: 'Replicated services',
    introduction: [],
    names: 'hunted HuntedOptions Service Workload withClients ServiceRun Traffic',
  },
  {
    title: 'Client histories',
    introduction: [
      'The checkers of session guarantees, such as `readYourWrites`, assume one order of writes for all clients. A causally consistent history whose replicas never converge can therefore violate them.',
    ],
    names: `linearizable SearchLimits isLinearizable sequential readYourWrites monotonicReads monotonicWrites writesFollowReads
      SessionOptions HistoryVerdict historyOfEvents HistoryEvent historyOfClients History HistoryOperation HistoryProblem
      register casRegister keyValue counter growSet queue SequentialModel ModelCall`,
  },
  {
    title: 'Built-in protocols and properties',
    introduction: [
      'A property judges any protocol that emits the outputs that it expects, so you can put these into the `properties` of your own.',
      `- The properties of atomic commit expect \`{ type: 'vote', tx, yes }\` and \`{ type: 'decide', tx, decision }\`.
- \`replicatedSet\` expects \`{ type: 'holds', value, heard }\` after every change and restart, where \`heard\` lists the updates that the replica has received. \`gossipProperties\` expects \`{ type: 'holds', value }\`, with the rows as \`key=value\` strings.
- \`messaging\` expects \`{ type: 'decide', tx, decision }\` from the producer, \`{ type: 'effect', id, times }\` from the consumer, and \`{ type: 'dead-letter', tx }\` from the broker.
- \`sagaProperties\` expects \`{ type: 'step', saga, times }\`, where \`times\` is how often the step is in effect, and \`{ type: 'undone', saga }\` after a compensation.
- Raft's properties expect the outputs of \`raft-log\`. Numbers such as (5.2) are sections of the Raft paper.`,
      '[Protocols](protocols.md) describes each built-in protocol. A few are also exported by name, for the checks of exercises.',
    ],
    names: `protocols consensus effectOnce linearizableRegister linearizableMap atomicCommit agreement stability termination
      nonBlocking electionSafety leaderAppendOnly logMatching leaderCompleteness stateMachineSafety replicatedSet
      gossipProperties messaging sagaProperties raftMembers membersServer Membership pbft oralMessages signedMessages`,
  },
  {
    title: 'Pictures',
    introduction: [
      "A node's `picture` feeds `show cluster` and `watch`. A protocol's `pictures` feed `show votes`, `show spans`, `show tree` and `show log at`.",
    ],
    names: `NodePicture PictureEntry LiveRecord Pictures NodeSnapshot NodeStep Vote VoteKind Hold Tree CarriedEntries
      AnswerPicture SeenStep CardChange Tile Reactions`,
  },
  {
    title: "An exercise's checks",
    introduction: [
      "These helpers are for an exercise's hidden checks. [Write an exercise's checks](../write/checks.md) introduces them. Those from `councilOf` on serve exercises on the Byzantine generals.",
    ],
    names: `answer scenariosOn runSeed underFaults RunSeries Load everyRequestAnswered expectFinished judgedAtEnd
      unlessUndecided competing warnUnlessHolds unlessCatchingUp withAnswerInPlace isSkippedByAudit withHint expecting Advice TaskRule diagnoseWith Diagnosis
      FailedTrace unrecorded isRecorded runStage StageOptions councilOf CouncilOptions generalsNamed withSilent
      endOfRound beforeEndOfRound expectOneDecision`,
  },
  {
    title: 'Specifications',
    introduction: [
      'A specification tests one node without its peers. Its **environment** plays the rest of the system in generated runs, and reports any rule that the node breaks.',
    ],
    names:
      'conforming inTwoSeries Specification Shape Environment specification/NodeIdentity move Move Trial Random',
  },
  {
    title: 'Single steps',
    introduction: ['These functions let you write a driver of your own, which chooses each step of a run.'],
    names:
      'begin choices apply apply/Applied replay Replayed enter Walk Choice Parcel HandlerPath CrashPoint StepRecord World',
  },
  {
    title: 'Text',
    introduction: [],
    names:
      'viewText TextOptions verdictView verdict/Stage timelineOf TimelineOptions View choiceText canonical canonicalText count grouped',
  },
  {
    title: 'Lab servers',
    introduction: [],
    names:
      'ServerKind Tools serverKind/Server serverKind/Connection serverKind/Meaning serverKind/Command serverKind/Link',
  },
  {
    title: 'Application checks',
    introduction: ['[Application checks](application-checks.md) has an example for each option.'],
    entry: 'splitbrain/app',
    names: `checkApp checkOptions/CheckOptions checkOptions/Faults assertApp AssertOptions createPostgres createMysql createRedis createQueue fakeApi
      ownService oneOf sleep Postgres PostgresClient Mysql Redis Queue`,
  },
  {
    title: 'Application checks on real servers',
    introduction: ['[Check an unchanged application](../app/real-application.md) shows a complete example.'],
    entry: 'splitbrain/app/real',
    names:
      'checkApp RealCheckOptions createPostgres SqlOptions createMysql createRedis createQueue fakeApi oneOf',
  },
]
