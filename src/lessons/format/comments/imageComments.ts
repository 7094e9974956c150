/**
 * Removes what an image's file says but its picture doesn't show. Each function takes and returns the file as Latin-1,
 * which maps each byte to one character.
 */

const PNG_SIGNATURE_BYTES = 8
/** A chunk has its length and type before its data, and a checksum after it. */
const PNG_CHUNK_BYTES = 12
const PNG_METADATA = ['tEXt', 'zTXt', 'iTXt', 'eXIf']

export function stripPng(file: string): string {
  let stripped = file.slice(0, PNG_SIGNATURE_BYTES)
  for (let at = PNG_SIGNATURE_BYTES; at < file.length;) {
    const chunk = file.slice(at, at + PNG_CHUNK_BYTES + readNumber(file.slice(at, at + 4)))
    if (!PNG_METADATA.includes(chunk.slice(4, 8))) stripped += chunk
    at += chunk.length
  }
  return stripped
}

/** The markers of Exif or XMP, of IPTC, and of a comment. */
const JPEG_METADATA = ['\xff\xe1', '\xff\xed', '\xff\xfe']
const JPEG_SCAN = '\xff\xda'
/** Exif's entry for the orientation, in either byte order. */
const ORIENTATION = /^.{4}Exif.*?(?:\x01\x12\0\x03\0\0\0\x01\0(.)|\x12\x01\x03\0\x01\0\0\0(.))/s

/** Keeps the orientation, without which a phone's photo would lie on its side. */
export function stripJpeg(file: string): string {
  let [stripped, at] = [file.slice(0, 2), 2]
  while (file[at] === '\xff' && !file.startsWith(JPEG_SCAN, at)) {
    const segment = file.slice(at, at + 2 + readNumber(file.slice(at + 2, at + 4)))
    const [, bigEndian, orientation = bigEndian] = ORIENTATION.exec(segment) ?? []
    if (!JPEG_METADATA.includes(segment.slice(0, 2))) stripped += segment
    else if (orientation !== undefined) stripped += writeOrientation(orientation)
    at += segment.length
  }
  return stripped + file.slice(at)
}

/** Returns an Exif segment that has only this entry. */
function writeOrientation(value: string): string {
  const header = '\xff\xe1\0\x22Exif\0\0MM\0\x2a\0\0\0\x08'
  return `${header}\0\x01\x01\x12\0\x03\0\0\0\x01\0${value}\0\0\0\0\0\0`
}

const SVG_TAG = /<(\/?)([\w:-]+)(?:"[^"]*"|'[^']*'|[^"'>])*>/g
/** A definition is drawn where it is used, even if its own element is hidden. */
const UNSEEN_TAG = /^<(?:metadata\b|(?!svg\b|symbol\b|defs\b).*["';\s]display(?:=["']|: *)none)/s

/** Drops the metadata, the hidden layers, and the editable copy of the diagram that draw.io stores in `content`. */
export function stripSvg(file: string): string {
  let [stripped, at, depth] = ['', 0, 0]
  for (const { 0: tag, 1: slash, 2: name, index } of file.matchAll(SVG_TAG)) {
    const isHidden = depth > 0 || UNSEEN_TAG.test(tag)
    if (depth === 0) stripped += file.slice(at, index)
    if (!isHidden) stripped += name === 'svg' ? tag.replace(/\scontent="[^"]*"/, '') : tag
    else if (!tag.endsWith('/>')) depth += slash ? -1 : 1
    at = index + tag.length
  }
  return stripped + file.slice(at)
}

function readNumber(bigEndian: string): number {
  return [...bigEndian].reduce((sum, byte) => sum * 256 + byte.charCodeAt(0), 0)
}
