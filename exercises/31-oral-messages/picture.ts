/** Draws the orders that each general has heard, and its decision. */
import type { AnswerPicture } from 'splitbrain/checks'
import { generalsPicture } from '../shared/generalsPicture.ts'

export const picture: AnswerPicture = generalsPicture
