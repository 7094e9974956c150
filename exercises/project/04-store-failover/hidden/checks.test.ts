/** The checks of stage 4. */
import { declareStage } from '../../shared/stages.ts'

declareStage(4, 'store-failover')
