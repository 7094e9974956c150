/** Moves a figure's open commands above its picture, so that a run's result appears right below Run. */
import { el } from '../page/element.ts'
import type { CellControls } from './cellControls.ts'

/** They go back when the reader closes them. A notebook's commands are above the picture anyway. */
export function raiseCommands({ figure, status, runButton, takeOverButton }: CellControls): void {
  const { commands, body } = figure
  const home = commands.parentElement!
  commands.open = true
  if (home.matches('.fig-source')) return
  const focused = commands.querySelector<HTMLElement>(':focus')
  const holder = el('div', 'fig-source fig-folds', commands)
  body.before(holder)
  runButton.parentElement!.append(status)
  focused?.focus({ preventScroll: true })
  const lower = (): void => {
    if (commands.open) return
    commands.removeEventListener('toggle', lower)
    home.append(commands)
    takeOverButton.before(status)
    holder.remove()
  }
  commands.addEventListener('toggle', lower)
}
