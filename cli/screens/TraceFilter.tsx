/** The screen for filtering a trace by node or by message type, or for showing only its faults. */
import { useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { Frame } from '../components/Frame.tsx'
import { Page } from '../components/Page.tsx'
import type { Walk } from '../course/walk.ts'
import { useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useRoom } from '../hooks/room.ts'
import { useTop } from '../hooks/scroll.ts'
import { markSelected } from '../lines/panes.ts'
import { NO_FILTER, type TimelineFilter } from '../lines/trace/timeline.ts'
import { relabelBindings } from '../terminal/keys.ts'

interface Item {
  readonly kind: 'faults' | 'node' | 'type'
  readonly name: string
}

interface TraceFilterProps {
  readonly where: readonly string[]
  readonly walk: Walk
  readonly filter: TimelineFilter
  /** Called immediately after each change. */
  readonly changed: (filter: TimelineFilter) => void
}

export function TraceFilter({ where, walk, filter: first, changed }: TraceFilterProps) {
  const { width, height } = useRoom()
  const { back } = useNavigation()
  const [filter, setFilter] = useState(first)
  const [at, setAt] = useState(0)
  const types = [...new Set(walk.steps.flatMap((step) => step.types))].sort()
  const items: readonly Item[] = [
    { kind: 'faults', name: t('faults only') },
    ...walk.nodes.map((name) => ({ kind: 'node', name }) as const),
    ...types.map((name) => ({ kind: 'type', name }) as const),
  ]
  const item = items[at]!
  const change = (next: TimelineFilter): void => {
    setFilter(next)
    changed(next)
  }

  useKeys('filter', {
    toggle: () => change(toggleEntry(filter, item)),
    only: () => change(only(filter, item, items)),
    all: () => change({ ...NO_FILTER, zoom: filter.zoom }),
    up: () => setAt(Math.max(0, at - 1)),
    down: () => setAt(Math.min(items.length - 1, at + 1)),
    back,
  })

  const rows = items.flatMap((one, i): { readonly line: Line; readonly item?: Item }[] => {
    const isFirst = one.kind !== 'faults' && items[i - 1]?.kind !== one.kind
    const heading = { line: toned('dim', ` ${one.kind === 'node' ? t('nodes') : t('messages')}`) }
    const line = plain(`${one === item ? ' ▸ ' : '   '}${isOn(filter, one) ? '[x]' : '[ ]'} ${one.name}`)
    return [
      ...(isFirst ? [heading] : []),
      { line: one === item ? markSelected(line, width) : line, item: one },
    ]
  })
  const top = useTop(
    rows.findIndex((row) => row.item === item),
    rows.length,
    height,
  )
  return (
    <Frame
      where={where}
      keys={relabelBindings('filter', { toggle: isOn(filter, item) ? t('hide') : t('show') })}
    >
      <Page lines={rows.map(({ line }) => line)} top={top} height={height} margin={0} />
    </Frame>
  )
}

/** The field of the filter that holds the hidden items of each kind. */
const HIDDEN = { node: 'hiddenNodes', type: 'hiddenTypes' } as const

function isOn(filter: TimelineFilter, { kind, name }: Item): boolean {
  if (kind === 'faults') return filter.faultsOnly
  return !filter[HIDDEN[kind]].has(name)
}

function toggleEntry(filter: TimelineFilter, { kind, name }: Item): TimelineFilter {
  if (kind === 'faults') return { ...filter, faultsOnly: !filter.faultsOnly }
  const hidden = new Set(filter[HIDDEN[kind]])
  if (!hidden.delete(name)) hidden.add(name)
  return { ...filter, [HIDDEN[kind]]: hidden }
}

/** Returns a filter that hides all other items of the same kind. */
function only(filter: TimelineFilter, item: Item, items: readonly Item[]): TimelineFilter {
  const others = new Set(items.filter((one) => one.kind === item.kind && one !== item).map((one) => one.name))
  if (item.kind === 'faults') return { ...filter, faultsOnly: true }
  return { ...filter, [HIDDEN[item.kind]]: others }
}
