/** A hook for a message that is shown above the footer until the next key press. */
import { useState } from 'react'
import { type Line, plain } from '../../src/core/base/views/view.ts'
import { useBeforeKeys } from './keys.tsx'

export type Notify = (notice: Line | string | null) => void

export function useNotice(first: Line | string | null = null): readonly [Line | null, Notify] {
  const [notice, notify] = useState(first)
  useBeforeKeys(() => notify(null))
  return [typeof notice === 'string' ? plain(notice) : notice, notify]
}
