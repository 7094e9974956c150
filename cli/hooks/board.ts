/** A hook for the selection on the board, and for the keys that move it and act on it. */
import { useMemo, useState } from 'react'
import { phrase, t } from '../../src/core/base/text/language.ts'
import type { LiveNode } from '../../src/core/base/views/liveView.ts'
import { type Line, toned } from '../../src/core/base/views/view.ts'
import { POWER_VERBS } from '../../src/core/draw/live/paintTiles.ts'
import { textWidth } from '../../src/core/draw/wrap.ts'
import type { Offer } from '../../src/lessons/run/puzzle/puzzle.ts'
import type { CrashSlider } from '../lines/board/crashPane.ts'
import {
  type BoardMove,
  followPiece,
  nextNodePiece,
  nextPiece,
  type Option,
  type Piece,
  piecesOf,
} from '../lines/board/pieces.ts'
import { relabelBindings } from '../terminal/keys.ts'
import type { MenuEntry } from '../terminal/menu.ts'
import { useKeys } from './keys.tsx'
import { useMenu } from './menu.ts'
import type { Notify } from './notice.ts'
import { useRoom } from './room.ts'

/** The piece that the learner last selected, which a later position may no longer have. */
export type Mark = readonly [piece: Piece | null, setPiece: (piece: Piece | null) => void]

interface BoardProps<Act extends BoardMove> {
  readonly nodes: readonly Pick<LiveNode, 'name' | 'side' | 'mood'>[]
  readonly offers: readonly Offer<Act>[]
  readonly mark: Mark
  /** Whether nothing is selected without a mark. Otherwise something always is, and idle tiles are skipped. */
  readonly isOptional: boolean
  play(move: Act): void
  readonly notify: Notify
}

/** The menu may cut a longer label. */
const MENU_WIDTH = 32

export function useBoard<Act extends BoardMove>({
  nodes,
  offers,
  mark: [mark, setMark],
  isOptional,
  notify,
  ...props
}: BoardProps<Act>) {
  const showMenu = useMenu()
  const { width } = useRoom()
  const [slider, setSlider] = useState<CrashSlider<Act> | null>(null)
  const pieces = useMemo(() => piecesOf(nodes, offers, isOptional), [offers])
  const isDown = (node: string): boolean => nodes.some(({ name, mood }) => name === node && mood === 'down')
  const selected = isOptional && mark === null ? null : followPiece(pieces, mark, isDown)

  const play = (move: Act): void => {
    // A timer that has fired is a new one, even if it is set again.
    setMark(selected?.kind === 'timer' ? { ...selected, key: '' } : selected)
    setSlider(null)
    props.play(move)
  }
  const choose = (option: Option<Act>): void => {
    if (!('options' in option)) play(option)
    else if (!option.effects?.length) showMenu({ title: option.label, entries: option.options.map(entryOf) })
    else {
      const points = [...Map.groupBy(option.options as readonly Act[], ({ crash }) => crash!.after).values()]
      const title = selected?.kind === 'node' ? option.label : `${option.label}: ${selected?.label}`
      setSlider({ title, effects: option.effects, points, point: 0, disk: 0 })
    }
  }
  const entryOf = (option: Option<Act>): MenuEntry => ({
    says: 'options' in option ? `${option.label}…` : option.label,
    detail: textWidth(option.label) > MENU_WIDTH ? option.label : undefined,
    key: option === selected?.breaks ? 'x' : undefined,
    ...('options' in option && !option.effects?.length
      ? { entries: option.options.map(entryOf) }
      : { run: () => choose(option) }),
  })

  const disks = slider?.points[slider.point] ?? []
  const slide = (by: number) => (): void =>
    setSlider({
      ...slider!,
      point: Math.max(0, Math.min(slider!.points.length - 1, slider!.point + by)),
      disk: 0,
    })
  useKeys(
    'partway',
    {
      crash: () => play(disks[slider!.disk]!),
      up: slide(-1),
      down: slide(1),
      disk: () => setSlider({ ...slider!, disk: (slider!.disk + 1) % disks.length }),
      back: () => setSlider(null),
    },
    { isActive: slider !== null, isModal: true },
  )

  const select = (by: 1 | -1) => (): void => setMark(nextPiece(pieces, selected, by))
  const { kind, main = null, breaks = null, more = [] } = selected ?? {}
  const { mood = 'plain' } = nodes.find(({ name }) => name === selected?.at) ?? {}
  const power = kind === 'node' ? t(POWER_VERBS[mood] ?? phrase('crash')) : t('lose')
  const own = main === breaks ? power : main && 'options' in main ? t('moves') : t('do it')
  const verb = kind === 'message' ? t('deliver') : kind === 'timer' ? t('fire') : own
  return {
    pieces,
    selected,
    slider,
    /** The handlers of the keys that all boards share. */
    actions: {
      act: () =>
        main ? choose(main) : notify(selected ? blockedWords(selected) : t('There is no move to make.')),
      break: () =>
        breaks
          ? play(breaks)
          : notify(t('x loses the selected message, or crashes the selected node if it may crash.')),
      up: select(-1),
      down: select(1),
      next: () => setMark(nextNodePiece(pieces, selected, 1)),
      previous: () => setMark(nextNodePiece(pieces, selected, -1)),
    },
    /** The footer's labels for those keys. */
    labels: { act: main ? verb : '', break: breaks && breaks !== main ? power : '' },
    /** The footer while the power failure slides. */
    sliderKeys: slider && relabelBindings('partway', { disk: disks.length > 1 ? t('another disk') : '' }),
    /** The selection's entries in the menu. */
    moves: (): MenuEntry[] =>
      more.toSpliced(kind === 'node' ? 0 : more.length, 0, ...(breaks ? [breaks] : [])).map((option) => ({
        ...entryOf(option),
        group: selected!.label,
      })),
    /** The label of the rule above the footer. */
    caption: selected === null || slider !== null ? null : captionOf(selected, width - 8),
  }
}

/** Returns the footer's hint for the digits: those that bring a node back, if any do, or else those that crash one. */
export function powerHint(
  nodes: readonly Pick<LiveNode, 'name' | 'mood'>[],
  pieces: readonly Piece[],
): { readonly shown: string; readonly label: string } {
  const switches = nodes.slice(0, 9).flatMap(({ name, mood }, i) => {
    const hasPower = pieces.some(({ kind, at, breaks }) => kind === 'node' && at === name && breaks)
    return hasPower ? { digit: i + 1, verb: POWER_VERBS[mood] } : []
  })
  const verb = switches.find((one) => one.verb !== undefined)?.verb
  const digits = switches.filter((one) => one.verb === verb).map(({ digit }) => digit)
  const isRange = digits.length > 1 && digits.at(-1)! - digits[0]! === digits.length - 1
  return {
    shown: isRange ? `${digits[0]}-${digits.at(-1)}` : digits.join(' '),
    label: digits.length === 0 ? '' : t(verb ?? phrase('crash')),
  }
}

function blockedWords({ kind, label }: Piece): string {
  return kind === 'message'
    ? t("“{label}” can't be delivered now", { label })
    : t("“{label}” can't fire now", { label })
}

/** Spells out what Enter does and, if that fits in `width`, what else the menu offers. */
function captionOf(piece: Piece, width: number): Line {
  const { kind, label, main, more } = piece
  if (main === null) return toned('you', kind === 'node' ? label : blockedWords(piece))
  const own = toned('you', main.label)
  if (kind === 'node' && 'options' in main && !main.effects)
    return [...own, ...toned('dim', `: ${main.options.map((option) => option.label).join(' · ')}`)]
  if (kind === 'node' || more.length === 0) return own
  const offer = ` ── ${t('in the menu: {move}', { move: more[0]!.label })}`
  return textWidth(main.label + offer) <= width ? [...own, ...toned('dim', offer)] : own
}
