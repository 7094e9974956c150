/** The text that the player, the playground and the home page's cluster show. */
import { t } from '../../core/base/language.ts'
import type { PanelName, Tool } from './messages.ts'

export const WORDS = {
  starting: t('Starting the cluster…'),
  noRun: t('There is no cluster yet.'),
  tooManyNodes: (count: number, max: number): string =>
    t('This run has {count} nodes, and the player shows at most {max}. Replay it in the terminal.', {
      count,
      max,
    }),
  tooManySteps: (count: number, max: number): string =>
    t('This run has {count} steps, and the player shows at most {max}. Replay it in the terminal.', {
      count,
      max,
    }),
  nameTooLong: (max: number): string =>
    t('This run has a node whose name is longer than {max} characters.', { max }),
  atLimit: t('This run has reached the length that the player can hold. Go back, or start again.'),
  hung: t('The run took too long or needed too much memory, so it was stopped.'),
  stopped: t('Stopped.'),
  alreadyArrived: t('That message has already arrived.'),
  pictureTooLarge: t('This picture is too large to show here.'),
  suggestion: (text: string): string => t(' (did you mean {text}?)', { text }),

  cluster: t('The cluster'),
  clickTo: t('Click a node to'),
  tools: {
    crash: t('Crash'),
    pause: t('Pause'),
    isolate: t('Cut off'),
    oneWay: t('Cut one way'),
  } satisfies Record<Tool, string>,
  undo: { down: t('Restart'), paused: t('Resume'), cutOff: t('Reconnect') },
  legend: t('The bar in a node is its timer. Click a message to lose it.'),

  request: t('Send a request'),
  partition: t('Partition'),
  heal: t('Heal the network'),
  play: t('Play'),
  pause: t('Pause'),
  back: t('Previous step'),
  next: t('Next step'),
  position: t('Position in the run'),
  speed: t('Playback speed'),
  speedOf: (times: number): string => t('Speed {times}×', { times }),
  time: (us: number): string => `${Math.round(us / 1000).toLocaleString('en')} ms`,
  step: (step: number): string => t('step {step}', { step }),
  stepOf: (step: number, steps: number): string => t('step {step} of {steps}', { step, steps }),
  partitionBand: t('partition'),

  views: t('Views of the run'),
  now: t('Now'),
  panels: {
    ring: t('Ring'),
    votes: t('Votes'),
    tree: t('Tree'),
    log: t('Logs'),
    spans: t('Spans'),
    state: t('Changes'),
    timeline: t('Timeline'),
    properties: t('Properties'),
  } satisfies Record<PanelName, string>,
  events: t('Latest events'),
  verdicts: { holds: t('holds so far'), broken: t('violated'), open: t('undecided') },

  noViolation: t('No violation found so far'),
  blocked: t('Protocol broken: the cluster got stuck'),
  wrong: t('Protocol broken: a guarantee has failed'),
  requirement: (property: string, says: string, step: number): string =>
    t('Step {step} violates {property}.', { step, property }) + (says === '' ? '' : ` “${says}.”`),
  threw: t('A handler threw an error'),
  violated: (property: string, step: number): string =>
    t('{property} was violated at step {step}', { property, step }),
  replay: t('Replay it'),
  share: t('Share'),
  shareRun: t('Share this run'),
  sharingExplained: t('The whole run is encoded in this text, so nothing is uploaded.'),
  copy: t('Copy'),
  copiedLink: t('The link is on your clipboard.'),
  copiedCommand: t('The command is on your clipboard.'),
  copyByHand: t('Select the text to copy it.'),
  link: t('Link to this run'),
  command: t('In a terminal'),
  close: t('Close'),

  crashLeader: t('Crash the leader'),
  restartAll: t('Restart'),
  homeDare: t('Not every protocol survives a crash.'),
  breakCommit: t('Break two-phase commit'),
  homeLeader: (node: string): string =>
    t('Five servers run Raft in your browser, and {node} is their leader.', { node }),
  homeElecting: t('There is no leader. The first server whose timer runs out calls an election.'),
  homeNoMajority: t('A majority is down, so nothing can be committed until a server restarts.'),

  protocol: t('Protocol'),
  variant: t('Variant'),
  correct: t('As published'),
  again: t('Start again'),
  sharedRun: (protocol: string): string => t('{protocol}: a shared run', { protocol }),
  bug: (says: string): string => t('Bug: {says}', { says }),
  unknownProtocol: (name: string): string =>
    t('The playground has no protocol or variant called “{name}”.', { name }),
  withBug: (says: string): string => t('This variant has a bug: {says}.', { says }),
  featured: t('Good places to start'),
  scenes: {
    'two-phase-commit': {
      tab: t('Two-phase commit'),
      title: t('All or nothing'),
      lead: t(
        'A coordinator collects a vote from every participant, and then tells them all to commit or abort. Can you break it?',
      ),
    },
    'raft-log': {
      tab: t('Raft'),
      title: t('Five servers, one log'),
      lead: t(
        'Raft elects a leader, which commits a command once a majority has stored it. Crash servers or split the network, and watch the logs.',
      ),
    },
    gossip: {
      tab: t('Gossip'),
      title: t('Word gets around'),
      lead: t(
        'Each site compares notes with a random peer. Cut some of them off, write again, and see how long they take to agree.',
      ),
    },
  },
  families: {
    '': t('This course'),
    basics: t('Basics'),
    clocks: t('Logical clocks'),
    commit: t('Atomic commit'),
    sagas: t('Sagas and messaging'),
    locks: t('Locks and leases'),
    isolation: t('Isolation'),
    timestamps: t('Timestamps'),
    ids: t('Unique IDs'),
    availability: t('Availability'),
    convergence: t('CRDTs and convergence'),
    gossip: t('Gossip and membership'),
    registers: t('Registers'),
    sharding: t('Sharding'),
    resharding: t('Resharding'),
    paxos: t('Paxos'),
    raft: t('Raft'),
    zookeeper: t('ZooKeeper'),
    kafka: t('Kafka'),
    byzantine: t('Byzantine faults'),
    failover: t('Failover'),
    caching: t('Caching'),
  } as Readonly<Record<string, string>>,

  prompt: t('Scenario prompt'),
  promptHelp: t('The prompt takes the same commands as the terminal. They act at the playhead.'),
  promptPlaceholder: t('Type a command, such as help'),
  run: t('Run'),
  stop: t('Stop'),
  playFound: t('Play this counterexample'),

  tips: {
    voting: t('A client has started a transaction, so the coordinator asks each participant for its vote.'),
    inDoubt: t(
      'Everyone has voted Yes, and now waits for the decision. What if the coordinator dies right now?',
    ),
    crashCoordinator: t('Crash the coordinator'),
    deciding: t('The coordinator has decided, and its decision is on the way.'),
    finished: t(
      'That transaction is over. Send another request, and interfere while the votes are in flight.',
    ),
    nobodyStuck: t('The coordinator is down, but nobody is stuck. Crash it while the votes are in flight.'),
    giveUp: t('Next: what if they just give up?'),
    unheard: (node: string): string =>
      t("The coordinator has decided to commit, but {node} doesn't know yet. What if it never hears?", {
        node,
      }),
    cutOff: (node: string): string => t('Cut off {node}', { node }),
    timingOut: t('A participant is still in doubt. Watch what it does when its timer runs out.'),
    faulty: t('Use crashes and partitions to expose the bug, or let random runs search for it.'),
    findBug: t('Find the bug for me'),
    searching: t('Searching random runs for a violation…'),
    notFound: t(
      'Random runs found no wrong result. This bug may only stop progress, or need a rarer schedule. Try explore or fuzz at the prompt.',
    ),
    disturbed: t('Watch how the cluster copes. Then repair the faults, and see whether it recovers.'),
    repair: t('Repair everything'),
    leader: (node: string): string => t('{node} is in charge. What do the others do without it?', { node }),
    crash: (node: string): string => t('Crash {node}', { node }),
    idle: t('The cluster is waiting for work. Send a request, and crash a node while it is under way.'),
    sendOne: t('Send one now'),
    over: t('This run is over. Drag the playhead back, and crash a node to change what happens.'),
    interfere: t('Click a node to crash it, or a message to lose it, and watch what happens.'),
  },
}
