/** Finds and rewrites the declared drawings in a lesson's prose, where they stay so that they aren't cells. */
import { Lexer, type Tokens } from 'marked'
import type { DeclaredDrawing } from '../../../core/draw/declared/declaredDrawing.ts'
import { drawingIn } from '../../../core/draw/declared/parseDrawing.ts'
import type { Part } from '../lesson.ts'

interface DrawingBlock {
  readonly drawing: DeclaredDrawing
  /** The source, including its fences. */
  readonly block: string
  readonly line: number
}

const FENCE = /(?:```|~~~) *(?:flow|lanes)\s/

/** Replaces the fenced block of each drawing. Lines count from 0. */
export function replaceDrawings(markdown: string, replace: (found: DrawingBlock) => string): string {
  if (!FENCE.test(markdown)) return markdown
  let [done, rest] = ['', markdown]
  for (const token of new Lexer().blockTokens(markdown, [])) {
    const drawing = token.type === 'code' ? drawingIn(token as Tokens.Code) : null
    const block = token.raw.trim()
    const at = rest.indexOf(block)
    if (at < 0) continue
    const line = markdown.slice(0, markdown.length - rest.length + at).split('\n').length - 1
    done += rest.slice(0, at) + (drawing === null ? block : replace({ drawing, block, line }))
    rest = rest.slice(at + block.length)
  }
  return done + rest
}

export function drawingsOf(part: Part): DrawingBlock[] {
  const found: DrawingBlock[] = []
  if (part.kind === 'prose')
    replaceDrawings(part.markdown, (one) => {
      found.push({ ...one, line: part.line + one.line })
      return one.block
    })
  return found
}
