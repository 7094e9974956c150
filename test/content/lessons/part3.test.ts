/** Runs a share of the lessons. */
// @module-tag long
import { auditLessons } from './auditLessons.ts'

auditLessons(import.meta.filename)
