/** The `show` command, which displays one aspect of the current run. */

import { currentSetting } from '../../../migrations/scenario/formerWords.ts'
import { data, label } from '../../base/text/localizableText.ts'
import { linesView, plain, type View } from '../../base/views/view.ts'
import { clusterViewOf, clusterWithRing } from '../../draw/clusterView.ts'
import { brief, stateView, wireView } from '../../draw/state.ts'
import { withoutHiddenFields } from '../../node/hiddenField.ts'
import { FAULT_FREE } from '../../world/budgets.ts'
import { bodyText } from '../../world/choice.ts'
import { choices } from '../../world/choices.ts'
import { choiceSentence } from '../../world/stepWording.ts'
import { firstBoot } from '../firstBoot.ts'
import type { Word } from '../problem.ts'
import { showMessages } from '../prompt/messageList.ts'
import { type Look, readLook } from '../prompt/readLook.ts'
import { CODE_FORMS, type Command, NOTHING, type Result, type Session } from '../session.ts'
import { surplusProblem } from '../warnings.ts'
import { oneOf, textsOf } from '../words.ts'
import { movesView } from './moves.ts'
import { codeView, completeCode, completeVariant, variantView } from './showCode.ts'
import {
  completePicture,
  PICTURE_HELP,
  PICTURE_USAGE,
  pictureView,
  pictureWords,
  startTimeMs,
} from './showPicture.ts'

const VIEWS: { readonly [what: string]: (session: Session) => View } = {
  timeline: (session) => session.timelineView(),
  state: (session) => stateView(session.current.model, session.world, session.current.worlds.at(-2) ?? null),
  cluster: (session) => clusterWithRing(session.current.model, session.world),
  network: (session) => wireView(session.world),
  disk: diskView,
  history: historyView,
  properties: (session) => ({
    kind: 'table',
    columns: ['property', 'says'],
    rows: session.current.model.properties.map((p) => [{ text: p.name, tone: 'strong' }, { text: p.says }]),
  }),
  choices: (session) => ({
    kind: 'lines',
    lines: choices(session.current.model, session.world, FAULT_FREE).map((one) => plain(choiceSentence(one))),
  }),
  costs: costsView,
  moves: (session) => movesView(session),
  log: logView,
}

const TOPICS = [...Object.keys(VIEWS), 'votes', 'spans', 'tree', 'idea', 'code', 'flaw']

export const show: Command = {
  name: 'show',
  effect: 'observes',
  usage: `show ${Object.keys(VIEWS).join('|')}, show timeline from TIME, ${PICTURE_USAGE}, show idea, show code [NAME [summary]], show flaw [RULE=NAME]`,
  says: 'Shows the timeline, the state of every node, a picture of the cluster, the messages in flight, the disks, the client history, the properties, the possible next steps, the costs of the run, the numbered moves, the logs, the code of a handler or rule, or the change that a faulty rule makes.',
  example: 'show cluster',
  manualEntries: {
    timeline: 'A diagram of the messages so far. This is the default.',
    state: 'The variables of every node.',
    cluster: 'All nodes in one picture, with their roles, logs and faults.',
    network: 'The messages in flight.',
    disk: "Every node's disk, and whether each value is synced.",
    history: "The clients' requests and replies.",
    properties: "The protocol's properties, and what each one requires.",
    choices: 'The steps that can happen next without a fault.',
    moves: 'The possible moves, with numbers that commands such as `deliver 2` accept.',
    costs: 'The costs of the run so far, such as its messages.',
    log: "The nodes' logs, side by side.",
  },
  details: [
    'To draw a counterexample as one of these pictures, name it in the search, as in `explore show=log`.',
  ],
  shorthands: `${PICTURE_HELP} show code NAME inline prints the code as this cluster runs it, and show code NAME steps lists its steps, for Raft with the paper's numbers.`,
  run(session, words) {
    const topic = words[0] && { ...words[0], text: currentSetting(words[0].text) }
    const used = pictureWords(words) ?? { timeline: 3, code: 3, flaw: 2 }[topic?.text ?? ''] ?? 1
    const isPlain = topic === undefined || (TOPICS.includes(topic.text) && words.length <= used)
    const looked = isPlain ? null : readLook(session, textsOf(words), TOPICS)
    if (looked !== null) return showLook(session, looked)
    const what = topic === undefined ? 'timeline' : oneOf(topic, TOPICS, 'thing to show')
    if (!isPlain) throw surplusProblem(words[used]!, `show ${what}`)
    session.current
    const fromMs = what === 'timeline' ? startTimeMs(words) : undefined
    if (fromMs !== undefined) return { ...NOTHING, view: session.timelineView(fromMs), fromMs }
    if (what === 'spans') return { ...NOTHING, view: pictureView(session, words), fromMs: startTimeMs(words) }
    if (pictureWords(words) !== null) return { ...NOTHING, view: pictureView(session, words) }
    if (what === 'code') return { ...NOTHING, view: codeView(session, words) }
    if (what === 'flaw') return { ...NOTHING, view: variantView(session, words) }
    return { ...NOTHING, view: VIEWS[what]!(session) }
  },
  complete(session, [what, ...rest]) {
    if (what === undefined) return TOPICS
    if (what === 'code')
      return rest.length === 0 ? completeCode(session) : rest.length === 1 ? CODE_FORMS : []
    if (what !== 'flaw' && what !== 'timeline') return completePicture(session, what, rest)
    return rest.length > 0 ? [] : what === 'flaw' ? completeVariant(session) : ['from']
  },
}

export const look: Command = {
  name: 'LOOK',
  yields: true,
  effect: 'observes',
  usage: 'NODE | ROLE | [NODE] VARIABLE | TOPIC',
  says: 'Shows a node, who leads, a variable, or a topic of show. "status" is the whole cluster, and "messages" numbers the messages in flight.',
  example: 'status',
  accepts: (session, words) => isTopicLine(words) || readLook(session, textsOf(words), TOPICS) !== null,
  run(session, words, keyword) {
    const looked = readLook(session, textsOf(words), TOPICS)
    return looked === null ? show.run(session, words, keyword) : showLook(session, looked)
  },
  complete: () => [],
}

/** `show` is optional before a topic with its own arguments too, as in `timeline from 20ms`. */
function isTopicLine([first, second]: readonly Word[]): boolean {
  return TOPICS.includes(first!.text) && ['from', 'at'].includes(second?.text ?? '')
}

/** The numbered messages are a menu, which isn't saved. */
function showLook(session: Session, looked: Look): Result {
  if ('view' in looked) return { ...NOTHING, view: looked.view }
  if (looked.topic === 'network') return { ...NOTHING, view: showMessages(session), commands: [] }
  const topic = { text: looked.topic, column: 0 }
  return show.run(session, [topic], topic)
}

/**
 * Shows the logs side by side. If the nodes describe none, shows the disks, provided that a log is stored
 * there.
 */
function logView(session: Session): View {
  const { world } = session
  const cluster = clusterViewOf(session.current.model, world)
  const nodes = cluster.nodes.map((node) => ({
    ...node,
    values: node.values.filter(([name]) => name === 'log'),
  }))
  if (nodes.some(({ log, values }) => log !== null || values.length > 0)) return { ...cluster, nodes }
  if (Object.values(world.nodes).some(({ disk }) => Object.keys(disk.current.logs).length > 0))
    return diskView(session)
  return linesView('No node has a log. Try "show cluster" or "show disk".')
}

function diskView(session: Session): View {
  const rows = session.current.model.cluster.names.flatMap((name) => {
    const { current, survivors } = session.world.nodes[name]!.disk
    const facts = [...Object.entries(withoutHiddenFields(current.keys)), ...Object.entries(current.logs)]
    return facts.map(([key, value], i) => {
      const safe = survivors.every(
        (image) => brief(image.keys[key] ?? image.logs[key] ?? null) === brief(value),
      )
      return [
        { text: i === 0 ? name : '', tone: 'strong' as const },
        data(key),
        data(brief(value)),
        { ...label(safe ? 'synced' : 'not synced'), tone: safe ? ('dim' as const) : ('warn' as const) },
      ]
    })
  })
  return { kind: 'table', columns: ['node', 'key', 'value', ''], rows }
}

function historyView(session: Session): View {
  const rows = Object.values(session.world.clients)
    .flat()
    .map((op) => [
      { text: op.client, tone: 'strong' as const },
      data(bodyText(op.request as never)),
      { text: op.outcome === 'open' ? 'no response yet' : op.outcome },
      data(op.answer === null ? '' : bodyText(op.answer as never)),
    ])
  return { kind: 'table', columns: ['client', 'asked', 'outcome', 'answer'], rows }
}

/**
 * Counts each node's disk syncs and the messages that it sent to other nodes, including those at startup.
 * Ignores client traffic.
 */
function costsView(session: Session): View {
  const { model } = session.current
  const steps = [...firstBoot(model).moments, ...session.current.moments]
  const rows = model.cluster.names.map((name) => {
    const sent = steps
      .flatMap((m) => m.sent)
      .filter((e) => e.from === name && model.cluster.names.includes(e.to)).length
    const syncs = steps
      .flatMap((m) => m.wrote)
      .filter((w) => w.node === name && w.effect.kind === 'sync').length
    return [{ text: name, tone: 'strong' as const }, { text: String(sent) }, { text: String(syncs) }]
  })
  const total = (column: number) => String(rows.reduce((sum, row) => sum + Number(row[column]!.text), 0))
  return {
    kind: 'table',
    columns: ['node', 'messages sent', 'forced writes'],
    rows: [...rows, [{ ...label('all'), tone: 'dim' }, { text: total(1) }, { text: total(2) }]],
  }
}
