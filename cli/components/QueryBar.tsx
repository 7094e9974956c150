/** The search input shown above the footer. */
import { use } from 'react'
import { plain, toned } from '../../src/core/base/views/view.ts'
import { textWidth } from '../../src/core/draw/wrap.ts'
import { SizeContext } from '../hooks/room.ts'
import { Cursor } from './Cursor.tsx'
import { Styled } from './Styled.tsx'

export function QueryBar({ text, mark = '›' }: { readonly text: string; readonly mark?: '›' | '/' }) {
  const { rows } = use(SizeContext)
  return (
    <>
      <Styled line={[...toned('you', ` ${mark} `), ...plain(text)]} />
      <Cursor x={3 + textWidth(text)} y={rows - 2} />
    </>
  )
}

/** Returns a query without its last character, which may be a surrogate pair. */
export function withoutLast(query: string): string {
  return [...query].slice(0, -1).join('')
}
