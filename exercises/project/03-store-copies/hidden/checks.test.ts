/** The checks of stage 3. */
import { declareStage } from '../../shared/stages.ts'

declareStage(3, 'store-copies')
