/** Renders a page of the manual, or one of its sections, for the terminal. */
import type { Line } from '../../../src/core/base/views/view.ts'
import { lex } from '../../../src/core/draw/markdown/lexer.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { applyEdits, placeTokens, unlink } from '../../../src/core/draw/markdown/placeTokens.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { anchorOf, plainHeading } from '../../../src/lessons/format/structure/headings.ts'
import { followLink, type ManualPage } from '../../../src/lessons/manual/manualPage.ts'
import { UsageProblem } from '../../errors.ts'

export function renderPage(page: ManualPage, anchor: string | undefined, width: number): Line[] {
  const markdown = anchor === undefined ? page.markdown : selectSections(page, anchor)
  return renderMarkdown(nameTopics(markdown, page), width)
}

/** Returns each section with this anchor, including its subsections. */
function selectSections({ topic, markdown }: ManualPage, anchor: string): string {
  let openDepth: number | null = null
  const selected = lex(markdown).filter((token) => {
    if (token.type === 'heading' && (openDepth === null || token['depth'] <= openDepth))
      openDepth = anchorOf(plainHeading(token['text'])) === anchor ? token['depth'] : null
    return openDepth !== null
  })
  if (selected.length === 0)
    throw new UsageProblem(
      `the page ${topic} has no section "${anchor}"`,
      `${programName()} manual ${topic} prints all of it`,
    )
  return selected.map(({ raw }) => raw).join('')
}

/** A terminal can't follow a link to another page, so the command's words follow the link's text. */
function nameTopics(markdown: string, page: ManualPage): string {
  const edits = placeTokens(markdown, lex(markdown)).flatMap((placed) => {
    const target = placed.token.type === 'link' ? followLink(page, placed.token['href']) : null
    if (target === null) return []
    return unlink(markdown, placed, target.topic === page.topic ? '' : ` (\`manual ${target.topic}\`)`)
  })
  return applyEdits(markdown, edits)
}
