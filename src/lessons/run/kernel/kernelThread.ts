/** The entry point of a kernel's thread for the course's protocols, one of which the learner may have edited. */
import { alternatives, protocols } from '../../../core/protocols/index.ts'
import { commands } from '../../../core/scenario/commands/index.ts'
import type { EditedProtocol } from '../../../host/protocolLoader/compiledModule.ts'
import { inheritProtocols } from '../../../host/protocolLoader/inheritProtocols.ts'
import { SourceViewer } from '../../code/codeViews.ts'
import { withEdits } from '../../code/editedProtocol.ts'
import { serveKernel } from './serveKernel.ts'

await inheritProtocols()
serveKernel<EditedProtocol>((edited, threw) => {
  const builtIn = { protocols, alternatives, commands, code: new SourceViewer() }
  return edited === null ? builtIn : withEdits(builtIn, edited, threw)
})
