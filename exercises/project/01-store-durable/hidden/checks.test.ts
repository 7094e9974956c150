/** The checks of stage 1. */
import { declareStage } from '../../shared/stages.ts'

declareStage(1, 'store-durable')
