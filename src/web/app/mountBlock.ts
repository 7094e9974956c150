/** The entry point of the bundle `app`, which adds the controls to a `ts app` block. Only a page with one loads it. */
import { messageOf } from '../../core/base/errors.ts'
import { fromPool } from '../../core/base/views/pool.ts'
import type { BlockData } from '../../teaching/figure/app/shownBlock.ts'
import type { LessonRecord } from '../lesson/lessonRecord.ts'
import { WORDS } from '../lesson/words.ts'
import { button, el } from '../page/element.ts'
import { loadBundle } from '../page/loadBundle.ts'
import { AppFigure } from './appFigure.ts'
import type { BlockControls } from './blockControls.ts'
import type { LiveBlock } from './liveBlock.ts'
import './app.css'

export function mountBlock(element: HTMLElement, record: LessonRecord): void {
  const data = fromPool(JSON.parse(element.querySelector('script')!.textContent)) as BlockData
  const code = element.querySelector<HTMLElement>('.fig-source > div')!
  const createStatus = (): HTMLElement => el('span', { className: 'status', role: 'status' })
  const [status, footerStatus] = [createStatus(), createStatus()]
  let live: LiveBlock | undefined
  const withLive = async (report: HTMLElement, action: (block: LiveBlock) => unknown): Promise<void> => {
    try {
      if (live === undefined) {
        report.textContent = WORDS.loading
        const bundle = await loadBundle<typeof import('./liveBlock.ts')>('appCells')
        live ??= new bundle.LiveBlock(controls, record)
        report.textContent = ''
      }
      await action(live)
    } catch (error) {
      report.textContent = messageOf(error)
    }
  }
  const controls: BlockControls = {
    data,
    element,
    code,
    status,
    footerStatus,
    figure: new AppFigure(code),
    runButton: button(WORDS.run, () => withLive(status, (block) => block.runOrStop()), 'tool run'),
    editButton: button(WORDS.edit, () => withLive(status, (block) => block.editOrReset()), 'tool'),
    takeOverButton: button(
      WORDS.takeOver,
      () => withLive(footerStatus, (block) => block.takeOverOrReturn()),
      'take-over',
    ),
  }
  const { figure } = controls
  const footer = el('div', 'fig-footer', footerStatus, controls.takeOverButton)
  figure.onCheck = () => {
    footer.hidden = figure.position === null
  }
  figure.show(data.block)
  code.after(el('div', 'tools', controls.runButton, controls.editButton, status))
  element.append(figure.element, footer)
  element.classList.add('is-mounted')
  if (record.editOf(data.id) !== undefined) void withLive(status, (block) => block.edit(false))
}
