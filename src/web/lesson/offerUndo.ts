/** Offers to bring back an edit that a button has just erased. */
import { button } from '../page/element.ts'
import { WORDS } from './words.ts'

/** Returns the new button, which the caller removes once undoing would overwrite a newer edit. */
export function offerUndo(beside: HTMLElement, undo: () => unknown, className = 'tool'): HTMLElement {
  const accept = (): unknown => {
    offer.remove()
    return undo()
  }
  const offer = button(WORDS.undo, accept, className)
  beside.after(offer)
  return offer
}
