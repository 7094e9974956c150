/** Chooses the key hints in the debugger's footer, which depend on the view and on the selection. */
import { t } from '../../../src/core/base/text/language.ts'
import {
  type ActionOf,
  type Binding,
  type KeyLabels,
  relabelBindings,
  shownKey,
} from '../../terminal/keys.ts'
import type { DebuggerBody } from './debuggerBody.ts'
import type { DebuggerState } from './debuggerState.ts'

export function debuggerKeys(state: DebuggerState, { board }: DebuggerBody): readonly Binding[] {
  if (board.sliderKeys !== null) return board.sliderKeys
  const { walk, at } = state.open.trace
  const isAtEnd = at === walk.steps.length && at > 0 && !state.watches
  const isScrolling = state.views.current !== 'board'
  const hasSelection = board.selected !== null

  const bindings = relabelBindings('world', {
    ...viewLabels(state),
    act: enterLabel(state),
    right: isAtEnd ? t('step back') : t('step'),
    ...(isScrolling && { up: t('scroll') }),
    ...(hasSelection && board.labels),
  })
  const shown: KeyLabels<'world'> = {
    power: walk.nodes.length === 1 ? '1' : `1-${Math.min(9, walk.nodes.length)}`,
    ...(isAtEnd && { right: '←' }),
    ...(isScrolling && { up: '↑↓' }),
  }
  return ([...hintedActions(state, hasSelection), 'back', 'menu'] as const).flatMap((action) =>
    bindings
      .filter((binding) => binding.action === action)
      .map((binding) => ({ ...binding, shown: shown[action] ?? shownKey(binding) })),
  )
}

/** Enter has a hint only in a tour. An empty label hides a hint. */
function enterLabel({ tour, isPartOver }: DebuggerState): string {
  if (tour === undefined) return ''
  return isPartOver ? tour.button : t('Skip to the result')
}

/** Labels each key that toggles with what it leads to, and hides those that this trace doesn't support. */
function viewLabels({ open, views, playback }: DebuggerState): KeyLabels<'world'> {
  const { run, codeAt } = open.trace.walk
  return {
    play: playback.isPlaying ? t('pause') : t('play'),
    timeline: views.current === 'timeline' ? t('board') : t('timeline'),
    code: views.current === 'code' ? t('board') : t('code'),
    edit: t('edit'),
    ...(run === undefined && { play: '', edit: '' }),
    ...(codeAt === undefined && { code: '' }),
  }
}

function hintedActions({ views, watches }: DebuggerState, hasSelection: boolean): ActionOf<'world'>[] {
  if (views.current === 'timeline') return ['right', 'timeline', 'code', 'play']
  if (views.current === 'state') return ['right', 'up', 'timeline', 'code']
  if (views.current === 'code') return ['right', 'up', 'code', 'edit', 'play']
  if (hasSelection) return ['act', 'break', 'up', 'right', 'play', 'timeline']
  if (watches) return ['act', 'play', 'power', 'up', 'request', 'right', 'timeline']
  return ['right', 'up', 'timeline', 'code', 'play']
}
