/** The checks of stage 2. */
import { declareStage } from '../../shared/stages.ts'

declareStage(2, 'store-exactly-once')
