/** Recognizes the starter code that earlier releases copied into workspaces. */
import { fileHash } from '../../host/files/fileHash.ts'
import { isReleasedStoreStarter } from './releasedStores.ts'

/** Returns whether some release had this text as the starter file `name` of a built-in exercise. */
export function isReleasedStarter(exercise: string, name: string, text: string): boolean {
  if (exercise.startsWith('store-')) return isReleasedStoreStarter(text)
  return RELEASED[`${exercise}/${name}`]?.includes(fileHash(new TextEncoder().encode(text))) === true
}

/** The hashes of every released version of each file. `test/slow/releasedSolutions.slow.ts` checks the list. */
const RELEASED: { readonly [file: string]: readonly string[] } = {
  'abd-register/start.ts': ['ba4507457b7e8b62', '034c9ae757382f88', '41ecf5980bae2b06'],
  'book-once/start.ts': ['185960f8dba7e8b9'],
  'cache-leases/start.ts': ['55708b22253af64d', '58c447550223f0ad', 'c6950a957062fa8d', 'ca625c82e6d74031'],
  'cap-register/start.ts': ['859574ca1161a01e', '3b7597b6a6a2ad34'],
  'circuit-breaker/start.ts': [
    '3cb667c7608c755a',
    '23447aad55801809',
    '0571f87616a3513f',
    '814ddef8fab61508',
  ],
  'cooperative-termination/start.ts': [
    '9aa9b5e2d54e35d5',
    '46607c1f0854f57c',
    '39b2d7dea18d61eb',
    'b5661f1c503b7f47',
    '62cc78202e0e290d',
  ],
  'fast-paxos/start.ts': ['2d0fc64bb275624f', '88d7ba138beddf22', '1bf14bebdee3cd75'],
  'fencing-token/start.ts': ['ea2d69c92957cec0', 'f2c5675079aa1deb', '0d9e1772920249ca', '58052658a78645de'],
  'gossip/start.ts': [
    'd419ccd5421cac24',
    '618eb038e9037228',
    'ed3880b6538b0f01',
    'b91b1fecf8f1be15',
    '901f65b5722ae5b6',
  ],
  'hash-ring/start.ts': ['02bd768a48320b4c', '392d00f22b197bd9', 'abb1e378fb08ad39'],
  'id-generator/start.ts': ['9b0b886e032d7071', 'ab8594a7a151b2ca'],
  'kafka-follower/start.ts': ['649996e97ba49360'],
  'key-slot/start.ts': ['98a6caab5971488f', 'df96b7f44c4e8f37', 'f8c5a1883674937e'],
  'lease-server/start.ts': [
    '638aea9bcaa11082',
    '5afb53b2d0e95201',
    '1ffdb3f0d9f7dc5a',
    '3facc3891caccf1c',
    '74bdf90c153c440c',
    '30bd89bd0f6be826',
  ],
  'multi-paxos/start.ts': ['31214d2d07062d65', 'fbc8b72b70164c40', 'a4948f54c7c60630', '9414139f7b6193e4'],
  'or-set/start.ts': ['9eca235136745906', '474e06ed4474d350', 'e7d851b7f95ed56d', '5c829feb488f3b0a'],
  'oral-messages/start.ts': ['29e9a035e1014491', 'e47e6dc0bcb33b65', '485fdc5a6916de9e', '958d0a08deff05c1'],
  'outbox/start.ts': [
    'f2e9d27038eb0083',
    '6c963a9862a464d6',
    'da39035152838dd5',
    'e5938667cf0b927a',
    '2edb8bb418686f25',
  ],
  'paxos/start.ts': ['ae82ab3dd374d38c', 'd86c89334eaf861c', 'bbaa55ad8bce6ad7', '9afacd5c35f04930'],
  'pbft/service.ts': ['6f22edf7be5daedd', 'ebed0995b1f008a4', '39f972b424e0953e'],
  'pbft/start.ts': ['e9c82430f4ab5935', 'c80932bf4fb9adaa', 'b4e2cfee76aeda03'],
  'percolator/start.ts': ['56d78f11a872f05a', '019870539a3e5f60', 'f8deffee1a3df372'],
  'primary-backup/start.ts': ['ff4dce9a7a6fd9c4', '847771afa6e6767f', '0b57cc3f9e90ef40', '28a89e4cf3ad6f69'],
  'raft-election/start.ts': [
    '5d98df9ecfafb22c',
    'a601650b3964435f',
    '1e3147813acffa8e',
    '45662f23d4a9045b',
    '86dd2752d51b0b76',
  ],
  'raft-log/start.ts': [
    '9c6fc565a6880d80',
    '994e7ac97e0e1c19',
    'f063ec1d872b3d32',
    'f886bb4ce3dad710',
    'e00fe3713d2e2070',
  ],
  'raft-membership/start.ts': ['dd568eb5fb467ffc', '9a3458e28d194ef6'],
  'raft-reads/start.ts': ['61ac1fdb9d0d1d31', 'dc516b8e64cf3e6c', 'e7374fdfc25837b4'],
  'raft-snapshot/raft.ts': ['41d45ebde8dec8fd', '71a3bbc9e66b04bf', 'f785a1adc862e9a6'],
  'raft-snapshot/start.ts': ['67deb8a9012d5873', 'f8688a4832e22d34', 'e9fb10bd9d319172'],
  'range-locks/start.ts': ['a6b5526615c4706e'],
  'saga/start.ts': [
    '45ec8edaade896d9',
    'c7ee94242825a0f8',
    'f38dcc82421b3b26',
    '398a65f18340fd21',
    'b1c913aa2dcedbf9',
    '669ff7f96f8473e1',
  ],
  'shard-handoff/start.ts': ['e5a303ddd9185c98', '73fcc7923fde0cc9', '135e25b6178bb41b'],
  'signed-messages/start.ts': [
    'f77aaa8e5a055ce1',
    '4cc8728343edce64',
    '41c380712e0cc402',
    'f3ff91eccb75c67d',
  ],
  'spanner/start.ts': ['dfad89bf71303c9e'],
  'swim/start.ts': ['8cc5c8e7d33bad4e', 'c74bb6df79933611'],
  'tcc/start.ts': ['d9d6bd9a3f984793', 'c809de71b5152aa9', 'f8d20ba56902b9d9', '02e7d7e9215ae7b0'],
  'three-phase-commit/start.ts': [
    '5dc2724fa16aab84',
    '852292e1b8962c56',
    'd9b03c5e2e5d6e81',
    '153ec4e41e7c32b6',
  ],
  'token-bucket/start.ts': ['898d9e9c6a8bb6aa', '2b158446be24a189', 'ae664a281a0c9228'],
  'total-order/start.ts': ['fc2e53533ce9e341'],
  'two-phase-commit/start.ts': [
    '4491c77a51400378',
    '246cf3786d6a05e7',
    '13d7b87de53f572a',
    '72a4b7cca0795aa5',
    '60bb6a0861c95d0c',
  ],
  'vector-clock/start.ts': ['82c5d6cee71f4ee3', '08df38978cf79d15', '9f225e8c586ca154', '63f56def4891e1c0'],
  'xa-recovery/start.ts': ['5350f7fdda55f4da', '69889bd51a40a20f'],
  'zab-recovery/broadcast.ts': ['ed9996340443f84b', 'bf61e0146a926fb0', 'ae1a81d2017b64ed'],
  'zab-recovery/start.ts': ['229cfef47b3ba5a2', '5da0ac8faea707d0', 'c8fed1ffa2afd35b', '507b5f1c34ab60e9'],
  'zk-lock/start.ts': ['b7892c7ebc86f98e', '2519397ebd9a465b', 'e07b7e1944a6b768', '3d49ed6855958f0e'],
}
