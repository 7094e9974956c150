/** A ZooKeeper ensemble, in which every connection between two servers passes through a link. */
import { existsSync, mkdirSync, readdirSync, realpathSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import process from 'node:process'
import { zookeeperMeaning } from '../meanings.ts'
import { type Command, HOST, type Server, type ServerKind, type Tools } from '../serverKind.ts'
import { HOMEBREW } from './installFolders.ts'
import { roleOf, ZooKeeperClient } from './zookeeperClient.ts'

const SETTINGS = [
  'tickTime=200',
  // In ticks. A server that is cut off keeps serving for 60 s, much longer than a lab takes.
  'initLimit=300',
  'syncLimit=300',
  'maxSessionTimeout=120000',
  `clientPortAddress=${HOST}`,
  // The admin server would listen on port 8080 of every interface.
  'admin.enableServer=false',
  '4lw.commands.whitelist=srvr',
  // Labs kill processes, not the machine, so the page cache is durable enough.
  'forceSync=no',
  'preAllocSize=1024',
]

const JVM = ['-Xmx64m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData']

export const zookeeper: ServerKind = {
  install: { apt: 'zookeeper', brew: 'zookeeper' },
  size: 3,
  async version(tools) {
    const found = installation(tools)
    return found === null ? null : `ZooKeeper ${found.version}`
  },
  async prepare(servers, tools) {
    const { java, classPath } = installation(tools)!
    const ports: { quorum: number; election: number }[] = []
    for (const _ of servers) ports.push({ quorum: await tools.freePort(), election: await tools.freePort() })
    // Each server has its own list of peers, so each ordered pair has its own links.
    const routes = servers.map(() => ports.map((own) => ({ ...own })))
    for (const from of servers)
      for (const to of servers.filter((server) => server !== from)) {
        const { quorum, election } = ports[to.index]!
        // A voter announces its own address and is called back there, which would bypass the links.
        const rewrite = (bytes: string): string =>
          bytes.replace(`:${ports[from.index]!.election}`, `:${routes[to.index]![from.index]!.election}`)
        routes[from.index]![to.index] = {
          quorum: await tools.link({ from, to, port: quorum }),
          election: await tools.link({ from, to, port: election, rewrite }),
        }
      }
    return servers.map(({ index, folder, port }): Command => {
      const [data, file] = [join(folder, 'data'), join(folder, 'zoo.cfg')]
      const peers = routes[index]!.map((one, i) => `server.${i + 1}=${HOST}:${one.quorum}:${one.election}`)
      mkdirSync(data)
      writeFileSync(join(data, 'myid'), `${index + 1}\n`)
      // The path is relative, because Java reads this file as Latin-1 with backslash escapes.
      writeFileSync(file, `${[...SETTINGS, 'dataDir=./data', `clientPort=${port}`, ...peers].join('\n')}\n`)
      const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain'
      const properties = ['-Djava.net.preferIPv4Stack=true', '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn']
      // Java decodes file names according to the locale, and the C locale has only ASCII.
      const env = { LC_ALL: 'C.UTF-8' }
      return { program: java, args: [...JVM, ...properties, '-cp', classPath, main, file], env }
    })
  },
  // A restarted server may have no quorum to join, so it only has to respond.
  ready: (server) => roleOf(server).then(() => true),
  async settle(servers) {
    const roles = await Promise.all(servers.map(roleOf))
    const having = (role: RegExp): Server[] => servers.filter((_, i) => role.test(roles[i]!))
    const order = [...having(/leader|standalone/), ...having(/follower/)]
    if (having(/follower/).length !== servers.length - 1 || order.length !== servers.length) return null
    for (const server of servers) {
      const client = new ZooKeeperClient(server)
      await client.ask('sync /').finally(() => client.close())
    }
    return order
  },
  connect: async (server) => new ZooKeeperClient(server),
  meaning: zookeeperMeaning,
}

/** Looks for an unpacked release in `$ZOOKEEPER_HOME` and on the PATH, and then where Homebrew and Debian install it. */
function installation({ find }: Tools): { java: string; classPath: string; version: string } | null {
  const { JAVA_HOME, ZOOKEEPER_HOME } = process.env
  const javas = [JAVA_HOME ?? [], ...HOMEBREW.map((folder) => join(folder, 'openjdk'))].flat()
  const java = javas.map((home) => join(home, 'bin', 'java')).find(existsSync) ?? find('java')
  const script = find(['zkServer.sh', 'zkServer'])
  const releases = [
    ...(ZOOKEEPER_HOME === undefined ? [] : [join(ZOOKEEPER_HOME, 'lib')]),
    ...(script === null ? [] : [join(realpathSync(script), '../../lib')]),
    ...HOMEBREW.flatMap((folder) => ['libexec', 'libexec/lib'].map((sub) => join(folder, 'zookeeper', sub))),
  ]
  const debian = '/usr/share/java/zookeeper.jar'
  const jar = [
    ...releases.filter(existsSync).flatMap((folder) => readdirSync(folder).map((name) => join(folder, name))),
    debian,
  ]
    .filter((file) => /\/zookeeper(?:-[\d.]+)?\.jar$/.test(file))
    .find(existsSync)
  if (java === null || jar === undefined) return null
  // Debian's jar lists its own dependencies, except for a logger.
  const others = jar === debian ? '/usr/share/java/slf4j-simple.jar' : join(dirname(jar), '*')
  const names = readdirSync(dirname(jar)).join('\n')
  const version = /^zookeeper-([\d.]+)\.jar$/m.exec(names)?.[1] ?? '(unknown version)'
  return { java, classPath: [jar, others].join(delimiter), version }
}
