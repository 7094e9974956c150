/** The screen of `project run`, whose keys kill, restart, pause and partition real processes, and move shards. */
import { useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import type { Member } from '../../../src/systems/runtime/index.ts'
import { Frame, Lines } from '../../components/Frame.tsx'
import { useKeys } from '../../hooks/keys.tsx'
import { useMenu } from '../../hooks/menu.ts'
import { useNavigation } from '../../hooks/navigation.ts'
import { type Notify, useNotice } from '../../hooks/notice.ts'
import { useRoom } from '../../hooks/room.ts'
import { useStore } from '../../hooks/store.ts'
import { storePage } from '../../lines/store/storePage.ts'
import { relabelBindings } from '../../terminal/keys.ts'
import type { MenuEntry } from '../../terminal/menu.ts'
import type { StoreModel } from './storeModel.ts'

type Cluster = StoreModel['cluster']

/** `choice` says how many servers there are, and why. */
export function RunningStore({ model, choice }: { readonly model: StoreModel; readonly choice: string }) {
  const { cluster, servers, events } = useStore(model)
  const { members } = cluster
  const { width, height } = useRoom()
  const { back } = useNavigation()
  const showMenu = useMenu()
  const [notice, notify] = useNotice()
  const [selected, select] = useState(0)
  const member = members[selected]!
  const { shards, shardActions, shardLabels } = useShards(model, member, notify)
  const hasShards = shards !== undefined

  const partition = (): void => {
    if (members.length === 1) notify(t('A partition needs more than one server.'))
    else cluster.setCutOff(member, !cluster.cutOff.has(member))
  }
  const moves = (): MenuEntry[] => movesOf(member, cluster, partition)
  useKeys(
    'store',
    {
      ...shardActions,
      moves: () => showMenu({ title: t('Moves'), entries: moves() }),
      crash: () => killOrRestart(member),
      left: () => select(indexBeside(member, cluster, -1)),
      right: () => select(indexBeside(member, cluster, 1)),
      partition,
      number({ name }) {
        const index = Number(name) - 1
        const numbered = members[index]
        if (numbered === undefined)
          return notify(t('There is no server {node}.', { node: hasShards ? name : `n${name}` }))
        select(index)
        killOrRestart(numbered)
      },
      back,
    },
    { says: shardLabels, moves },
  )

  const node = member.name
  const keys = relabelBindings('store', {
    crash: member.state === 'down' ? t('restart {node}', { node }) : t('kill {node}', { node }),
    left: members.length === 1 ? '' : t('select'),
    menu: hasShards ? t('shards and more') : t('more'),
  })
  return (
    <Frame where={[t('Your store')]} status={choice} keys={keys} notice={notice}>
      <Lines lines={storePage({ servers, selected, events, shards }, width, height)} />
    </Frame>
  )
}

/** Tracks the selected shard, and moves it. `shards` is undefined if the store has only one group. */
function useShards(model: StoreModel, member: Member, notify: Notify) {
  const { cluster, owners, moving } = model
  const { groups } = cluster
  const [shard, select] = useState(0)
  const hasShards = groups.length > 1
  // The shard goes to the selected server's group or, if it is there already, to the next.
  const own = cluster.groupOf(member)
  const destination = owners[shard] === own ? (own + 1) % groups.length : own

  const withShards = (act: () => void): void => {
    if (hasShards) act()
    else notify(t('One group has no shards. After stage 8, start the store with --groups 2.'))
  }
  const move = (): void => {
    if (moving.has(shard)) notify(t('Shard {shard} is still moving.', { shard }))
    else void model.move(shard, destination)
  }
  return {
    shards: hasShards ? { groups, owners, moving, selected: shard } : undefined,
    shardActions: {
      nextShard: () => withShards(() => select((shard + 1) % owners.length)),
      previousShard: () => withShards(() => select((shard + owners.length - 1) % owners.length)),
      move: () => withShards(move),
    },
    shardLabels: hasShards
      ? { move: t('Move shard {shard} to group {group}', { shard, group: destination }) }
      : { nextShard: '', previousShard: '' },
  }
}

function killOrRestart(member: Member): void {
  if (member.state === 'down') void member.start()
  else void member.kill()
}

/** Returns the index of the server whose tile is next to `member`'s. Those that are cut off are drawn last. */
function indexBeside(member: Member, { members, cutOff }: Cluster, by: 1 | -1): number {
  const drawn = members.toSorted((a, b) => Number(cutOff.has(a)) - Number(cutOff.has(b)))
  const neighbor = drawn.at((drawn.indexOf(member) + by) % drawn.length) ?? member
  return members.indexOf(neighbor)
}

/** Lists the menu's entries for one server. */
function movesOf(member: Member, { members, cutOff }: Cluster, partition: () => void): MenuEntry[] {
  const { state, name } = member
  const power = state === 'down' ? t('Restart it') : t('Kill it with SIGKILL')
  const entries: MenuEntry[] = [{ key: 'x', says: power, run: () => killOrRestart(member) }]
  if (state === 'up') entries.push({ says: t('Pause it with SIGSTOP'), run: () => member.pause() })
  if (state === 'paused') entries.push({ says: t('Resume it'), run: () => member.resume() })
  if (members.length > 1) {
    const says = cutOff.has(member) ? t('Reconnect it') : t('Cut it off from the others')
    entries.push({ key: '|', says, run: partition })
  }
  return entries.map((entry) => ({ ...entry, group: name }))
}
