/** The checks of stage 5. */
import { declareStage } from '../../shared/stages.ts'

declareStage(5, 'store-reads')
