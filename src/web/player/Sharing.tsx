/** Offers the run up to the playhead as a link and as a command for the terminal, or else for a notebook's cell. */
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import { PLAYGROUND_PAGE } from '../../lessons/format/pages/siteNames.ts'
import { closeOnBack } from '../page/closeOnBack.ts'
import { isOneFile } from '../page/oneFile.ts'
import { WORDS } from './words.ts'

interface SharingProps {
  readonly token: string
  /** Whether the playground can open the run. */
  readonly isInPlayground: boolean
  onClose(): void
}

export function Sharing({ token, isInPlayground, onClose }: SharingProps): ReactNode {
  // Only a notebook's own cells are sure to have its protocol.
  const isForCell = isOneFile()
  const hasLink = isInPlayground && !isForCell
  const link = new URL(`${PLAYGROUND_PAGE}#${token}`, location.href).href
  const command = isForCell ? `replay ${token}` : `${SHARED_PROGRAM} replay ${token}`
  const [status, setStatus] = useState('')
  const dialog = useRef<HTMLDialogElement>(null)
  useEffect(() => {
    if (!dialog.current!.open) {
      dialog.current!.showModal()
      closeOnBack(dialog.current!)
    }
    const copying = hasLink ? copy(link, WORDS.copiedLink) : copy(command, WORDS.copiedCommand)
    void copying.then(setStatus)
  }, [hasLink, link, command])
  const field = (label: string, text: string, copied: string): ReactNode => (
    <div className="field">
      <label>
        {label}
        <input
          readOnly
          value={text}
          onFocus={({ target }) => target.setSelectionRange(0, text.length, 'backward')}
        />
      </label>
      <button
        type="button"
        aria-label={`${WORDS.copy}: ${label}`}
        onClick={() => copy(text, copied).then(setStatus)}
      >
        {WORDS.copy}
      </button>
    </div>
  )
  return (
    <dialog ref={dialog} className="sbp-sharing" aria-label={WORDS.shareRun} onClose={onClose}>
      <h2>{WORDS.shareRun}</h2>
      <p>{WORDS.sharingExplained}</p>
      {hasLink && field(WORDS.link, link, WORDS.copiedLink)}
      {field(isForCell ? WORDS.cellCommand : WORDS.command, command, WORDS.copiedCommand)}
      <form method="dialog">
        <p role="status">{status}</p>
        <button type="submit" className="primary">
          {WORDS.close}
        </button>
      </form>
    </dialog>
  )
}

/** Returns what to tell the visitor. A site that is served without TLS has no clipboard. */
async function copy(text: string, copied: string): Promise<string> {
  try {
    await navigator.clipboard.writeText(text)
    return copied
  } catch {
    return WORDS.copyByHand
  }
}
