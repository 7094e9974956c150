/** The prompt that asks for confirmation before the starter code replaces the answer. */
import { t } from '../../../src/core/base/text/language.ts'
import { sentences } from '../../../src/core/base/text/phrasing.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { Styled } from '../../components/Styled.tsx'
import { useConfirmation } from '../../hooks/confirmation.ts'
import type { Notify } from '../../hooks/notice.ts'
import type { AnswerChecks } from '../answerChecks.ts'

export function useResetPrompt(checks: AnswerChecks, notify: Notify) {
  const [question, confirm] = useConfirmation()
  const reset = (): void => {
    const backup = checks.reset()
    const where = backup === null ? '' : t('Your answer is in {backup}', { backup })
    notify(toned('good', sentences([t('The starter code is restored.'), where])))
  }
  return { question, askToReset: () => confirm({ question: t('Start over?'), act: reset }) }
}

export function ResetBar({ question }: { readonly question: string }) {
  return (
    <Styled
      line={[
        ...toned('warn', ` ${question} `),
        ...plain(t('Your answer is kept as a dated copy beside it.')),
      ]}
    />
  )
}
