/** Removes an author's comments from a file that is about to be published. */
import { extname } from 'node:path'
import { FRONT_MATTER } from '../../../core/base/formats/frontMatter.ts'
import { stripYamlComments } from '../../../core/base/yaml/stripYamlComments.ts'
import { dropComments, stripComments } from '../../../core/draw/markdown/comments.ts'
import { lexBlocks } from '../../../core/draw/markdown/lexer.ts'
import { readCourseFile, readCourseText } from '../../../host/files/courseFiles.ts'
import { stripCellComments } from './cellComments.ts'
import { stripJpeg, stripPng, stripSvg } from './imageComments.ts'

/** Returns the file's contents without their comments, if it is Markdown, YAML, XML, HTML, SVG, PNG or JPEG. */
export function readPublicFile(path: string): Buffer {
  return stripFile(path, readCourseFile(path))
}

const STRIP_BYTES: { readonly [extension: string]: (file: string) => string } = {
  '.png': stripPng,
  '.jpg': stripJpeg,
  '.jpeg': stripJpeg,
  '.svg': (file) => stripSvg(stripMarkup(file)),
  '.xml': stripMarkup,
  '.htm': stripMarkup,
  '.html': stripMarkup,
}

function stripMarkup(markup: string): string {
  return markup.replace(/(<!\[CDATA\[.*?\]\]>)|<!--.*?-->/gs, '$1')
}

export function stripFile(name: string, bytes: Buffer): Buffer {
  const extension = extname(name).toLowerCase()
  const strip = STRIP_BYTES[extension]
  // Latin-1 maps each byte to one character, so the file keeps its encoding.
  if (strip !== undefined) return Buffer.from(strip(bytes.toString('latin1')), 'latin1')
  if (!/^\.(?:md|markdown|ya?ml)$/.test(extension)) return bytes
  const text = readCourseText(name, bytes).replace(/\r\n?/g, '\n')
  const stripped = extension.startsWith('.y') ? stripYaml(text) : stripDocument(text)
  if (stripped === text) return bytes
  const mark = bytes.toString('utf8', 0, 3) === '\ufeff' ? '\ufeff' : ''
  return Buffer.from(mark + (bytes.includes('\r\n') ? stripped.replaceAll('\n', '\r\n') : stripped))
}

export function stripYaml(text: string): string {
  return stripYamlComments(text, dropComments)
}

/** Covers the front matter, the prose and the cells of a Markdown file with Unix line endings. */
export function stripDocument(text: string): string {
  const [front = ''] = FRONT_MATTER.exec(text) ?? []
  const body = stripComments(text.slice(front.length))
  let [stripped, at] = [stripYaml(front), 0]
  for (const token of lexBlocks(body)) {
    const from = body.indexOf(token.raw, at)
    if (from < 0) continue
    stripped += body.slice(at, from) + stripBlock(token)
    at = from + token.raw.length
  }
  return stripped + body.slice(at)
}

function stripBlock({
  type,
  raw,
  ...fence
}: {
  type: string
  raw: string
  lang?: string | undefined
}): string {
  if (type === 'html' && /^<!--\s*solution/.test(raw))
    return raw.replace(/.*?(?=\s*-->)/s, (lines) => `<!--${stripCellComments('scenario', lines.slice(4))}`)
  const [, start, text, end] = /^(.*\n)([\s\S]*)(\n *(?:`{3,}|~{3,})\s*)$/.exec(raw) ?? []
  if (type !== 'code' || text === undefined) return raw
  const [kind = ''] = (fence.lang ?? '').toLowerCase().split(/\s/)
  return start + stripCellComments(kind, text) + end
}
