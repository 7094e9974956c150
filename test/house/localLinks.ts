/** Finds the links and images in a Markdown text that point into the repository. */
import { marked } from 'marked'

/** `file` is relative to the page, and empty for a link within the page. */
export function localLinks(markdown: string): { file: string; anchor: string | undefined }[] {
  const targets: string[] = []
  marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'link' || token.type === 'image') targets.push(token.href)
  })
  return targets
    .filter((target) => !/^[a-z]+:/.test(target))
    .map((target) => ({ file: target.split('#')[0]!, anchor: target.split('#')[1] }))
}
