/** The layout shared by all screens, with a title bar above the body and key hints below it. */
import { Box } from 'ink'
import { memo, type ReactNode, use } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type Line, lineText, plain, toned } from '../../src/core/base/views/view.ts'
import { MenuContext } from '../hooks/menu.ts'
import { FrontContext, LoadingContext } from '../hooks/navigation.ts'
import { SizeContext } from '../hooks/room.ts'
import {
  footerLine,
  isRoomy,
  isTooSmall,
  noticeLines,
  ruleLine,
  titleLine,
  tooSmallLines,
} from '../lines/frame.ts'
import type { Binding } from '../terminal/keys.ts'
import { Menu } from './Menu.tsx'
import { Styled } from './Styled.tsx'

interface FrameProps {
  /** The breadcrumbs for the title bar, such as the lesson and its section. */
  readonly where: readonly string[]
  /** Text shown at the right end of the title bar. */
  readonly status?: string | Line
  /** The progress bar under the title (see `progressLine`). Defaults to a horizontal rule. */
  readonly progress?: Line
  /** A label in the bottom rule that describes the content below the viewport, or the selection. */
  readonly below?: string | Line
  /** The active key bindings. The first binding describes what Enter currently does. */
  readonly keys: readonly Binding[]
  readonly notice?: Line | null
  /** Whether `below` reports work in progress, which a notice must not hide. */
  readonly isBusy?: boolean
  /** Whether the body is made of panes, whose borders replace both rules. Its height is then `paneHeight`. */
  readonly hasPanes?: boolean
  /** A prompt or question shown between the body and the footer. Pass its height to `useRoom`. */
  readonly bar?: ReactNode
  /** Whether the body also gets the rows of the title bar and the footer. Pass it to `useRoom` too. */
  readonly isFull?: boolean
  readonly children: ReactNode
}

export function Frame(props: FrameProps) {
  const size = use(SizeContext)
  const { columns: width, rows } = size
  const menu = use(FrontContext) > 0 ? use(MenuContext) : null
  if (isTooSmall(size))
    return (
      <Box flexDirection="column" width={width} height={rows}>
        <Lines lines={tooSmallLines(size)} />
      </Box>
    )
  const { where, status = '', progress = ruleLine('', width), below = '', notice = null } = props
  const hasRules = isRoomy(size) && props.hasPanes !== true
  const { isFull = false } = props
  const statusText = typeof status === 'string' ? status : lineText(status)
  const belowText = typeof below === 'string' ? below : lineText(below)
  const label = isFull ? [t('Esc leaves'), statusText, belowText].filter(Boolean).join(' · ') : below
  const footer = use(LoadingContext) ? toned('dim', ` ${t('Loading…')}`) : footerLine(props.keys, width)
  const noticeRows = notice === null ? [] : noticeLines(notice, width)
  return (
    <Box flexDirection="column" width={width} height={rows}>
      <Box flexDirection="column" flexShrink={0}>
        {!isFull && (
          <Styled
            line={titleLine(
              where,
              typeof status !== 'string' ? status : status === '' ? [] : toned('dim', status),
              width,
            )}
          />
        )}
        {hasRules && <Styled line={progress} />}
      </Box>
      <Box flexDirection="column" flexGrow={1} overflowY="hidden">
        <Box flexDirection="column" flexShrink={0}>
          {props.children}
        </Box>
      </Box>
      <Box flexDirection="column" flexShrink={0}>
        {menu !== null ? (
          <Menu menu={menu} />
        ) : (
          <>
            <Lines lines={noticeRows} />
            {hasRules && (noticeRows.length === 0 || props.isBusy) && (
              <Styled line={ruleLine(label, width)} />
            )}
            {props.bar}
            {!isFull && <Styled line={footer} />}
          </>
        )}
      </Box>
    </Box>
  )
}

/** Renders lines stacked vertically and aligned left. */
export const Lines = memo(function Lines({ lines }: { readonly lines: readonly Line[] }) {
  return lines.map((line, i) => <Styled key={i} line={line.length === 0 ? plain(' ') : line} />)
})
