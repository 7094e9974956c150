/** The checks of stage 7. */
import { declareStage } from '../../shared/stages.ts'

declareStage(7, 'store-speed')
