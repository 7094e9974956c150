/** Recognizes the files of the stores that earlier releases copied into workspaces. */
import { fileHash } from '../../host/files/fileHash.ts'

/** The hashes of the released files that have changed since. */
const RELEASED = {
  raft: [
    'a71a3b586cf80492',
    'abdf7f45e0920372',
    'a7522288388d1b6d',
    '3f74d8d2d0037225',
    '3cc5aaaa72f8dcc9',
    '3b42412587f81d7b',
    '879d9246dcdeec27',
    'b9108c1173dd1b6b',
  ],
  paxos: ['1d990074cfc95220', '08f71299ea0c947a', '62f446175b998552', '4c609736141c184d', '163252b7c0fb1901'],
  python: [
    '50af0305981f8f7f',
    'e06bf4bfaf1651c5',
    'd79bb2562aeb181f',
    '7da2ef7d78be3a47',
    'f8ae68fb6dc9a7ed',
  ],
  go: ['bcf3782ae19332ba', '7a45cbe094b5eae0', '119344eff0604c9d', '56282278b29ce06b'],
}

/** The same for the starters, in every language. */
const STARTERS = [
  '6f8135edb30c4d2d',
  '9bba5f5ad92e0fd9',
  'b560e0e1b5903ece',
  '79674e8ba87bd2e7',
  '30d5feee6a7fd298',
  '03834c5e5b6a49b4',
  'cbc7c254a574d8bf',
  '018f93c652636633',
  'bb6615d1edc51c4a',
  'cb9abe492c75c701',
  '51f01d64dae66056',
  '0598292d96cfb5aa',
  '3a8d937124b9cb69',
  '7a778e9dd328d2e9',
  '066b15a73a548119',
]

export function isReleasedStoreFile(store: keyof typeof RELEASED, text: string): boolean {
  return RELEASED[store].includes(fileHash(new TextEncoder().encode(text)))
}

export function isReleasedStoreStarter(text: string): boolean {
  return STARTERS.includes(fileHash(new TextEncoder().encode(text)))
}
