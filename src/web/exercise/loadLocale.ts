/** Lets `say` translate the reports of an exercise's checks, in a translated page and in its workers. */
import { currentLanguage, type Phrases } from '../../core/base/text/language.ts'
import { loadBundle } from '../page/loadBundle.ts'
import { loadTemplates } from '../page/startWorker.ts'

/** Call it before the page displays a result or starts a worker. */
export async function loadLocale(id: string): Promise<void> {
  if (currentLanguage() === 'en') return
  const names = ['runs', 'exercises/shared.checks', `exercises/${id}.wording`]
  const [runs, ...own] = await Promise.all(names.map((name) => loadBundle<Phrases>(name)))
  Object.assign(runs!, ...own)
  await loadTemplates()
}
