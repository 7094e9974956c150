/**
 * Fixes the seed of fast-check, so that property-based tests try the same cases on every run. The slow suites don't
 * load this file: they draw new cases each time and report the seed of a failure.
 */
import fc from 'fast-check'

fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: 1 })
