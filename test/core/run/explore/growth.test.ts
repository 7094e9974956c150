/** Tests that a search which can't end names the field that keeps growing. */
import { expect, test } from 'vitest'
import { verdictView } from '../../../../src/core/draw/verdict.ts'
import { defineNode } from '../../../../src/core/node/node.ts'
import { explore } from '../../../../src/core/run/explore/explore.ts'
import { property } from '../../../../src/core/world/property.ts'
import { defineProtocol, makeModel } from '../../../../src/core/world/protocol.ts'

