/** The checks of stage 6. */
import { declareStage } from '../../shared/stages.ts'

declareStage(6, 'store-snapshots')
