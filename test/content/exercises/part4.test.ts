/** Audits a share of the exercises. */
// @module-tag long
import { auditExercises } from './auditExercises.ts'

auditExercises(import.meta.filename)
