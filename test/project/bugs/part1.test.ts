/** Checks a share of the planted bugs. */
// @module-tag long
import { findBugs } from './findBugs.ts'

findBugs(import.meta.filename)
