/** Makes `say` work in a translated page or its worker. `startWorker` runs this in both, after `web/runs.js`. */
import type { Locale, Phrases } from '../../core/base/text/language.ts'
import { createTranslator } from '../../core/draw/translate/createTranslator.ts'

const { wording, runs } = (self as unknown as { splitbrain: { wording: Locale; runs: Phrases } }).splitbrain
wording.generated ??= createTranslator(() => runs)
