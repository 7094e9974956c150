/** The field in which a node that stands for another program names that program's state. It is never displayed. */
export const HIDDEN_FIELD = '$history'

export function withoutHiddenField<State>(state: State): State {
  if (typeof state !== 'object' || state === null || !(HIDDEN_FIELD in state)) return state
  const { [HIDDEN_FIELD]: _, ...shown } = state
  return shown as State
}
