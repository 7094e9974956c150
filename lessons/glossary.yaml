# The terms of the course, in alphabetical order. README.md describes the format.

- term: 2F + 1 acceptors
  chinese: 2F+1 个 Acceptor
  aliases: [2f+1, 2F+1 个接受者]
  related: [fault tolerance]
  says: The number of acceptors that still leaves a majority running after F of them crash.
  lessons: [paxos-commit]

- term: 3f + 1
  chinese: 3f+1 下界
  aliases: [3m + 1, 3f+1, 3m+1, 3f+1 个副本, 3m+1 下界]
  related: [one third, 2f+1]
  says: >-
    The fewest nodes that tolerate f Byzantine faults without signatures, or with them under partial
    synchrony.
  lessons: [oral-messages, pbft]

- term: ABD algorithm
  chinese: ABD 算法
  aliases: [Attiya Bar-Noy Dolev, ABD]
  related: [atomic register]
  says: >-
    A linearizable register built on majority quorums, in which a read writes its value back before returning
    it.
  lessons: [cap]

- term: abort
  chinese: 中止
  aliases: [roll back, 回滚]
  says: To end a transaction and discard all of its writes.
  lessons: [histories, exploring, two-phase-commit]
  everyday: true

- term: accept
  chinese: Accept 阶段
  aliases: [phase 2, 接受阶段]
  related: [phase 2a, accepted]
  says: Phase 2 of Paxos, in which a proposer asks the acceptors to vote for a value in its ballot.
  lessons: [paxos]
  everyday: true

- term: acceptor
  chinese: Acceptor
  aliases: [acceptors, 接受者, 决策节点]
  says: A Paxos node that makes promises and votes on proposals, recording both durably.
  lessons: [paxos]

- term: accuracy
  chinese: 准确性
  related: [eventual strong accuracy]
  says: The guarantee that limits when a failure detector may suspect a node that has not crashed.
  lessons: [failure-detection]
  everyday: true

- term: ACID
  chinese: ACID 特性
  aliases: [事务四大特性]
  says: >-
    Atomicity, consistency, isolation and durability, the traditional guarantees of a database transaction.
  lessons: [histories, base]

- term: acknowledgment
  chinese: 确认
  aliases: [acknowledgement, ack]
  says: A reply confirming that a message was received or processed, so that the sender can stop retrying.
  lessons: [recovery]
  everyday: true

- term: acks
  chinese: 生产者确认级别
  aliases: [acks=all, acks=1, ack 机制]
  says: >-
    The Kafka producer setting that says whether a write waits for no replica, the leader or all in-sync
    replicas.
  lessons: [kafka]
  everyday: true

- term: advisory lock
  chinese: 咨询锁
  aliases: [pg_advisory_xact_lock, pg_advisory_lock]
  says: A database lock on a number whose meaning the application chooses, so it needs no row.
  lessons: [concurrent-requests]

- term: anti-entropy
  chinese: 反熵
  aliases: [background repair, replica synchronization, anti entropy, 逆熵, 反熵修复]
  related: [repair]
  says: A background process in which replicas repeatedly compare their data and repair any differences.
  lessons: [base, gossip]

- term: AppendEntries
  chinese: 追加日志
  aliases: [AppendEntries RPC]
  says: The RPC with which a Raft leader replicates log entries and, when it carries none, sends heartbeats.
  lessons: [raft-log]

- term: applied index
  chinese: 已应用索引
  aliases: [lastApplied, apply index]
  says: The index of the last log entry that a server has applied to its state machine.
  lessons: [raft-log, raft-reads]

- term: asymmetric partition
  chinese: 非对称分区
  aliases: [one-way partition, 单向分区, 单向故障]
  related: [CheckQuorum]
  says: A network partition that loses messages in only one direction.
  lessons: [raft-election]

- term: asynchronous apply
  chinese: 异步应用
  aliases: [async apply]
  says: >-
    Applying committed entries in the background, so that a slow state machine does not hold up replication.
  lessons: [raft-at-scale]

- term: asynchronous model
  chinese: 异步模型
  aliases: [asynchronous, asynchronous system, 异步系统]
  says: >-
    A timing model with no bounds on message delay or processing time, in which a slow node is
    indistinguishable from a crashed one.
  lessons: [broadcast]
  everyday: true

- term: asynchronous replication
  chinese: 异步复制
  aliases: [async replication]
  related: [Sentinel, failover]
  says: >-
    Replication in which the primary acknowledges a write before replicas have it, so a failover can lose the
    write.
  lessons: [locks, failover]

- term: AT mode
  chinese: AT 模式
  aliases: [Seata AT, automatic transaction mode]
  related: [Seata, undo log, global lock]
  says: >-
    Seata's mode that commits each branch locally with an undo log, and uses global row locks to keep rollback
    possible.
  lessons: [tcc]

- term: at-least-once delivery
  chinese: 至少一次投递
  aliases: [at least once, 至少一次]
  related: [RPC semantics, redelivery]
  says: Resending a message until it is acknowledged, so that it is not lost but may arrive more than once.
  lessons: [first-faults, outbox, kafka]

- term: at-most-once delivery
  chinese: 至多一次投递
  aliases: [at most once, 至多一次, 最多一次]
  says: Delivery that never duplicates a message but may lose it, as when the sender never retries.
  lessons: [outbox, kafka]

- term: atomic broadcast
  chinese: 原子广播
  aliases: [total order broadcast, 全序广播]
  says: Reliable broadcast in which all nodes deliver the same messages in the same order.
  lessons: [zab, broadcast]

- term: atomic commit
  chinese: 原子提交
  aliases: [atomic commitment]
  related: [atomicity, commit versus consensus]
  says: >-
    The problem of making all participants commit a transaction or all abort it, committing only if every one
    votes yes.
  lessons: [two-phase-commit, paxos-commit]

- term: atomic update
  chinese: 原子更新
  aliases: [atomic UPDATE statement]
  says: >-
    A single statement that reads and modifies a row inside the database, so that no other write can come in
    between.
  lessons: [locks]

- term: autoscaler
  chinese: 自动扩缩容组件
  aliases: [自动扩缩容, 弹性伸缩]
  related: [autoscaling, automatic scaling, placement, scheduler, HPA]
  says: A control loop that adds or removes instances of a service to keep a measure of load near a target.
  lessons: [staying-available]

- term: availability
  chinese: 可用性
  aliases: [available, 可用]
  says: >-
    The ability to keep serving requests; in CAP, every request to a non-failed node eventually gets a
    non-error response.
  lessons: [histories, cap, staying-available]
  everyday: true

- term: backfill
  chinese: 回填
  aliases: [存量迁移, 数据回填]
  says: Copying the rows that existed before a migration began into the new database.
  lessons: [sharding]
  everyday: true

- term: backpressure
  chinese: 背压
  aliases: [back pressure, 反压]
  related: [bounded queue, flow control]
  says: >-
    Making producers slow down or wait when a consumer cannot keep up, instead of letting a queue grow without
    bound.
  lessons: [staying-available]

- term: backup
  chinese: 备份节点
  aliases: [backups]
  related: [replica]
  says: In PBFT, any replica other than the primary of the current view.
  lessons: [pbft]
  everyday: true

- term: backward recovery
  chinese: 向后恢复
  related: [rollback]
  says: Undoing a failed saga by compensating its completed steps in reverse order.
  lessons: [saga]

- term: ballot number
  chinese: 提案编号
  aliases: [ballot, proposal number, round number, rnd, 提案号, 投票编号]
  says: >-
    The unique, ordered number of one Paxos attempt to choose a value, which lets acceptors reject older
    attempts.
  lessons: [paxos]

- term: BASE
  chinese: BASE 理论
  aliases: [basically available]
  related: [BASE vs ACID, 柔性事务]
  says: >-
    Basically available, soft state, eventually consistent: a design style that gives up immediate consistency
    to stay available.
  lessons: [base]
  everyday: true

- term: batching
  chinese: 批处理
  aliases: [batch, 批量]
  related: [group commit]
  says: Handling several requests in one message or disk write, so that they share its fixed cost.
  lessons: [raft-at-scale]

- term: best-effort broadcast
  chinese: 尽力而为广播
  says: Broadcast that reaches every correct node, provided that the sender doesn't crash.
  lessons: [broadcast]

- term: binary log
  chinese: 二进制日志
  aliases: [MySQL binlog, 归档日志]
  related: [relay log]
  says: MySQL's log of committed changes (the binlog), which replicas copy and apply.
  lessons: [failover]

- term: blocking
  chinese: 阻塞
  aliases: [blocking protocol, synchronous blocking, 同步阻塞]
  says: >-
    The weakness of a commit protocol whose working participants may have to wait, holding locks, until a
    failed node recovers.
  lessons: [two-phase-commit]
  everyday: true

- term: bounded loads
  chinese: 有界负载
  aliases: [bounded load, consistent hashing with bounded loads]
  says: >-
    A variant of consistent hashing that caps each node at a multiple of the average load and sends the
    overflow to the next node.
  lessons: [consistent-hashing]

- term: breadth-first search
  chinese: 广度优先搜索
  aliases: [breadth first, BFS, 广度优先]
  says: >-
    A search that visits states in order of distance from the initial state, so the first counterexample found
    is a shortest one.
  lessons: [exploring]

- term: budget
  chinese: 故障预算
  aliases: [fault budget]
  says: The limit on how many faults of each kind, such as crashes or lost messages, a search may inject.
  lessons: [exploring]
  everyday: true

- term: bulkhead
  chinese: 舱壁隔离
  aliases: [thread pool isolation, 舱壁模式, 服务隔离]
  related: [resource isolation]
  says: >-
    A separate pool of threads or connections for each dependency, so that one slow dependency cannot exhaust
    them all.
  lessons: [staying-available]

- term: Byzantine broadcast
  chinese: 拜占庭广播
  aliases: [authenticated broadcast]
  related: [Byzantine agreement]
  says: >-
    The problem of making all correct nodes agree on one sender's value, which must be the value sent if the
    sender is correct.
  lessons: [signed-messages]

- term: Byzantine fault
  chinese: 拜占庭故障
  aliases: [Byzantine failure, arbitrary fault, 拜占庭错误]
  related: [BFT]
  says: A fault in which a node behaves arbitrarily, for example by lying or sending conflicting messages.
  lessons: [oral-messages, broadcast]

- term: Byzantine generals problem
  chinese: 拜占庭将军问题
  related: [Byzantine agreement]
  says: >-
    The problem of making all loyal generals follow the same order, the commander's if he is loyal, despite
    traitors among them.
  lessons: [oral-messages]

- term: C_old,new
  chinese: 新旧联合配置
  related: [Cold, Cnew]
  says: >-
    Raft's transitional configuration, under which elections and commits need a majority of both the old and
    the new members.
  lessons: [raft-membership]

- term: cache avalanche
  chinese: 缓存雪崩
  related: [cold cache, cache warming]
  says: A surge of database load when many cached keys expire together or a cache server fails.
  lessons: [caching]

- term: cache consistency
  chinese: 缓存一致性
  aliases: [cache coherence, 缓存双写一致性]
  says: The guarantee that a read served from a cache reflects the latest completed write.
  lessons: [leases, caching]

- term: cache invalidation
  chinese: 缓存失效
  aliases: [invalidate]
  related: [recall, broadcast invalidation]
  says: Telling a cache to discard its copy of data that has changed or is about to change.
  lessons: [leases, caching]

- term: cache lease
  chinese: 缓存租约
  aliases: [lease token, memcache lease]
  says: A token, granted on a miss and revoked by a delete, that a reader must present to fill the cache.
  lessons: [caching, redis-and-sql]

- term: cache miss
  chinese: 缓存未命中
  related: [miss storm]
  says: A lookup for a key that is not in the cache, which must then be served by the backing store.
  lessons: [consistent-hashing, caching]

- term: cache penetration
  chinese: 缓存穿透
  related: [negative caching, Bloom filter, 布隆过滤器]
  says: Database load from requests for keys that do not exist and so always miss the cache.
  lessons: [caching]

- term: cache stampede
  chinese: 缓存击穿
  aliases: [cache breakdown, dogpile]
  related: [thundering herd, singleflight, request coalescing]
  says: A burst of identical database queries from readers that all miss the same popular key.
  lessons: [caching]

- term: cache-aside
  chinese: 旁路缓存
  aliases: [look-aside cache, cache aside, 旁路缓存模式]
  related: [lazy loading, 缓存与数据库一致性, 双写一致性]
  says: A pattern in which the application fills the cache after a miss and deletes the key after a write.
  lessons: [caching]

- term: callback
  chinese: 回调
  aliases: [callback promise]
  related: [AFS, Andrew File System]
  says: A server's promise to notify a cache when its copy changes; originally, a lease that never expires.
  lessons: [leases]
  everyday: true

- term: Calvin
  chinese: Calvin 数据库
  related: [deterministic database]
  says: >-
    A database design that agrees on the order of transactions first, and then executes them deterministically
    at every replica.
  lessons: [spanner]

- term: CanCommit
  chinese: 询问阶段
  aliases: [can commit phase, voting phase]
  says: The first phase of three-phase commit, in which the coordinator collects the participants' votes.
  lessons: [three-phase-commit]

- term: candidate
  chinese: Candidate
  aliases: [候选人, 候选者]
  related: [follower, leader, roles]
  says: A Raft server that has started a new term and is requesting votes to become its leader.
  lessons: [raft-election]
  everyday: true

- term: CAP theorem
  chinese: CAP 定理
  aliases: [CAP, Brewer's theorem, CAP 理论, CAP 原则, CAP 原理]
  related: [CP, AP]
  says: >-
    The result that no replicated register can be both linearizable and available while the network is
    partitioned.
  lessons: [cap]

- term: catch-up
  chinese: 追上日志
  aliases: [catch up, 追赶日志]
  says: Bringing a new or lagging server's log up to date with the leader's.
  lessons: [raft-membership]
  everyday: true

- term: causal broadcast
  chinese: 因果广播
  aliases: [causal delivery]
  related: [CBCAST]
  says: Broadcast in which no node delivers a message before the messages that causally precede it.
  lessons: [order]

- term: causal consistency
  chinese: 因果一致性
  aliases: [causally consistent, 因果一致]
  related: [causal+]
  says: >-
    A model in which every client sees causally related writes in order, but may see concurrent writes in
    different orders.
  lessons: [histories, base]

- term: causality
  chinese: 因果关系
  aliases: [causal order, causal ordering, causal dependency]
  says: The dependency of an event on the earlier events that could have influenced it.
  lessons: [order]

- term: cell
  chinese: 交互块
  aliases: [单元格]
  says: A block in a lesson that you can run, such as a scenario or a question.
  lessons: [first-faults]
  everyday: true

- term: chain replication
  chinese: 链式复制
  related: [head, tail]
  says: Replication in which writes pass along a line of servers, and the last one replies and serves reads.
  lessons: [failover]

- term: challenge
  chinese: 挑战
  says: >-
    A task in which you find a run that breaks a property, by choosing the faults and the order of events
    yourself.
  lessons: [first-faults]
  everyday: true

- term: Chandy-Lamport algorithm
  chinese: Chandy-Lamport 算法
  aliases: [Chandy Lamport]
  related: [marker]
  says: >-
    An algorithm that takes a consistent snapshot of a running system by sending markers along its FIFO
    channels.
  lessons: [order]

- term: change data capture
  chinese: 变更数据捕获
  aliases: [CDC]
  related: [log tailing, binlog, Debezium, Canal]
  says: Reading committed changes from a database's log and publishing them as a stream of events.
  lessons: [outbox, caching]

- term: check on use
  chinese: 使用时检查
  aliases: [check-on-use]
  related: [revalidation]
  says: Validating a cached copy with the server on every read; in effect, a lease with a term of zero.
  lessons: [leases]

- term: check-back
  chinese: 事务回查
  aliases: [消息回查]
  says: A broker's query asking a producer whether the local transaction behind a half message committed.
  lessons: [outbox]

- term: check-quorum
  chinese: 多数派检查
  aliases: [CheckQuorum, 法定人数检查]
  related: [leader stickiness]
  says: >-
    A Raft extension in which a leader steps down if it has not heard from a majority within an election
    timeout.
  lessons: [raft-election]

- term: check-then-act
  chinese: 先检查后执行
  aliases: [check then act, TOCTOU, time of check to time of use]
  says: >-
    A race in which code checks a fact and then acts on it, although another request may change it in between.
  lessons: [concurrent-requests]

- term: checkpoint
  chinese: 检查点
  aliases: [stable checkpoint]
  related: [watermark]
  says: >-
    In PBFT, a state digest that becomes stable once 2f + 1 replicas vouch for it, allowing older log messages
    to be discarded.
  lessons: [pbft]
  everyday: true

- term: choreography
  chinese: 协同式
  aliases: [event-driven saga, 协同]
  says: >-
    Running a saga without a central coordinator, with each service reacting to the events that the others
    publish.
  lessons: [saga]

- term: chosen value
  chinese: 被选定的值
  aliases: [已选定的值]
  says: >-
    A value that a quorum of acceptors has accepted in the same ballot, whether or not any node knows it yet.
  lessons: [paxos]

- term: circuit breaker
  chinese: 熔断器
  aliases: [熔断, 断路器]
  related: [half-open, Hystrix, Resilience4j, Polly]
  says: >-
    A guard that fails calls immediately once a dependency keeps failing, and later lets trial calls through
    to detect recovery.
  lessons: [staying-available]

- term: claim
  chinese: 论断
  says: A common assertion about distributed systems, with a verdict and the runs that support it.
  lessons: [first-faults]
  everyday: true

- term: classic ballot
  chinese: 经典轮次
  aliases: [classic round]
  says: A Fast Paxos ballot in which acceptors vote only for the value that the coordinator proposes.
  lessons: [multi-and-fast-paxos]

- term: client
  chinese: 客户端
  says: A process outside the system that sends requests to its nodes.
  lessons: [first-faults]
  everyday: true

- term: client session
  chinese: 客户端会话
  related: [client id, sequence number]
  says: >-
    A client's id and latest sequence number, stored with the response in the state machine so that retries
    are not applied twice.
  lessons: [raft-log, sharding]

- term: clock condition
  chinese: 时钟条件
  says: The requirement that if one event happens before another, it has the smaller timestamp.
  lessons: [order]

- term: clock drift
  chinese: 时钟漂移
  aliases: [drift]
  related: [unreliable clocks, bounded drift]
  says: The rate at which a clock runs faster or slower than real time.
  lessons: [first-faults, leases, raft-reads, ids-and-clocks]

- term: clock rollback
  chinese: 时钟回拨
  aliases: [clock moved backwards, 时间回拨, 时钟回退, 时钟倒退]
  says: A backward step of a wall clock, after which it shows times that it has already shown.
  lessons: [ids-and-clocks]

- term: clock skew
  chinese: 时钟偏差
  aliases: [skew, clock offset, 时钟偏移, 时钟偏斜]
  says: The difference between the readings of two clocks at the same instant.
  lessons: [leases, ids-and-clocks, spanner]

- term: clock uncertainty
  chinese: 时钟不确定度
  related: [clock error bound]
  says: The bound ε on a clock's distance from the true time, which is half the width of a TrueTime interval.
  lessons: [spanner]

- term: collision
  chinese: 碰撞
  aliases: [冲突]
  related: [conflict]
  says: A fast ballot in which the votes are split so that no value can reach a fast quorum.
  lessons: [multi-and-fast-paxos]
  everyday: true

- term: commander
  chinese: 司令
  aliases: [commanding general]
  says: The general who issues the order that the lieutenants must agree on.
  lessons: [oral-messages, signed-messages]
  everyday: true

- term: commit
  chinese: 提交
  says: To make all of a transaction's writes permanent.
  lessons: [histories, exploring, base, two-phase-commit]
  everyday: true

- term: commit index
  chinese: 提交索引
  aliases: [commitIndex]
  related: [committed entry]
  says: The highest log index that a server knows to be committed.
  lessons: [raft-log, raft-reads]

- term: commit phase
  chinese: 提交阶段
  aliases: [decision phase]
  related: [phase 2]
  says: >-
    The second phase of two-phase commit, in which the coordinator records its decision and sends it to the
    participants.
  lessons: [two-phase-commit]
  everyday: true

- term: commit point
  chinese: 提交点
  aliases: [atomic commit point]
  related: [point of no return]
  says: >-
    The moment after which a transaction is committed, whatever fails next; in 2PC, when the coordinator's
    commit record is durable.
  lessons: [two-phase-commit, percolator]

- term: commit timestamp
  chinese: 提交时间戳
  aliases: [commit_ts]
  says: The timestamp at which a transaction's writes become visible to snapshots.
  lessons: [percolator, spanner]

- term: commit wait
  chinese: 提交等待
  says: >-
    Delaying a write's visibility until its timestamp is certainly in the past, so that any transaction that
    starts afterward gets a higher timestamp.
  lessons: [leases, ids-and-clocks, spanner]

- term: committed entry
  chinese: 已提交的日志条目
  aliases: [已提交]
  says: A log entry that every future leader is guaranteed to have, and that is therefore safe to apply.
  lessons: [raft-election, raft-log]

- term: compacted topic
  chinese: 日志压缩主题
  aliases: [压实主题]
  says: >-
    A Kafka topic that keeps at least the latest record for each key, unless that record is a tombstone that
    has expired.
  lessons: [kafka]

- term: compare-and-set
  chinese: 比较并交换
  aliases: [compare-and-swap, CAS, compare and swap, conditional write, 比较并设置]
  says: An atomic operation that writes a new value only if the current value or version is the expected one.
  lessons: [locks, failover]

- term: compensating transaction
  chinese: 补偿事务
  aliases: [compensation, 补偿]
  related: [undo]
  says: A transaction that semantically undoes an earlier one that has already committed.
  lessons: [saga]

- term: completeness
  chinese: 完备性
  aliases: [strong completeness, 完整性]
  says: The guarantee that a failure detector eventually suspects every crashed node, permanently.
  lessons: [failure-detection]
  everyday: true

- term: concurrency set
  chinese: 并发集
  says: The states that other nodes can be in while one node is in a given state of a commit protocol.
  lessons: [three-phase-commit]

- term: concurrent events
  chinese: 并发事件
  aliases: [concurrent, 并发]
  related: [concurrency, concurrent writes]
  says: Two events neither of which happens before the other.
  lessons: [order]

- term: conditional update
  chinese: 条件更新
  says: >-
    An UPDATE whose WHERE clause tests the row that it changes, and whose row count says whether the test
    passed.
  lessons: [concurrent-requests]

- term: configuration
  chinese: 集群配置
  aliases: [cluster configuration]
  related: [conf change]
  says: The set of servers that make up a cluster, from which its majorities are counted.
  lessons: [raft-membership]
  everyday: true

- term: conflict resolution
  chinese: 冲突解决
  related: [write conflict, merge, siblings]
  says: The rule by which replicas reconcile concurrent writes to the same data.
  lessons: [base]

- term: conflicting entry
  chinese: 冲突条目
  aliases: [conflict, log conflict, 冲突, 冲突日志条目]
  says: A log entry that has the same index as one of the leader's but a different term.
  lessons: [raft-log]

- term: consensus
  chinese: 共识
  aliases: [distributed consensus, 共识算法, 一致性算法]
  related: [agreement, Paxos]
  says: >-
    The problem of making every working node eventually decide, irrevocably, on a value that some node
    proposed, without any two nodes deciding differently.
  lessons: [cap, paxos, paxos-commit, broadcast]

- term: consistency check
  chinese: 一致性检查
  related: [prevLogIndex, prevLogTerm]
  says: >-
    A Raft follower's check that its log contains the entry preceding the new ones, with the same index and
    term.
  lessons: [raft-log]
  everyday: true

- term: consistency model
  chinese: 一致性模型
  aliases: [consistency models, consistency guarantee]
  related: [consistency level, weak consistency, 弱一致性]
  says: A contract that specifies which results a system may return for concurrent reads and writes.
  lessons: [histories]

- term: consistent cut
  chinese: 一致割集
  related: [global state, cut]
  says: >-
    A prefix of each node's events such that every message received within the cut was also sent within it.
  lessons: [order]

- term: consistent hashing
  chinese: 一致性哈希
  aliases: [consistent hash, 一致性散列, 一致哈希, 一致性 hash]
  related: [ketama]
  says: >-
    A way of assigning keys to nodes so that adding or removing one of N nodes moves only about 1/N of the
    keys.
  lessons: [consistent-hashing]

- term: consumer
  chinese: 消费者
  says: A process that receives messages from a broker, handles them and acknowledges them.
  lessons: [outbox, kafka]
  everyday: true

- term: consumer group
  chinese: 消费者组
  aliases: [消费组]
  related: [Kafka]
  says: A set of consumers that divide a topic's partitions among themselves and share committed offsets.
  lessons: [kafka]

- term: consumer lag
  chinese: 消费延迟
  aliases: [消息积压, 消息堆积, 消费积压]
  related: [backlog]
  says: The number of records between the end of a partition and a consumer group's committed offset.
  lessons: [kafka]

- term: consumer rebalance
  chinese: 消费者再平衡
  aliases: [group rebalance, 消费者重平衡, 消费者再均衡]
  related: [cooperative rebalance, static membership]
  says: The reassignment of partitions within a consumer group when a member joins, leaves or times out.
  lessons: [kafka]

- term: convergence
  chinese: 收敛
  aliases: [converge]
  related: [convergence time]
  says: The property that replicas eventually reach the same state once updates stop.
  lessons: [base, gossip]

- term: cooperative termination
  chinese: 协作终止
  aliases: [协作终止协议]
  related: [termination protocol]
  says: >-
    A protocol in which an in-doubt participant asks the other participants for the outcome when the
    coordinator is unreachable.
  lessons: [recovery]

- term: coordinated recovery
  chinese: 协调恢复
  aliases: [collision recovery]
  says: >-
    Resolving a Fast Paxos collision by having the coordinator treat the fast ballot's votes as promises for
    the next ballot.
  lessons: [multi-and-fast-paxos]

- term: coordination service
  chinese: 协调服务
  related: [ZK, ZooKeeper, etcd, Chubby]
  says: >-
    A small, strongly consistent store that applications use for locks, leader election, membership and
    configuration.
  lessons: [zookeeper]

- term: coordinator
  chinese: 协调者
  aliases: [transaction manager, TM, 协调器]
  says: The node that collects the participants' votes and decides whether a distributed transaction commits.
  lessons: [exploring, two-phase-commit]

- term: coordinator failover
  chinese: 协调者故障转移
  related: [standby, backup coordinator]
  says: >-
    Replacing an unresponsive coordinator with another node, which must finish its transactions without
    contradicting it.
  lessons: [paxos-commit]

- term: correct node
  chinese: 正确节点
  aliases: [correct process]
  says: A node that follows its algorithm and, in the crash-stop model, never crashes during the whole run.
  lessons: [broadcast]

- term: counterexample
  chinese: 反例
  aliases: [shortest story, error trace, failing trace]
  says: A trace that violates a property, and so proves that the property does not hold.
  lessons: [exploring, claims-court]

- term: crash
  chinese: 崩溃
  aliases: [宕机]
  says: >-
    A failure in which a node stops and loses its memory and timers; in this course, usually a power failure,
    which can also lose unsynced writes.
  lessons: [first-faults]
  everyday: true

- term: crash fault
  chinese: 崩溃故障
  aliases: [non-Byzantine fault]
  related: [CFT]
  says: A fault in which a node stops running, but never sends an incorrect message.
  lessons: [oral-messages]

- term: crash recovery
  chinese: 崩溃恢复
  aliases: [recovery protocol, 故障恢复]
  related: [restart, recovery mode]
  says: >-
    Restoring a consistent state from durable storage after a crash, and resolving the work that was in
    progress.
  lessons: [recovery, zab]

- term: crash-recovery model
  chinese: 崩溃恢复模型
  says: A failure model in which a crashed node may restart, having lost everything but its disk.
  lessons: [broadcast]

- term: crash-stop
  chinese: 崩溃停止
  aliases: [停机故障]
  related: [fail-stop]
  says: A failure model in which a node runs correctly until it crashes, and never comes back.
  lessons: [three-phase-commit, broadcast]

- term: CRDT
  chinese: 无冲突复制数据类型
  aliases: [conflict-free replicated data type]
  related: [CvRDT, G-counter, Automerge, Yjs]
  says: >-
    A conflict-free replicated data type, whose replicas accept updates independently and converge once they
    have seen the same ones; some types discard concurrent updates.
  lessons: [base, claims-court]

- term: Cristian's algorithm
  chinese: Cristian 算法
  says: Setting a clock to a time server's reading plus half the round trip of the request.
  lessons: [spanner]

- term: current read
  chinese: 当前读
  aliases: [locking read, 锁定读]
  says: A read that locks and returns the latest committed version of a row instead of using a snapshot.
  lessons: [serializability]

- term: currentEpoch
  chinese: 当前纪元
  related: [acceptedEpoch]
  says: The epoch of the last leader whose history a Zab server has adopted.
  lessons: [zab]

- term: cutover
  chinese: 切流
  aliases: [cut-over, 割接]
  says: The step of a migration in which traffic switches from the old database to the new one.
  lessons: [sharding]

- term: dead-letter queue
  chinese: 死信队列
  aliases: [DLQ, dead-letter topic]
  related: [poison message]
  says: >-
    A queue for messages that repeatedly fail processing, so that they can be inspected without blocking the
    rest.
  lessons: [outbox]

- term: deadline propagation
  chinese: 超时传递
  related: [deadline, timeout budget]
  says: >-
    Passing a request's deadline along with every downstream call, so that services can drop work nobody is
    waiting for.
  lessons: [staying-available]

- term: deadlock
  chinese: 死锁
  related: [lock ordering]
  says: A cycle of transactions, each waiting for a lock that the next one holds.
  lessons: [locks, serializability, concurrent-requests]

- term: deduplication
  chinese: 去重
  aliases: [dedup, dedupe, duplicate detection]
  related: [dedup table, duplicate messages]
  says: Detecting a repeated request or message, usually by its id, so that it is not processed twice.
  lessons: [first-faults, outbox]

- term: delayed double delete
  chinese: 延迟双删
  aliases: [double delete, 延时双删]
  says: Deleting a cached key before a database update and again some time after it, to remove stale fills.
  lessons: [caching]

- term: depth
  chinese: 搜索深度
  aliases: [search depth]
  says: >-
    A state's distance from the initial state; a search reports the greatest depth that it reached, counted in
    states.
  lessons: [exploring]
  everyday: true

- term: deterministic simulation testing
  chinese: 确定性模拟测试
  aliases: [DST]
  related: [simulation testing, FoundationDB]
  says: >-
    Running a system on a simulated network, disk and clock driven by one seed, so that any failure can be
    reproduced exactly.
  lessons: [first-faults]

- term: DIFF, TRUNC, SNAP
  chinese: 差异、截断、快照同步
  related: [DIFF, TRUNC, SNAP]
  says: >-
    The ways a ZooKeeper leader synchronizes a follower: send missing transactions, truncate extra ones, or
    send a snapshot.
  lessons: [zab]

- term: digest
  chinese: 摘要
  aliases: [summary]
  related: [checksum]
  says: >-
    A compact summary of data, such as a hash or a list of versions, that can be compared in place of the data
    itself.
  lessons: [gossip]
  everyday: true

- term: digital signature
  chinese: 数字签名
  aliases: [signature, 签名]
  related: [signed message, authenticated message, Ed25519]
  says: A value that only the holder of a private key can compute for a message, but that anyone can verify.
  lessons: [signed-messages]

- term: dirty read
  chinese: 脏读
  related: [lack of isolation, ACD]
  says: A read that sees the writes of a transaction or saga that has not finished and may still be undone.
  lessons: [histories, saga]

- term: discovery phase
  chinese: 发现阶段
  aliases: [discovery]
  related: [NEWEPOCH]
  says: >-
    The Zab phase in which a prospective leader establishes a new epoch with a quorum and finds its most
    recent history.
  lessons: [zab]

- term: disjoint majorities
  chinese: 不相交的多数派
  aliases: [non-overlapping quorums]
  related: [split brain]
  says: >-
    Majorities of an old and a new configuration that share no server, and so can make conflicting decisions.
  lessons: [raft-membership]

- term: disk
  chinese: 磁盘
  says: A node's durable storage, where flushed writes survive a crash.
  lessons: [first-faults]
  everyday: true

- term: disruptive server
  chinese: 干扰节点
  related: [removed server]
  says: >-
    A removed or partitioned server whose election attempts raise the term and force a healthy leader to step
    down.
  lessons: [raft-election, raft-membership]

- term: distributed ID
  chinese: 分布式 ID
  aliases: [globally unique ID, 全局唯一 ID]
  related: [ID generator, 发号器]
  says: An identifier that is unique across all the machines that generate it.
  lessons: [ids-and-clocks]

- term: distributed lock
  chinese: 分布式锁
  related: [Redis lock, SETNX, SET NX PX]
  says: A lock that processes on different machines acquire through a shared service.
  lessons: [locks]

- term: distributed snapshot
  chinese: 分布式快照
  aliases: [global snapshot, 全局快照]
  related: [checkpoint, Lai-Yang]
  says: A record of every node's state and the messages in flight that together form a consistent cut.
  lessons: [order]

- term: distributed transaction
  chinese: 分布式事务
  aliases: [cross-service transaction]
  related: [global transaction]
  says: A transaction that spans several databases or services and must commit or abort in all of them.
  lessons: [two-phase-commit]

- term: Distro
  chinese: Distro 协议
  related: [Nacos]
  says: The protocol with which Nacos replicates ephemeral service instances asynchronously among its servers.
  lessons: [staying-available]

- term: DoCommit
  chinese: 提交阶段
  aliases: [do commit phase]
  says: >-
    The last phase of three-phase commit, in which the coordinator tells the pre-committed participants to
    commit.
  lessons: [three-phase-commit]
  everyday: true

- term: Dolev-Strong protocol
  chinese: Dolev-Strong 协议
  aliases: [Dolev Strong]
  says: >-
    A synchronous Byzantine broadcast protocol that uses signature chains to tolerate any number f of faults
    in f + 1 rounds.
  lessons: [signed-messages]

- term: double buffering
  chinese: 双缓冲
  aliases: [双 buffer]
  related: [prefetch]
  says: Fetching the next segment of IDs in the background while the current one is still in use.
  lessons: [ids-and-clocks]

- term: dual write
  chinese: 双写
  aliases: [dual writes, double write]
  says: >-
    Writing to two systems without a transaction that covers both, so that a failure in between leaves them
    inconsistent.
  lessons: [two-phase-commit, outbox, sharding]

- term: durability
  chinese: 持久性
  aliases: [durable, persistence, persist, 持久化]
  related: [stable storage]
  says: The guarantee that a write survives crashes once it has been acknowledged.
  lessons: [first-faults]

- term: durable execution
  chinese: 持久化执行
  aliases: [durable workflow, 持久执行]
  related: [Temporal, Restate, Cadence]
  says: Running a program so that it survives crashes, by logging each step's result and replaying the log.
  lessons: [saga]

- term: effect once
  chinese: 至多生效一次
  aliases: [EffectOnce, at-most-once execution]
  says: >-
    The property, named EffectOnce in the kit, that a request takes effect at most once however often it is
    delivered.
  lessons: [first-faults, outbox]

- term: election restriction
  chinese: 选举限制
  related: [up-to-date log, leader completeness]
  says: Raft's rule that a server votes only for a candidate whose log is at least as up to date as its own.
  lessons: [raft-election]

- term: election timeout
  chinese: 选举超时
  related: [timeout]
  says: How long a Raft server waits without hearing from a leader before it starts an election.
  lessons: [raft-election]

- term: empty compensation
  chinese: 空补偿
  says: >-
    A compensation for a saga step that never ran, which must succeed and be recorded so that the step cannot
    run later.
  lessons: [saga]

- term: empty rollback
  chinese: 空回滚
  aliases: [empty cancel, null compensation]
  says: >-
    A TCC Cancel without a successful Try, which must succeed, release nothing and be recorded so that a late
    Try is rejected.
  lessons: [tcc]

- term: ephemeral node
  chinese: 临时节点
  aliases: [ephemeral znode]
  says: A znode that ZooKeeper deletes when the session that created it ends.
  lessons: [zookeeper]

- term: epidemic algorithm
  chinese: 流行病算法
  aliases: [epidemic protocol]
  related: [infection]
  says: >-
    An algorithm that spreads updates the way an infection spreads, through repeated contacts between random
    pairs of nodes.
  lessons: [gossip]

- term: epoch
  chinese: 纪元
  related: [term]
  says: In Zab, the numbered period of one leader's rule, corresponding to a term in Raft.
  lessons: [zab]
  everyday: true

- term: equivocation
  chinese: 两面行为
  aliases: [equivocate, two-faced, 两面行为（对不同节点说法不一）]
  related: [double signing]
  says: Sending conflicting messages to different nodes where the protocol requires the same message.
  lessons: [oral-messages, signed-messages]

- term: eventual consistency
  chinese: 最终一致性
  aliases: [eventually consistent, 最终一致]
  says: >-
    The guarantee that replicas converge if writes stop, with no bound on how stale a read can be until then.
  lessons: [histories, base]

- term: eventually perfect failure detector
  chinese: 最终完美故障检测器
  aliases: [◇P, diamond P]
  related: [unreliable failure detector]
  says: >-
    A failure detector that eventually suspects every crashed node and, after some unknown time, no correct
    one.
  lessons: [failure-detection]

- term: exactly-once semantics
  chinese: 恰好一次语义
  aliases: [exactly-once processing, exactly once, effectively once, EOS, 精确一次, 恰好一次]
  related: [deduplication, duplicate request]
  says: >-
    The guarantee that a request takes effect once, usually achieved by combining retries with deduplication.
  lessons: [first-faults, outbox, raft-log, kafka]

- term: exclusive lock
  chinese: 排他锁
  aliases: [X lock, write lock, 写锁]
  says: A lock that conflicts with every lock that another transaction holds on the same data.
  lessons: [serializability]

- term: exponential backoff
  chinese: 指数退避
  aliases: [backoff, back off]
  says: >-
    Multiplying the delay before each successive retry, usually up to a cap, to give an overloaded service
    time to recover.
  lessons: [staying-available]

- term: external consistency
  chinese: 外部一致性
  says: >-
    Spanner's guarantee that a transaction that starts after another has committed is ordered after it, which
    amounts to strict serializability.
  lessons: [spanner]

- term: failover
  chinese: 故障转移
  aliases: [fail over, 主从切换, 故障切换, 主备切换]
  related: [promotion, Patroni, MHA]
  says: The promotion of a replica to replace a primary that appears to have failed.
  lessons: [failover]

- term: failure detector
  chinese: 故障检测器
  aliases: [failure detection, 故障检测]
  related: [health check]
  says: >-
    A component that tells a node which other nodes it suspects of having crashed, usually based on timeouts.
  lessons: [three-phase-commit, failure-detection]

- term: fair-loss link
  chinese: 公平丢失链路
  says: A link that may lose or duplicate messages, but eventually delivers one that is retried forever.
  lessons: [broadcast]

- term: fallback
  chinese: 降级
  aliases: [兜底]
  says: A substitute response, such as a cached or default value, returned when a dependency is unavailable.
  lessons: [base, staying-available]
  everyday: true

- term: false positive
  chinese: 误判
  aliases: [false suspicion]
  related: [flapping]
  says: A failure detector's suspicion of a node that is in fact alive.
  lessons: [failure-detection]
  everyday: true

- term: false sharing
  chinese: 伪共享
  says: >-
    A lease conflict without a real conflict over data, as when a writer waits for a cache that no longer uses
    the item.
  lessons: [leases]

- term: fanout
  chinese: 扇出
  aliases: [fan-out]
  says: The number of peers that a node contacts in each round of gossip.
  lessons: [gossip]

- term: fast ballot
  chinese: 快速轮次
  aliases: [fast round]
  says: >-
    A Fast Paxos ballot in which each acceptor may vote for the first value it receives directly from a
    proposer.
  lessons: [multi-and-fast-paxos]

- term: Fast Leader Election
  chinese: 快速 Leader 选举
  aliases: [FLE, 快速领导者选举, 快速选举]
  says: >-
    ZooKeeper's election algorithm, which picks the server with the most recent history in a quorum and breaks
    ties by server id.
  lessons: [zab]

- term: Fast Paxos
  chinese: Fast Paxos
  aliases: [快速 Paxos]
  related: [fast round, fast path]
  says: >-
    A Paxos variant that saves one message delay by sending proposals straight to the acceptors, at the cost
    of larger quorums.
  lessons: [multi-and-fast-paxos]

- term: fast quorum
  chinese: 快速 Quorum
  aliases: [快速法定人数]
  related: [supermajority]
  says: The acceptors needed to choose a value in a fast ballot, typically three quarters of them.
  lessons: [multi-and-fast-paxos]

- term: fence log
  chinese: 事务控制表
  aliases: [tcc_fence_log, transaction control table, 防悬挂表]
  related: [barrier]
  says: >-
    A table in which a TCC participant records each branch's status, to handle duplicates, empty rollbacks and
    late Try requests.
  lessons: [tcc]

- term: fencing token
  chinese: Fencing Token
  aliases: [栅栏令牌, 隔离令牌, 防护令牌]
  related: [fencing, sequencer]
  says: >-
    A number that increases with every grant of a lock or lease, so that storage can reject a previous holder
    once it has seen a higher number.
  lessons: [locks, leases, zookeeper, failover, redis-and-sql]

- term: FIFO link
  chinese: FIFO 链路
  aliases: [FIFO channel]
  says: A reliable link on which messages also arrive in the order that they were sent.
  lessons: [broadcast]

- term: FIFO order
  chinese: 先进先出顺序
  aliases: [first in first out, FIFO broadcast, per-sender order]
  says: The guarantee that messages from the same sender are delivered in the order they were sent.
  lessons: [order, broadcast]

- term: Figure 8
  chinese: 图 8（提交旧任期日志）
  aliases: [committing entries from previous terms]
  says: >-
    The scenario in the Raft paper showing that an entry from an earlier term can be overwritten even after a
    majority stores it.
  lessons: [raft-log]

- term: finality
  chinese: 最终确定性
  aliases: [终局性]
  related: [proof of stake, blockchain]
  says: The guarantee that a decision, once made, will never be reversed.
  lessons: [pbft]
  everyday: true

- term: first committer wins
  chinese: 先提交者胜
  aliases: [first-committer-wins]
  says: The rule that only the first of two concurrent transactions that write the same row may commit.
  lessons: [serializability]

- term: fixed partitions
  chinese: 固定分区
  says: >-
    Sharding into a fixed number of hash ranges, which are rebalanced by reassigning whole ranges to nodes.
  lessons: [consistent-hashing]

- term: Flexible Paxos
  chinese: 灵活 Paxos
  aliases: [FPaxos]
  related: [flexible quorums]
  says: A generalization of Paxos that requires only that every phase 1 quorum intersect every phase 2 quorum.
  lessons: [paxos]

- term: FLP impossibility
  chinese: FLP 不可能定理
  aliases: [FLP, Fischer Lynch Paterson, FLP 不可能性, FLP 不可能原理]
  says: >-
    The result that no deterministic consensus algorithm always terminates in an asynchronous system if even
    one node may crash.
  lessons: [cap, paxos, broadcast]

- term: follower
  chinese: Follower
  aliases: [从节点, 跟随者, 追随者]
  says: A server that replicates the leader's log and answers requests from leaders and candidates.
  lessons: [raft-election]
  everyday: true

- term: follower read
  chinese: Follower 读
  aliases: [从节点读]
  related: [replica read]
  says: >-
    A read served by a follower, which is linearizable if the follower asks the leader for a read index after
    the read arrives and applies up to it.
  lessons: [raft-reads]

- term: forced write
  chinese: 强制刷盘
  aliases: [force-write, log force]
  related: [fsync]
  says: A log write that must reach stable storage before the protocol takes its next step.
  lessons: [two-phase-commit, recovery]

- term: forward recovery
  chinese: 向前恢复
  related: [retriable transaction, retry until success]
  says: Completing an interrupted saga by retrying its remaining steps until they succeed.
  lessons: [saga]

- term: fractured read
  chinese: 读撕裂
  says: A read that sees some of another transaction's writes but misses others.
  lessons: [histories]

- term: fsync
  chinese: 刷盘
  aliases: [flush, sync to disk, 落盘]
  related: [forced write]
  says: The system call that waits until a file's buffered writes have reached stable storage.
  lessons: [first-faults]

- term: G-counter
  chinese: 只增计数器
  aliases: [grow-only counter]
  related: [PN-counter]
  says: >-
    A grow-only CRDT counter in which each replica increments its own entry, merging takes maxima, and the
    value is the sum.
  lessons: [base]

- term: gap
  chinese: 日志空洞
  aliases: [hole, log hole, 空洞]
  says: An undecided slot in a replicated log that prevents the slots after it from being applied.
  lessons: [multi-and-fast-paxos]
  everyday: true

- term: gap lock
  chinese: 间隙锁
  aliases: [gap locking]
  says: A lock on the space between two index entries, which blocks inserts into that space.
  lessons: [serializability]

- term: gave up
  chinese: 搜索未完成
  aliases: [inconclusive]
  says: The verdict of a search that reached a limit before covering its state space, which is not a pass.
  lessons: [exploring]
  everyday: true

- term: global secondary index
  chinese: 全局二级索引
  aliases: [GSI, term-partitioned index]
  says: An index that is sharded by the indexed column rather than by the shard key of its rows.
  lessons: [sharding]

- term: global state
  chinese: 全局状态
  aliases: [world]
  says: >-
    The state of the whole system at one instant, including every node, its disk and timers, and the messages
    in flight.
  lessons: [first-faults, exploring]

- term: global transaction
  chinese: 全局事务
  related: [distributed transaction]
  says: >-
    In XA and TCC, the whole distributed transaction, made up of one branch for each participating resource.
  lessons: [xa]

- term: gossip protocol
  chinese: Gossip 协议
  aliases: [gossip, gossiping, 流言协议, 流言传播]
  says: A protocol in which each node periodically exchanges information with a few randomly chosen peers.
  lessons: [gossip]

- term: graceful degradation
  chinese: 服务降级
  aliases: [degradation, 降级, 优雅降级]
  related: [fallback]
  says: Continuing to provide reduced functionality when part of a system is unavailable or overloaded.
  lessons: [staying-available]

- term: gray failure
  chinese: 灰色故障
  aliases: [grey failure]
  says: A fault that hurts the application although the failure detector considers the component healthy.
  lessons: [staying-available]

- term: half message
  chinese: 半消息
  aliases: [半事务消息]
  says: >-
    A message that the broker stores but hides from consumers until the producer's local transaction commits.
  lessons: [outbox]

- term: handler
  chinese: 处理函数
  says: The function that a node runs in response to one kind of message or timer.
  lessons: [exploring]
  everyday: true

- term: happens-before
  chinese: happens-before
  aliases: [happened before, happens before relation, 先行发生, 先于发生]
  says: >-
    The partial order in which an event precedes later events on its node, a send precedes its receipt, and so
    on transitively.
  lessons: [order]

- term: harvest
  chinese: 结果完整度
  says: The fraction of the data that is reflected in a response.
  lessons: [base]
  everyday: true

- term: hash ring
  chinese: 哈希环
  aliases: [ring, token ring, hash 环]
  says: >-
    The hash space arranged as a circle, on which each key belongs to the first node clockwise from its hash.
  lessons: [consistent-hashing]

- term: hash sharding
  chinese: 哈希分片
  aliases: [hash partitioning, hashed sharding]
  says: Assigning rows to shards by a hash of the shard key, which spreads adjacent keys.
  lessons: [sharding]

- term: hash slot
  chinese: 哈希槽
  aliases: [hash 槽]
  related: [Redis Cluster, "16384", CRC16]
  says: One of the 16,384 partitions into which Redis Cluster hashes keys, each assigned to one primary.
  lessons: [consistent-hashing]

- term: hash tag
  chinese: 哈希标签
  says: >-
    A non-empty part of a Redis Cluster key, in braces, that is hashed instead of the whole key so that
    related keys share a slot.
  lessons: [consistent-hashing]

- term: head-of-line blocking
  chinese: 队头阻塞
  aliases: [HOL blocking]
  related: [backlog]
  says: The delay of everything in an ordered queue behind one item that cannot be processed.
  lessons: [outbox]

- term: heartbeat
  chinese: 心跳
  aliases: [心跳检测]
  related: [keepalive, ping, heartbeat interval]
  says: A periodic message that shows that its sender is still alive.
  lessons: [failure-detection, raft-election]

- term: hedged request
  chinese: 对冲请求
  aliases: [request hedging]
  says: A duplicate of a slow request that is sent to another replica, so that the first response can be used.
  lessons: [staying-available]

- term: herd effect
  chinese: 羊群效应
  aliases: [thundering herd, 惊群效应]
  says: >-
    The load spike when many clients act at once, as when releasing a lock wakes every waiter although only
    one can proceed.
  lessons: [zookeeper]

- term: heuristic decision
  chinese: 启发式决策
  aliases: [heuristic completion, heuristic outcome]
  related: [XA_HEURRB, heuristic mixed]
  says: >-
    An in-doubt participant's unilateral commit or rollback, which frees its locks but may violate atomicity.
  lessons: [two-phase-commit, xa]

- term: high availability
  chinese: 高可用
  aliases: [HA]
  says: A service's ability to keep running when parts of it fail, usually through redundancy and failover.
  lessons: [failover]

- term: high watermark
  chinese: 高水位
  aliases: [HW, HWM, high-water mark]
  related: [commit index]
  says: The offset below which a Kafka partition's records are committed and visible to consumers.
  lessons: [kafka]

- term: hinted handoff
  chinese: 提示移交
  aliases: [暗示移交]
  related: [hints]
  says: >-
    Storing a write for an unreachable replica on another node, which forwards it when the replica returns.
  lessons: [base]

- term: history
  chinese: 历史
  related: [Jepsen, Knossos, Porcupine]
  says: The record of all clients' operations, with their invocations and responses in real-time order.
  lessons: [histories]
  everyday: true

- term: hot key
  chinese: 热点键
  aliases: [热 key, 热点 key]
  related: [hot spot, hotspot, data skew]
  says: >-
    A key that receives so much traffic that it overloads its node, however evenly the other keys are spread.
  lessons: [consistent-hashing, sharding]

- term: hot row
  chinese: 热点行
  related: [hot spot, contention]
  says: A row that many transactions update concurrently, so that its lock limits throughput.
  lessons: [tcc]

- term: hot spot
  chinese: 热点分片
  aliases: [hot shard, hot partition]
  says: A shard that receives much more than its share of the load.
  lessons: [sharding]

- term: hybrid logical clock
  chinese: 混合逻辑时钟
  aliases: [HLC]
  says: >-
    A clock that combines physical time with a counter, so that timestamps respect causality and stay close to
    real time.
  lessons: [leases, ids-and-clocks]

- term: idempotency key
  chinese: 幂等键
  aliases: [unique request id, dedup key]
  related: [request id, idempotency token, 重复提交, 防重]
  says: >-
    A unique id that a client sends with a request and all its retries, so that the server can detect
    duplicates.
  lessons: [first-faults, external-calls]

- term: idempotent
  chinese: 幂等
  aliases: [idempotence, idempotency, 幂等性]
  says: Having the same effect whether it is executed once or several times in a row.
  lessons: [first-faults, tcc, saga, claims-court]

- term: idempotent consumer
  chinese: 幂等消费者
  aliases: [inbox, inbox pattern, idempotent receiver, 幂等消费, 消费幂等]
  related: [duplicate consumption, 重复消费]
  says: >-
    A consumer that tolerates redelivery, typically by recording each message's id in the same transaction as
    its effects.
  lessons: [outbox]

- term: idempotent producer
  chinese: 幂等生产者
  aliases: [enable.idempotence]
  related: [producer ID]
  says: >-
    A Kafka producer whose sequence numbers let the leader discard duplicates and preserve order across
    retries.
  lessons: [kafka]

- term: in doubt
  chinese: 存疑
  aliases: [in-doubt transaction, uncertain, 未决事务, 存疑事务, 悬而未决, 未决状态]
  related: [uncertainty period]
  says: >-
    The state of a participant that has voted yes but not learned the outcome, and so can neither commit nor
    abort on its own.
  lessons: [two-phase-commit, recovery]
  everyday: true

- term: in-sync replicas
  chinese: 同步副本集合
  aliases: [ISR, in-sync replica]
  related: [Kafka]
  says: >-
    The replicas of a Kafka partition, including its leader, that the controller lists as keeping up; a commit
    waits for all of them.
  lessons: [kafka]

- term: incarnation number
  chinese: 化身号
  aliases: [incarnation]
  says: >-
    A counter that a SWIM member increments to refute a suspicion, so that newer news about it overrides older
    news.
  lessons: [failure-detection]

- term: indirect probe
  chinese: 间接探测
  aliases: [ping-req, indirect ping]
  says: Asking other members to ping an unresponsive node, so that one bad link does not get it suspected.
  lessons: [failure-detection]

- term: indistinguishability
  chinese: 不可区分性
  related: [impossibility proof]
  says: >-
    The proof technique of constructing two executions that look identical to a node, which must therefore act
    the same in both.
  lessons: [oral-messages]

- term: InstallSnapshot
  chinese: 安装快照
  aliases: [InstallSnapshot RPC]
  related: [snapshot transfer]
  says: >-
    The RPC with which a Raft leader sends its snapshot to a follower that needs entries it has already
    discarded.
  lessons: [raft-at-scale]

- term: intent record
  chinese: 意图记录
  aliases: [pending row]
  says: >-
    A row that is committed before a call to another service, so that the call can be repeated or undone after
    a failure.
  lessons: [external-calls]

- term: intention lock
  chinese: 意向锁
  aliases: [IS lock, IX lock]
  says: A table-level lock that announces that a transaction holds or will request row locks in that table.
  lessons: [serializability]

- term: interactive consistency
  chinese: 交互一致性
  related: [IC1, IC2]
  says: >-
    The conditions that all loyal lieutenants obey the same order (IC1), and that it is the commander's if he
    is loyal (IC2).
  lessons: [oral-messages]

- term: interleaving
  chinese: 交错执行
  aliases: [schedule, interleavings, 调度]
  related: [race condition]
  says: One of the possible orders in which the steps of concurrent nodes can execute.
  lessons: [exploring]

- term: invariant
  chinese: 不变式
  aliases: [invariants, 不变量]
  related: [assertion]
  says: A condition that must hold in every reachable state.
  lessons: [exploring]

- term: isolation
  chinese: 隔离性
  related: [intermediate state]
  says: >-
    The degree to which concurrent transactions are kept from observing or interfering with each other's work.
  lessons: [histories, tcc]
  everyday: true

- term: isolation level
  chinese: 隔离级别
  aliases: [isolation levels, 事务隔离级别]
  related: [read committed, repeatable read, ACID]
  says: A named guarantee that specifies which anomalies concurrent transactions may exhibit.
  lessons: [histories, serializability]

- term: jitter
  chinese: 随机抖动
  aliases: [randomized backoff, 抖动]
  says: Random variation added to retry delays, so that clients that failed together do not retry together.
  lessons: [staying-available]

- term: joint consensus
  chinese: 联合共识
  aliases: [共同一致]
  related: [joint configuration]
  says: >-
    Raft's two-step membership change, which passes through a configuration that needs both the old and the
    new majority.
  lessons: [raft-membership]

- term: jump hashing
  chinese: 跳跃哈希
  says: Computing a key's node from just the key and the number of nodes, which are numbered consecutively.
  lessons: [consistent-hashing]

- term: Kafka transaction
  chinese: Kafka 事务
  aliases: [transactional producer]
  related: [transactional.id, read_committed]
  says: An atomic write of records and consumer offsets to several Kafka partitions.
  lessons: [kafka]

- term: Lamport clock
  chinese: Lamport 时钟
  aliases: [Lamport timestamp, scalar clock, 兰伯特时钟]
  says: >-
    A counter that a node increments on each event and advances past every timestamp it receives, so causes
    precede their effects.
  lessons: [order, broadcast]

- term: last stable offset
  chinese: 最后稳定偏移量
  aliases: [LSO]
  says: >-
    The offset where Kafka's read_committed consumers stop: the start of the first open transaction or the
    high watermark, whichever is lower.
  lessons: [kafka]

- term: last write wins
  chinese: 最后写入胜利
  aliases: [last writer wins, LWW, 最后写入者胜出]
  says: Conflict resolution that keeps the write with the highest timestamp and silently discards the others.
  lessons: [base]

- term: lastIncludedIndex
  chinese: 快照最后索引
  related: [lastIncludedTerm, snapshot metadata]
  says: >-
    The index of the last log entry that a Raft snapshot covers, stored with its term for the next consistency
    check.
  lessons: [raft-at-scale]

- term: latency
  chinese: 延迟
  aliases: [response time, 时延]
  says: The time from sending a request to receiving its response.
  lessons: [cap]
  everyday: true

- term: leader
  chinese: Leader
  aliases: [领导人, 领导者]
  says: The node that currently orders the writes for a group of replicas.
  lessons: [cap, paxos, raft-election]
  everyday: true

- term: leader completeness
  chinese: Leader 完整性
  aliases: [领导者完整性]
  says: Raft's guarantee that a committed entry is in the log of the leader of every later term.
  lessons: [raft-election, raft-log]

- term: leader election
  chinese: Leader 选举
  aliases: [Raft election, elect a leader, master election, 选主, 领导人选举, 领导者选举]
  says: The process by which nodes choose one of themselves as leader, typically by majority vote.
  lessons: [raft-election]

- term: leader epoch
  chinese: Leader 纪元
  aliases: [KIP-101, 领导者纪元]
  related: [term]
  says: >-
    A number that increases with each leader of a Kafka partition and lets followers find where their logs
    diverge.
  lessons: [kafka]

- term: leader stickiness
  chinese: Leader 粘性
  aliases: [领导者粘性]
  says: >-
    A Raft extension in which a server ignores vote requests if it has recently heard from a current leader.
  lessons: [raft-election]

- term: leaderless replication
  chinese: 无主复制
  aliases: [Dynamo-style, masterless, 无领导者复制]
  related: [Riak, ScyllaDB]
  says: Replication in which any replica can accept writes, and quorums or repair reconcile the replicas.
  lessons: [cap]

- term: leadership transfer
  chinese: Leader 转移
  aliases: [transfer leader, 领导权转移]
  related: [TimeoutNow]
  says: >-
    A planned handover in which the leader brings a follower up to date and tells it to start an election at
    once.
  lessons: [raft-membership]

- term: Leaf
  chinese: 美团 Leaf
  related: [Meituan]
  says: Meituan's ID service, which offers both segment allocation and Snowflake IDs.
  lessons: [ids-and-clocks]
  everyday: true

- term: leaky bucket
  chinese: 漏桶
  aliases: [漏桶算法]
  says: >-
    A rate limiter that queues requests and releases them at a constant rate, rejecting those that overflow
    the queue.
  lessons: [staying-available]

- term: leap second
  chinese: 闰秒
  related: [leap smear]
  says: An extra second inserted into UTC, which many computers handle by repeating a second.
  lessons: [ids-and-clocks]

- term: learner
  chinese: Learner
  aliases: [learners, non-voting member, non-voter, 学习者]
  says: A node that receives decided values or log entries but does not vote.
  lessons: [paxos, raft-membership]
  everyday: true

- term: lease
  chinese: 租约
  aliases: [lock lease, leases]
  related: [lease term]
  says: A lock or other right that expires after a fixed time unless it is renewed.
  lessons: [locks, leases]

- term: lease expiry
  chinese: 租约过期
  aliases: [expiration, expire]
  related: [TTL]
  says: >-
    The end of a lease's term, after which the holder must stop relying on it and the grantor may reassign it.
  lessons: [leases]

- term: lease read
  chinese: 租约读
  related: [leader lease, ReadOnlyLeaseBased]
  says: >-
    A read that the leader serves locally under a lease, which is safe only if clock drift is bounded and no
    successor can commit before the lease expires.
  lessons: [raft-reads]

- term: lease renewal
  chinese: 续约
  aliases: [lock renewal, renew, 续期, 看门狗, 锁续期（看门狗）]
  related: [watchdog, Redisson, keepalive]
  says: Extending a lease or an expiring lock before it runs out, usually from a background task.
  lessons: [locks, leases]

- term: lieutenant
  chinese: 副官
  says: A general who receives the commander's order and relays it to the other lieutenants.
  lessons: [oral-messages, signed-messages]
  everyday: true

- term: linearizability
  chinese: 线性一致性
  aliases: [linearizable, strong consistency, atomic consistency, 强一致性, 可线性化, 强一致, 线性一致]
  says: >-
    The guarantee that every operation appears to take effect atomically at some instant between its
    invocation and its response.
  lessons: [histories, cap]

- term: linearizable read
  chinese: 线性一致读
  aliases: [consistent read, strong read]
  says: >-
    A read that reflects every write that had completed, or that another read had returned, before it began.
  lessons: [raft-reads]

- term: Little's law
  chinese: 利特尔法则
  aliases: [Little law]
  related: [queueing]
  says: >-
    The rule that the average number of requests in a stable system equals their arrival rate times their
    average time in it.
  lessons: [staying-available]

- term: livelock
  chinese: 活锁
  aliases: [duelling proposers, dueling proposers, 活锁(提案者竞争)]
  says: >-
    A situation in which nodes keep taking steps but never make progress, as when proposers keep preempting
    each other.
  lessons: [paxos, claims-court]

- term: liveness property
  chinese: 活性
  aliases: [liveness]
  related: [progress, fairness, termination]
  says: >-
    A property stating that something good eventually happens, which no finite prefix of an execution can rule
    out.
  lessons: [exploring, paxos, claims-court]

- term: load shedding
  chinese: 负载卸除
  aliases: [过载保护]
  related: [admission control, overload protection]
  says: Rejecting some requests early under overload, so that the rest can be served in time.
  lessons: [staying-available]

- term: local secondary index
  chinese: 本地二级索引
  aliases: [document-partitioned index]
  says: An index that covers only the rows of its own shard.
  lessons: [sharding]

- term: local transaction
  chinese: 本地事务
  aliases: [local commit]
  says: A transaction within a single database, which commits without coordinating with any other.
  lessons: [tcc]

- term: lock
  chinese: 锁
  says: A right to a resource that makes conflicting users wait until the holder releases it.
  lessons: [locks, two-phase-commit]
  everyday: true

- term: lock ordering
  chinese: 按序加锁
  aliases: [lock order, 加锁顺序]
  says: Preventing deadlocks by having every transaction acquire its locks in the same order.
  lessons: [concurrent-requests]

- term: lock recipe
  chinese: 分布式锁方案
  aliases: [ZooKeeper lock]
  related: [Curator, InterProcessMutex]
  says: >-
    ZooKeeper's lock pattern, in which each client creates an ephemeral sequential znode and watches the one
    just before it.
  lessons: [zookeeper]

- term: log
  chinese: 日志
  says: An append-only sequence of records, kept for recovery or replication.
  lessons: [two-phase-commit, multi-and-fast-paxos, raft-log]
  everyday: true

- term: log compaction
  chinese: 日志压缩
  aliases: [compaction, 日志压实]
  related: [log truncation]
  says: >-
    In Raft, discarding the prefix of a log that a snapshot covers; in Kafka, discarding records superseded by
    later ones with the same key.
  lessons: [raft-at-scale]

- term: log end offset
  chinese: 日志末端偏移量
  aliases: [LEO, 日志末端位移]
  says: The offset at which a replica of a Kafka partition will append its next record.
  lessons: [kafka]

- term: log entry
  chinese: 日志条目
  aliases: [entry]
  says: A record in a replicated log, holding a command and, in Raft, the term in which a leader created it.
  lessons: [raft-election, raft-log]

- term: Log Matching property
  chinese: 日志匹配性质
  aliases: [log matching, 日志匹配]
  says: >-
    Raft's guarantee that two logs containing an entry with the same index and term are identical up to that
    entry.
  lessons: [raft-log]

- term: log replication
  chinese: 日志复制
  related: [Raft log, replicated log]
  says: The process by which a leader copies its log entries to the followers and commits them.
  lessons: [raft-log]

- term: log truncation
  chinese: 日志截断
  aliases: [truncate]
  related: [overwrite, conflicting entries]
  says: >-
    A follower's removal of an entry that conflicts with the leader's log, along with all entries after it.
  lessons: [raft-log]

- term: logical clock
  chinese: 逻辑时钟
  aliases: [logical time, logical timestamp]
  says: A counter or set of counters that orders events by causality instead of physical time.
  lessons: [order]

- term: long fork
  chinese: 长分叉
  says: An anomaly in which two readers observe two independent writes in opposite orders.
  lessons: [histories]

- term: long-lived transaction
  chinese: 长事务
  aliases: [LLT, long-running transaction]
  says: A transaction that runs for so long that holding its locks until the end is impractical.
  lessons: [saga]

- term: longest-chain rule
  chinese: 最长链规则
  aliases: [longest chain rule]
  related: [Bitcoin, Nakamoto consensus, fork choice, double spend]
  says: Bitcoin's rule for resolving forks, by which a node follows the valid chain with the most total work.
  lessons: [pbft]

- term: LOOKING
  chinese: LOOKING 状态
  aliases: [LOOKING state, 选举状态]
  says: The state of a ZooKeeper server that has no leader and is exchanging votes to find one.
  lessons: [zab]
  everyday: true

- term: lost update
  chinese: 丢失更新
  aliases: [更新丢失, 丢失修改]
  related: [read-modify-write, race condition, 并发竞争]
  says: >-
    An anomaly in which two clients read, modify and write the same value, and one overwrites the other's
    change without having seen it.
  lessons: [histories, locks]

- term: Lua script
  chinese: Lua 脚本
  related: [EVAL]
  says: A small program that Redis runs without interleaving any other client's commands.
  lessons: [redis-and-sql]

- term: matchIndex
  chinese: 已匹配索引
  related: [replication progress]
  says: The highest log index that a Raft leader knows to be replicated on a given follower.
  lessons: [raft-log]

- term: membership change
  chinese: 成员变更
  aliases: [reconfiguration, 配置变更]
  related: [add node, remove node]
  says: Adding servers to or removing them from a running cluster.
  lessons: [raft-membership]

- term: membership protocol
  chinese: 成员协议
  aliases: [cluster membership, group membership]
  says: A protocol that keeps each node informed of which nodes have joined, left or failed.
  lessons: [failure-detection]

- term: merge
  chinese: 合并
  says: >-
    To combine two replicas' states into one, which for a CRDT must be commutative, associative and
    idempotent.
  lessons: [base]
  everyday: true

- term: Merkle tree
  chinese: 默克尔树
  aliases: [hash tree, 哈希树]
  says: >-
    A tree of hashes that lets two replicas locate their differences by descending only into subtrees that
    don't match.
  lessons: [base, gossip]

- term: message
  chinese: 消息
  says: A unit of data sent from one node to another, which the network may lose, duplicate, delay or reorder.
  lessons: [first-faults]
  everyday: true

- term: message authentication code
  chinese: 消息认证码
  aliases: [MAC]
  related: [HMAC, authenticator]
  says: >-
    A tag computed with a shared secret key, which authenticates a message to its receiver but proves nothing
    to a third party.
  lessons: [signed-messages, pbft]

- term: message broker
  chinese: 消息中间件
  aliases: [broker, message queue, MQ, 消息队列, 消息代理]
  related: [Kafka, RabbitMQ, ActiveMQ, Pulsar, SQS, JMS]
  says: A server that accepts messages from producers, stores them and delivers them to consumers.
  lessons: [outbox, kafka]

- term: message delay
  chinese: 消息延迟
  related: [round trip, RTT, latency]
  says: The time of one one-way network hop, used as the unit of a protocol's latency.
  lessons: [multi-and-fast-paxos]

- term: message loss
  chinese: 消息丢失
  aliases: [dropped message, packet loss, 丢包]
  related: [unreliable network]
  says: A fault in which a message is sent but never delivered.
  lessons: [first-faults]

- term: message ordering
  chinese: 消息顺序
  aliases: [ordered messages, 顺序消息]
  related: [in order, FIFO]
  says: >-
    A guarantee that consumers receive messages in the order they were produced, usually only per key or
    partition.
  lessons: [outbox, kafka]

- term: message relay
  chinese: 消息转发器
  aliases: [relay, 转发器]
  related: [polling publisher]
  says: The process that reads an outbox table and publishes each row to the broker until it is acknowledged.
  lessons: [outbox]

- term: metastable failure
  chinese: 亚稳态故障
  aliases: [metastability]
  says: >-
    An overload that persists after its trigger is gone, because a feedback loop such as retries sustains it.
  lessons: [staying-available]

- term: min.insync.replicas
  chinese: 最小同步副本数
  aliases: [min ISR]
  related: [NotEnoughReplicas]
  says: The number of in-sync replicas below which a Kafka partition rejects writes with acks=all.
  lessons: [kafka]

- term: model checking
  chinese: 模型检测
  aliases: [模型检查]
  related: [model checker, formal verification, formal methods]
  says: Verifying a property by systematically exploring every reachable state of a model.
  lessons: [exploring]

- term: monotonic clock
  chinese: 单调时钟
  aliases: [CLOCK_MONOTONIC]
  says: A clock that never jumps backward, which makes it suitable for measuring durations on one machine.
  lessons: [leases, ids-and-clocks]

- term: monotonic reads
  chinese: 单调读
  aliases: [monotonic read]
  related: [session consistency]
  says: The guarantee that a client never reads an older state than one it has already read.
  lessons: [histories, raft-reads]

- term: monotonic writes
  chinese: 单调写
  says: The guarantee that a client's writes are applied everywhere in the order it issued them.
  lessons: [histories]

- term: MOVED and ASK redirection
  chinese: 重定向
  related: [redirect, MOVED, ASK, slot migration]
  says: >-
    Redis Cluster's replies that send a client to another node: MOVED for a slot's owner, ASK for one request
    during a migration.
  lessons: [consistent-hashing]

- term: multi-leader replication
  chinese: 多主复制
  aliases: [multi-master replication, master-master replication, 双主复制]
  says: Replication in which several nodes accept writes independently and exchange them asynchronously.
  lessons: [cap, base]

- term: Multi-Paxos
  chinese: Multi-Paxos
  aliases: [multi paxos, multi-decree Paxos]
  says: Paxos applied to every slot of a log, with a stable leader that runs phase 1 once for all slots.
  lessons: [paxos, multi-and-fast-paxos, raft-election]

- term: Multi-Raft
  chinese: Multi-Raft
  aliases: [multi-group Raft]
  related: [Raft groups]
  says: Splitting data into shards that are each replicated by their own Raft group.
  lessons: [raft-at-scale]

- term: multi-value register
  chinese: 多值寄存器
  aliases: [MV-register]
  says: A CRDT that keeps the values of concurrent writes side by side, until a later write replaces them.
  lessons: [base]

- term: mutation testing
  chinese: 变异测试
  related: [mutant, fault injection]
  says: Deliberately introducing bugs to confirm that the checks detect them.
  lessons: [claims-court]

- term: mutual exclusion
  chinese: 互斥
  aliases: [mutex]
  says: The guarantee that at most one process holds a lock or is in a critical section at a time.
  lessons: [locks]

- term: MVCC
  chinese: 多版本并发控制
  aliases: [multi-version concurrency control]
  says: >-
    Multi-version concurrency control, which keeps several versions of each row so that transactions can read
    from a snapshot.
  lessons: [percolator, serializability]

- term: myid
  chinese: 服务器 ID
  aliases: [服务器编号]
  says: A ZooKeeper server's ID, which breaks ties in an election between equally recent histories.
  lessons: [zab]

- term: network
  chinese: 网络
  aliases: [wire, messages in flight]
  says: The medium that carries messages between nodes, and in the simulator the set of messages in flight.
  lessons: [first-faults]
  everyday: true

- term: network partition
  chinese: 网络分区
  aliases: [partition, netsplit, network split]
  related: [split brain]
  says: A fault that splits the nodes into groups that keep running but cannot communicate with each other.
  lessons: [cap, three-phase-commit]

- term: Network Time Protocol
  chinese: 网络时间协议
  aliases: [NTP]
  related: [clock synchronization, slew, 时钟同步]
  says: The protocol that corrects a wall clock by estimating its offset from a time server's clock.
  lessons: [ids-and-clocks, spanner]

- term: next-key lock
  chinese: 临键锁
  aliases: [next-key locking]
  says: A lock on an index entry together with the gap before it.
  lessons: [serializability]

- term: nextIndex
  chinese: 下一个索引
  related: [log backtracking, fast backup]
  says: >-
    The index of the next entry that a Raft leader will send to a given follower, lowered when a consistency
    check fails.
  lessons: [raft-log]

- term: no-op
  chinese: 空操作
  aliases: [noop]
  related: [empty entry]
  says: >-
    A log entry that changes nothing, which a new leader uses to fill a gap or to commit entries from earlier
    terms.
  lessons: [multi-and-fast-paxos, raft-log]

- term: node
  chinese: 节点
  says: One process or machine in a distributed system, with its own memory, disk and clock.
  lessons: [first-faults]
  everyday: true

- term: non-blocking atomic commit
  chinese: 非阻塞原子提交
  aliases: [non-blocking, NBAC, nonblocking, fault-tolerant 2PC, 非阻塞]
  says: >-
    Atomic commit in which every working participant reaches a decision without waiting for failed nodes to
    recover.
  lessons: [three-phase-commit, paxos-commit]

- term: object store
  chinese: 对象存储
  aliases: [object storage]
  says: A service, such as Amazon S3, that stores and replicates named blobs, each written as a whole.
  lessons: [failover]

- term: observer
  chinese: 观察者
  aliases: [non-voting server]
  says: A ZooKeeper server that receives committed writes and serves clients but does not vote.
  lessons: [zookeeper]
  everyday: true

- term: offset
  chinese: 偏移量
  aliases: [位移]
  says: The position of a record in a Kafka partition, counted from zero.
  lessons: [kafka]
  everyday: true

- term: offset commit
  chinese: 偏移量提交
  aliases: [committed offset, 提交偏移量, 位移提交]
  related: [auto-commit]
  says: Saving the offset at which a consumer group will resume reading a partition.
  lessons: [kafka]

- term: OM(m)
  chinese: 口头消息算法
  aliases: [OM algorithm]
  related: [OM(1)]
  says: >-
    The recursive oral-messages algorithm, which tolerates m traitors among at least 3m + 1 generals in m + 1
    synchronous rounds.
  lessons: [oral-messages]

- term: one-phase commit
  chinese: 一阶段提交
  aliases: [1PC, one phase optimization]
  says: An optimization that skips the prepare phase when a transaction has only one participant.
  lessons: [xa]

- term: online migration
  chinese: 在线迁移
  aliases: [live migration, 不停机迁移, 平滑迁移]
  says: Moving data to another database while the application keeps reading and writing it.
  lessons: [sharding]

- term: operation
  chinese: 操作
  says: A single client request, lasting from its invocation to its response.
  lessons: [histories]
  everyday: true

- term: operation-based CRDT
  chinese: 基于操作的 CRDT
  aliases: [op-based CRDT, CmRDT]
  says: >-
    A CRDT whose replicas broadcast operations instead of states, and converge because concurrent operations
    commute.
  lessons: [base]

- term: optimistic locking
  chinese: 乐观锁
  aliases: [optimistic lock, optimistic concurrency control, OCC, 乐观并发控制]
  related: [version column]
  says: Working without a lock, and rejecting the write if the data has changed since it was read.
  lessons: [locks, concurrent-requests]

- term: OR-set
  chinese: 观察移除集合
  aliases: [observed-remove set, add-wins set]
  says: >-
    An observed-remove set, a CRDT in which a remove cancels only the adds it has seen, so a concurrent add
    wins.
  lessons: [base]

- term: oral message
  chinese: 口头消息
  aliases: [unauthenticated message, 口信消息]
  says: >-
    An unsigned message, whose receiver knows who sent it but cannot verify what that sender claims others
    said.
  lessons: [oral-messages]

- term: orchestration
  chinese: 编排式
  aliases: [orchestrator, 编排, 编排者]
  related: [saga coordinator]
  says: Running a saga from a central orchestrator, which invokes each step and records its progress.
  lessons: [saga]

- term: orphaned transaction
  chinese: 孤儿事务
  aliases: [orphan, dangling transaction]
  says: >-
    A prepared transaction that no transaction manager is going to resolve, so it holds its locks until
    someone intervenes.
  lessons: [xa]

- term: output
  chinese: 输出
  says: An externally visible event that a node emits, against which properties are checked.
  lessons: [first-faults]
  everyday: true

- term: PACELC
  chinese: PACELC 定理
  related: [latency versus consistency]
  says: >-
    The observation that a system trades availability against consistency during a partition, and otherwise
    latency against consistency.
  lessons: [cap]

- term: parallel append
  chinese: 并行追加
  aliases: [append log in parallel, 并行追加日志]
  says: A leader's writing of entries to its own disk while it is already sending them to the followers.
  lessons: [raft-at-scale]

- term: parallel commits
  chinese: 并行提交
  related: [CockroachDB, staging]
  says: >-
    CockroachDB's optimization that saves a round of consensus by treating a staged transaction as committed
    once all its writes succeed.
  lessons: [paxos-commit]

- term: partial failure
  chinese: 部分失效
  aliases: [partial failures, 部分故障]
  related: [fault model, failure model]
  says: A failure of some parts of a system while others keep running, often with no way to tell which.
  lessons: [first-faults]

- term: partial order
  chinese: 偏序
  aliases: [partial ordering]
  says: An ordering in which some pairs of elements may be incomparable.
  lessons: [order]

- term: partial synchrony
  chinese: 部分同步
  aliases: [partially synchronous]
  related: [GST]
  says: >-
    A timing model in which message delays have a bound that is unknown, or that holds only after some unknown
    point in time.
  lessons: [failure-detection, signed-messages, broadcast]

- term: participant
  chinese: 参与者
  aliases: [resource manager, RM, cohort]
  says: A node that performs part of a distributed transaction and votes on whether it can commit.
  lessons: [two-phase-commit]
  everyday: true

- term: partition tolerance
  chinese: 分区容错性
  aliases: [分区容忍性]
  related: [P in CAP]
  says: >-
    The ability of a system to keep its guarantees when the network loses arbitrarily many messages between
    nodes.
  lessons: [cap]

- term: Paxos
  chinese: Paxos 算法
  says: >-
    A family of consensus algorithms in which proposers use numbered ballots to get a value accepted by a
    quorum.
  lessons: [paxos]

- term: Paxos Commit
  chinese: Paxos 提交
  aliases: [consensus on transaction commit]
  says: >-
    An atomic commit protocol that decides each participant's vote by Paxos, so that no single coordinator
    failure blocks it.
  lessons: [paxos-commit]

- term: Paxos group
  chinese: Paxos 组
  says: The replicas of one Spanner shard, which agree on its log with Paxos.
  lessons: [spanner]

- term: PBFT
  chinese: 实用拜占庭容错
  aliases: [Practical Byzantine Fault Tolerance]
  related: [HotStuff, Tendermint, BFT]
  says: >-
    Practical Byzantine Fault Tolerance, a replication protocol that tolerates f Byzantine replicas out of 3f
    + 1.
  lessons: [pbft]

- term: Percolator
  chinese: Percolator 事务模型
  related: [TiDB, TiDB transaction, TiKV]
  says: >-
    Google's protocol for snapshot-isolated transactions, which runs a client-driven two-phase commit over a
    multi-version store.
  lessons: [percolator]

- term: perfect failure detector
  chinese: 完美故障检测器
  aliases: [failure detector P]
  says: >-
    A failure detector that eventually suspects every crashed node and never suspects a node before it
    crashes.
  lessons: [three-phase-commit]

- term: pessimistic locking
  chinese: 悲观锁
  aliases: [pessimistic lock]
  related: [SELECT FOR UPDATE, row lock]
  says: Locking data before using it, so that conflicting transactions wait.
  lessons: [locks, concurrent-requests]

- term: phantom read
  chinese: 幻读
  aliases: [phantom, phantoms]
  says: >-
    An anomaly in which another transaction's write changes the set of rows that match a query's condition.
  lessons: [histories, serializability]

- term: phi accrual failure detector
  chinese: φ 累积故障检测器
  aliases: [phi, φ 值]
  related: [phi_convict_threshold]
  says: >-
    A failure detector that outputs a suspicion level, phi, based on how unlikely the current silence is given
    past heartbeats.
  lessons: [failure-detection]

- term: pipelining
  chinese: 流水线
  aliases: [pipeline]
  related: [inflight]
  says: Sending further requests without waiting for earlier ones to be acknowledged.
  lessons: [raft-at-scale]

- term: pivot transaction
  chinese: 关键性事务
  aliases: [pivot, 枢轴事务]
  related: [point of no return]
  says: >-
    The step that decides a saga: steps before it can be compensated, and steps after it are retried until
    they succeed.
  lessons: [saga]

- term: PN-counter
  chinese: 增减计数器
  says: A CRDT counter made of two G-counters, one for increments and one for decrements.
  lessons: [base]

- term: poison message
  chinese: 毒消息
  aliases: [poison pill]
  says: A message that fails every time a consumer tries to process it.
  lessons: [outbox]

- term: pre-prepare
  chinese: 预准备
  aliases: [preprepare]
  related: [prepare, commit]
  says: >-
    The first phase of PBFT, in which the primary assigns a sequence number to a request and sends it to the
    backups.
  lessons: [pbft]

- term: pre-vote
  chinese: 预投票
  aliases: [PreVote]
  related: [disruptive server]
  says: A Raft extension in which a server checks that it could win an election before it increments its term.
  lessons: [raft-election]

- term: PreCommit
  chinese: 预提交
  aliases: [pre-committed, pre-commit, prepared to commit]
  says: >-
    The middle phase of three-phase commit, in which participants learn that everyone voted yes but do not yet
    commit.
  lessons: [three-phase-commit]
  everyday: true

- term: predicate lock
  chinese: 谓词锁
  aliases: [SIREAD lock]
  says: >-
    A lock on all rows that match a condition, even those that do not exist yet; PostgreSQL's SIREAD locks
    only record reads, and block nobody.
  lessons: [serializability]

- term: preference list
  chinese: 偏好列表
  related: [replica placement]
  says: >-
    The ordered list of distinct nodes responsible for a key, found by walking the hash ring from the key's
    position.
  lessons: [consistent-hashing]

- term: prepare and promise
  chinese: 准备与承诺
  aliases: [phase 1, promise]
  related: [phase 1a]
  says: >-
    Phase 1 of Paxos, in which acceptors promise to reject lower ballots and report the last value they
    accepted.
  lessons: [paxos]

- term: prepare phase
  chinese: 准备阶段
  aliases: [voting phase]
  related: [phase 1]
  says: >-
    The first phase of two-phase commit, in which each participant either durably promises that it can commit
    or votes no.
  lessons: [two-phase-commit]
  everyday: true

- term: prepare timestamp
  chinese: 准备时间戳
  says: >-
    The timestamp that a participant in Spanner assigns when it prepares, which is a lower bound on the
    transaction's commit timestamp.
  lessons: [spanner]

- term: prepared certificate
  chinese: 准备证书
  aliases: [certificate, 证书]
  related: [quorum certificate, QC]
  says: >-
    A pre-prepare and 2f matching prepares from different backups, which fix a request's sequence number
    within a PBFT view.
  lessons: [pbft]

- term: prepared transaction
  chinese: 已准备事务
  aliases: [prepared, 已准备]
  related: [XA PREPARE, PREPARE TRANSACTION]
  says: >-
    A transaction that a participant has made durable and promised to commit on request, and may no longer
    abort on its own.
  lessons: [exploring, two-phase-commit, xa]

- term: presumed abort
  chinese: 推定中止
  aliases: [PrA, 假定中止]
  says: >-
    The convention that a transaction the coordinator has no record of was aborted, which lets a protocol skip
    forcing and acknowledging aborts.
  lessons: [two-phase-commit, recovery]

- term: presumed commit
  chinese: 推定提交
  aliases: [PrC, 假定提交]
  says: >-
    The convention that a transaction the coordinator has no record of was committed, so it must force a list
    of the participants before the vote.
  lessons: [recovery]

- term: prewrite
  chinese: 预写
  aliases: [pre-write]
  says: >-
    Percolator's first phase, which checks each written row for conflicts, locks it and stores its new value.
  lessons: [percolator]

- term: primary
  chinese: 主节点
  aliases: [master, 主库]
  related: [leader]
  says: The replica that receives writes and determines their order.
  lessons: [histories, cap, pbft, failover]
  everyday: true

- term: primary lock
  chinese: 主锁
  related: [primary key, primary row]
  says: The one lock in a Percolator transaction whose fate determines whether the whole transaction commits.
  lessons: [percolator]

- term: primary order
  chinese: 主序
  related: [prefix order, FIFO order]
  says: >-
    Zab's guarantee that each primary's updates are delivered in order, without gaps, and after any delivered
    from earlier primaries.
  lessons: [zab]
  everyday: true

- term: primary-backup replication
  chinese: 主从复制
  aliases: [primary-backup, master-slave replication, leader-follower replication, 主备复制, 主从同步]
  says: Replication in which one server orders all writes and sends them to the others.
  lessons: [failover]

- term: probe
  chinese: 探测请求
  aliases: [trial call]
  says: >-
    A trial request that a half-open circuit breaker lets through to test whether the dependency has
    recovered.
  lessons: [staying-available]
  everyday: true

- term: process pause
  chinese: 进程暂停
  aliases: [GC pause, stop the world, STW, GC 停顿]
  says: >-
    An interval in which a process stops running without knowing it, for example during garbage collection.
  lessons: [locks]

- term: producer
  chinese: 生产者
  aliases: [publisher]
  says: A process that publishes messages to a broker.
  lessons: [outbox, kafka]
  everyday: true

- term: proof of work
  chinese: 工作量证明
  aliases: [PoW, proof-of-work]
  related: [mining, miner]
  says: Evidence of computing effort that is cheap to verify, such as a block whose hash is below a target.
  lessons: [pbft]

- term: property
  chinese: 性质
  says: A named requirement on a system's observable behavior, against which runs are checked.
  lessons: [first-faults, exploring]
  everyday: true

- term: proposal
  chinese: 提案
  related: [PROPOSE, ACK, COMMIT]
  says: >-
    In Zab, a transaction that the leader has assigned a zxid and broadcast, and commits once a quorum
    acknowledges it.
  lessons: [zab]
  everyday: true

- term: proposer
  chinese: Proposer
  aliases: [proposers, 提议者, 提案者, 提案节点]
  says: A Paxos node that starts ballots to get a value chosen.
  lessons: [paxos]

- term: protocol
  chinese: 协议
  says: The rules that determine how each node responds to messages and timers.
  lessons: [first-faults]
  everyday: true

- term: push-pull
  chinese: 推拉
  related: [push, pull]
  says: Gossip in which two nodes exchange updates in both directions in a single contact.
  lessons: [gossip]

- term: put-if-absent
  chinese: 不存在才写入
  related: [If-None-Match]
  says: A conditional write that creates an object only if no object has that name yet.
  lessons: [failover]

- term: quorum
  chinese: Quorum
  aliases: [majority quorum, 多数派, 仲裁, 法定多数, 法定人数]
  related: [majority, quorum read, quorum write, 2f+1, odd number of nodes]
  says: >-
    A set of nodes large enough to act for the system, typically a majority, sized so that conflicting
    operations share a node.
  lessons: [cap, paxos, raft-election, pbft, claims-court]

- term: quorum intersection
  chinese: Quorum 相交
  aliases: [overlapping majorities, 多数派相交]
  related: [majority]
  says: >-
    The property that any two quorums share a node, through which a later operation learns of an earlier one.
  lessons: [paxos]

- term: R + W > N
  chinese: NWR 规则
  aliases: [NWR, W+R>N]
  related: [quorum intersection]
  says: >-
    The condition under which every read quorum of R replicas overlaps every write quorum of W, out of N
    replicas.
  lessons: [cap]

- term: randomized timeout
  chinese: 随机超时
  aliases: [randomized election timeout]
  says: >-
    An election timeout drawn at random from a range, so that servers rarely become candidates at the same
    time.
  lessons: [raft-election]

- term: range lock
  chinese: 范围锁
  aliases: [index-range lock, key-range lock]
  says: A lock on an interval of keys, whether or not rows with those keys exist.
  lessons: [serializability]

- term: range sharding
  chinese: 范围分片
  aliases: [range partitioning, ranged sharding]
  says: Assigning each shard a contiguous range of values of the shard key.
  lessons: [sharding]

- term: rate limiting
  chinese: 限流
  aliases: [rate limiter, throttling]
  related: [leaky bucket, sliding window]
  says: Capping the number of requests accepted per unit of time.
  lessons: [staying-available]

- term: read committed
  chinese: 读已提交
  aliases: [RC, 提交读, 读提交]
  says: An isolation level in which a transaction reads and overwrites only committed data.
  lessons: [histories, serializability, concurrent-requests]

- term: read repair
  chinese: 读修复
  aliases: [read-repair]
  related: [write-back]
  says: Updating the stale replicas that a read discovers with the newest value it found.
  lessons: [cap, base]

- term: read set
  chinese: 读集
  aliases: [读集合]
  says: >-
    The data that a transaction has read, which optimistic concurrency control validates before it commits.
  lessons: [concurrent-requests]

- term: read view
  chinese: 读视图
  aliases: [ReadView, 一致性视图]
  says: InnoDB's record of which transactions had committed when a snapshot was taken.
  lessons: [serializability]

- term: read your writes
  chinese: 读己之写
  aliases: [read-your-writes, read-after-write, RYW, 写后读, read your own writes]
  says: The guarantee that a client's reads reflect all of its own earlier writes.
  lessons: [histories, failover]

- term: read-only optimization
  chinese: 只读优化
  related: [read-only vote, XA_RDONLY]
  says: Letting a participant that wrote nothing vote read-only and skip the second phase of two-phase commit.
  lessons: [recovery]

- term: read-only transaction
  chinese: 只读事务
  related: [lock-free read]
  says: >-
    A transaction that is declared to write nothing, so that it can read a snapshot at one timestamp without
    locks.
  lessons: [spanner]

- term: read-through
  chinese: Read-Through
  aliases: [read through cache, 读穿透]
  says: A caching policy in which the cache itself loads a missing value from the backing store.
  lessons: [caching]

- term: read-write conflict
  chinese: 读写冲突
  aliases: [antidependency, rw-conflict, 反依赖]
  says: >-
    A dependency that orders a transaction before another because it read data without seeing the other's
    write.
  lessons: [serializability]

- term: read/write splitting
  chinese: 读写分离
  aliases: [read-write splitting]
  related: [read replica]
  says: Sending writes to the primary and reads to its replicas.
  lessons: [failover]

- term: ReadIndex
  chinese: 读索引
  aliases: [read index]
  related: [ReadOnlySafe]
  says: >-
    A linearizable Raft read: a leader that has committed an entry in its term confirms its leadership with a
    majority after the read arrives, and applies up to its commit index.
  lessons: [raft-reads]

- term: rebalancing
  chinese: 再平衡
  aliases: [resharding, 重平衡, 数据再平衡]
  related: [rehashing, data migration]
  says: Moving data between nodes to even out the load, typically after nodes join or leave.
  lessons: [consistent-hashing, sharding]
  everyday: true

- term: recall
  chinese: 召回
  aliases: [lease revocation]
  says: A server's request that a cache give up its lease early so that a write can proceed.
  lessons: [leases]
  everyday: true

- term: reconciliation
  chinese: 对账
  says: Comparing your records with another service's, to settle unknown outcomes and find discrepancies.
  lessons: [external-calls]
  everyday: true

- term: record lock
  chinese: 记录锁
  aliases: [index-record lock]
  says: A lock on a single index entry.
  lessons: [serializability]

- term: recovery point objective
  chinese: 恢复点目标
  aliases: [RPO]
  says: The amount of recent data that a system may lose in a failure.
  lessons: [failover]

- term: recovery time objective
  chinese: 恢复时间目标
  aliases: [RTO]
  says: The time for which a system may be unavailable after a failure.
  lessons: [failover]

- term: recovery worker
  chinese: 恢复任务
  aliases: [补偿任务]
  says: A background job that finds unfinished operations in the database, and completes or undoes them.
  lessons: [external-calls]

- term: Redlock
  chinese: 红锁
  aliases: [red lock]
  says: >-
    A locking algorithm in which a client must acquire the same expiring key on a majority of independent
    Redis servers.
  lessons: [locks]

- term: reentrant lock
  chinese: 可重入锁
  related: [hold count]
  says: A lock that its holder can acquire again, and that is free only after as many releases.
  lessons: [locks]

- term: reference
  chinese: 参考实现
  aliases: [reference implementation]
  says: The kit's own implementation of a protocol, with none of its rules replaced.
  lessons: [first-faults]
  everyday: true

- term: register
  chinese: 寄存器
  says: An object that stores a single value and supports reads and writes.
  lessons: [histories, cap]
  everyday: true

- term: reliable broadcast
  chinese: 可靠广播
  related: [eager reliable broadcast, relay, relaying, agreement, integrity]
  says: >-
    Broadcast in which all correct nodes deliver the same messages, including every message from a correct
    sender.
  lessons: [broadcast]

- term: reliable link
  chinese: 可靠链路
  aliases: [perfect link]
  related: [quasi-reliable]
  says: >-
    A link that delivers every message between two correct nodes exactly once, though not necessarily in
    order.
  lessons: [broadcast]

- term: rendezvous hashing
  chinese: 最高随机权重哈希
  aliases: [HRW, highest random weight]
  says: Assigning each key to the node that scores highest when its name is hashed together with the key.
  lessons: [consistent-hashing]

- term: repeatable read
  chinese: 可重复读
  aliases: [RR]
  says: >-
    An isolation level in which rereading a row returns the same value; its other guarantees vary by database.
  lessons: [serializability]

- term: replay attack
  chinese: 重放攻击
  aliases: [replay]
  related: [nonce]
  says: Resending a valid recorded message in a context where it was not meant to apply.
  lessons: [signed-messages]

- term: replica
  chinese: 副本
  says: A node that stores a copy of the data.
  lessons: [histories, base]

- term: replicated log
  chinese: 复制日志
  related: [log, log replication]
  says: A sequence of commands that all replicas agree on, position by position.
  lessons: [cap, multi-and-fast-paxos]

- term: replication factor
  chinese: 副本数
  aliases: [RF, number of replicas, 复制因子]
  says: The number of nodes that store a copy of each item.
  lessons: [consistent-hashing]

- term: replication lag
  chinese: 主从延迟
  aliases: [replica lag, slave lag, 复制延迟]
  related: [read/write splitting]
  says: The delay between a write on the primary and its appearance on a replica.
  lessons: [histories, failover]

- term: RequestVote
  chinese: 请求投票
  aliases: [RequestVote RPC, vote request]
  says: >-
    The RPC with which a Raft candidate asks for a vote, giving its term and the index and term of its last
    log entry.
  lessons: [raft-election]

- term: residue
  chinese: 残留
  says: The fraction of nodes that have still not received a rumor when it stops spreading.
  lessons: [gossip]
  everyday: true

- term: resource manager
  chinese: 资源管理器
  aliases: [RM]
  says: >-
    In XA, a database or other system that executes a transaction branch and can prepare, commit or roll it
    back.
  lessons: [xa]

- term: resource reservation
  chinese: 资源预留
  related: [reserve, freeze, escrow]
  says: >-
    Setting a resource aside in TCC's Try phase, so that Confirm is sure to have it and Cancel can release it.
  lessons: [tcc]

- term: retry
  chinese: 重试
  aliases: [retries, retransmission, resend]
  says: Sending a request again after it failed or timed out.
  lessons: [first-faults]
  everyday: true

- term: retry budget
  chinese: 重试预算
  related: [retry limit]
  says: A cap on retries as a fraction of all requests, which limits the extra load they can cause.
  lessons: [staying-available]

- term: retry storm
  chinese: 重试风暴
  aliases: [retry amplification]
  related: [cascading failure, thundering herd, 服务雪崩, 级联故障]
  says: A surge of retries that multiplies the load on a service that is already struggling.
  lessons: [staying-available]

- term: roll forward
  chinese: 前滚
  related: [resolve lock, lock cleanup]
  says: >-
    To finish a committed transaction on behalf of its client by turning its leftover locks into commit
    records.
  lessons: [percolator]

- term: round
  chinese: 轮
  says: >-
    One cycle of a protocol that runs in steps, in which nodes send messages and process those they receive.
  lessons: [gossip, oral-messages, signed-messages]
  everyday: true

- term: round trip
  chinese: 往返
  aliases: [RTT, round-trip time]
  says: A request and its response, or the time that the two take together.
  lessons: [tcc]

- term: routing table
  chinese: 路由表
  aliases: [shard map]
  says: The mapping from each shard to the server that owns it.
  lessons: [sharding]

- term: row lock
  chinese: 行锁
  aliases: [row-level lock, 行级锁]
  says: >-
    A lock on one row, which a write or a locking read takes, and normally holds until its transaction ends.
  lessons: [concurrent-requests]

- term: rule
  chinese: 规则
  says: A named decision in a protocol that a scenario can replace, for example with rule.isNew=always.
  lessons: [first-faults]
  everyday: true

- term: rumor mongering
  chinese: 谣言传播
  aliases: [rumour mongering, rumor spreading]
  says: >-
    Gossip in which a node spreads a new update to random peers, and loses interest after meeting peers that
    already have it.
  lessons: [gossip]

- term: safe time
  chinese: 安全时间
  says: The highest timestamp at which a Spanner replica is up to date, and can serve a read without locks.
  lessons: [percolator, spanner]

- term: safety property
  chinese: 安全性
  aliases: [safety]
  related: [agreement, validity]
  says: A property stating that something bad never happens, so that any violation shows up in a finite trace.
  lessons: [exploring, paxos, claims-court]

- term: saga
  chinese: Saga 事务
  aliases: [saga pattern, Saga 模式]
  related: [distributed transaction, 分布式事务, 柔性事务]
  says: >-
    A sequence of local transactions that commit one by one, with compensating transactions to undo them if a
    later step fails.
  lessons: [saga]

- term: saga log
  chinese: Saga 日志
  aliases: [execution log]
  related: [saga state]
  says: The durable record of a saga's progress, from which the orchestrator resumes after a crash.
  lessons: [saga, external-calls]

- term: scatter-gather
  chinese: 分散聚合
  aliases: [cross-shard query, 跨分片查询]
  says: Sending a query to every shard and merging the results.
  lessons: [sharding]

- term: secondary lock
  chinese: 从锁
  aliases: [secondaries]
  says: >-
    Any lock of a Percolator transaction other than the primary, to which it points so that others can look up
    the outcome.
  lessons: [percolator]

- term: seed
  chinese: 随机种子
  aliases: [random seed]
  says: >-
    The number that determines every random choice in a simulation, so that the same seed reproduces the same
    run.
  lessons: [first-faults]
  everyday: true

- term: segment allocation
  chinese: 号段模式
  aliases: [号段]
  related: [auto-increment]
  says: Reserving a range of IDs from a database counter in one transaction, and issuing them from memory.
  lessons: [ids-and-clocks]

- term: semantic lock
  chinese: 语义锁
  related: [countermeasure, pending state]
  says: >-
    An application-level flag, such as a pending status, that marks data an unfinished saga may still change.
  lessons: [saga]

- term: semi-synchronous replication
  chinese: 半同步复制
  aliases: [semisynchronous replication, semi-sync]
  related: [AFTER_SYNC]
  says: >-
    Replication in which the primary waits for some replicas to receive a write, in MySQL only until a
    timeout.
  lessons: [failover]

- term: send buffer
  chinese: 发送缓冲区
  says: The memory in which a sent message waits until it has been transmitted, and which a crash erases.
  lessons: [broadcast]

- term: Sentinel
  chinese: 哨兵
  aliases: [Redis Sentinel, 哨兵模式]
  related: [min-replicas-to-write]
  says: A Redis process that monitors a primary and, together with other Sentinels, replaces it when it fails.
  lessons: [failover]

- term: sequence number
  chinese: 序号
  aliases: [seqno, 序列号]
  says: In PBFT, the position in the execution order that the primary assigns to a request.
  lessons: [pbft]
  everyday: true

- term: sequencer
  chinese: 定序器
  says: A node that puts messages into a total order by numbering them.
  lessons: [broadcast]
  everyday: true

- term: sequential consistency
  chinese: 顺序一致性
  aliases: [sequential, sequentially consistent]
  related: [ordered sequential consistency, FIFO client order]
  says: >-
    The guarantee that operations appear to run in one total order that respects each client's own order, but
    not necessarily real time.
  lessons: [histories, zookeeper]

- term: sequential node
  chinese: 顺序节点
  aliases: [sequential znode]
  related: [ephemeral sequential]
  says: A znode to whose name ZooKeeper appends an increasing counter maintained by its parent.
  lessons: [zookeeper]

- term: serial execution
  chinese: 串行执行
  related: [stored procedure, VoltDB]
  says: Providing serializability by running one transaction at a time on a single thread.
  lessons: [serializability]

- term: serializability
  chinese: 可串行化
  aliases: [serializable, 可序列化]
  related: [strict serializability]
  says: >-
    The guarantee that concurrent transactions have the same outcome as if they had run one at a time in some
    order.
  lessons: [histories, serializability]

- term: serializable snapshot isolation
  chinese: 可串行化快照隔离
  aliases: [SSI]
  says: Snapshot isolation that also tracks reads, and aborts transactions whose conflicts might form a cycle.
  lessons: [serializability]

- term: serialization failure
  chinese: 串行化失败
  aliases: [序列化失败]
  says: >-
    An error with which a database aborts a transaction to preserve its isolation level, and after which the
    whole transaction can be retried.
  lessons: [concurrent-requests]

- term: service discovery
  chinese: 服务发现
  aliases: [服务注册与发现]
  related: [service registry, Eureka, Nacos, Consul]
  says: >-
    Finding the current addresses of a service's instances, usually through a registry that tracks which are
    alive.
  lessons: [staying-available]

- term: session
  chinese: 会话
  says: The sequence of operations performed by one client.
  lessons: [histories]
  everyday: true

- term: session expiry
  chinese: 会话过期
  aliases: [session expired]
  related: [session timeout]
  says: >-
    The end of a ZooKeeper session whose client has been silent for its timeout, which deletes the client's
    ephemeral nodes.
  lessons: [zookeeper]

- term: session guarantees
  chinese: 会话保证
  aliases: [client-centric consistency]
  related: [session consistency]
  says: >-
    Four guarantees about one client's view: read your writes, monotonic reads, monotonic writes and writes
    follow reads.
  lessons: [histories]

- term: session token
  chinese: 会话令牌
  says: >-
    A record of the latest version a client has seen, sent with its requests so that a replica does not serve
    older data.
  lessons: [histories]

- term: shard handoff
  chinese: 分片交接
  aliases: [shard migration, chunk migration, 分片迁移]
  says: >-
    Transferring a shard to another server so that the old owner stops serving it before the new one starts.
  lessons: [sharding]

- term: shard key
  chinese: 分片键
  aliases: [sharding key, 分库分表键]
  says: The column or columns whose value determines the shard that stores a row.
  lessons: [sharding]

- term: sharding
  chinese: 分片
  aliases: [partitioning, data partitioning, 数据分区]
  related: [shard, range, region, Vitess, ShardingSphere]
  says: Splitting a data set into parts that are stored and served by different nodes or replica groups.
  lessons: [consistent-hashing, raft-at-scale, sharding]

- term: shared lock
  chinese: 共享锁
  aliases: [S lock, read lock, 读锁]
  says: A lock that several readers can hold at once, and that blocks writers.
  lessons: [serializability]

- term: siblings
  chinese: 并发版本
  says: Concurrent versions of a value, which a store keeps side by side until a client merges them.
  lessons: [base]

- term: signature chain
  chinese: 签名链
  aliases: [chain of signatures]
  says: >-
    The nested signatures of the nodes that have relayed a message, each covering the value and all earlier
    signatures.
  lessons: [signed-messages]

- term: single point of failure
  chinese: 单点故障
  aliases: [SPOF, 单点问题]
  related: [coordinator failure]
  says: A component whose failure alone stops the whole system.
  lessons: [two-phase-commit, paxos-commit]

- term: single-decree Paxos
  chinese: 基础 Paxos
  aliases: [basic Paxos, Synod, classic Paxos]
  says: The two-phase consensus algorithm by which a majority of acceptors chooses a single value.
  lessons: [paxos]

- term: single-server change
  chinese: 单节点变更
  aliases: [single-node change]
  related: [one at a time]
  says: >-
    A membership change that adds or removes one server, so that old and new majorities overlap; it is safe
    once the leader has committed the previous change and an entry of its own term.
  lessons: [raft-membership]

- term: SKIP LOCKED
  chinese: 跳过已锁定的行
  says: >-
    An option of a locking read that passes over rows that other transactions have locked, so that workers can
    share a queue.
  lessons: [external-calls]

- term: sloppy quorum
  chinese: 宽松 Quorum
  aliases: [宽松法定人数]
  says: A quorum in which other nodes substitute for unreachable replicas, so it may not overlap another quorum.
  lessons: [base]

- term: slot
  chinese: 槽位
  related: [instance, log index]
  says: A numbered position in a replicated log, whose command is decided by one instance of consensus.
  lessons: [multi-and-fast-paxos]
  everyday: true

- term: SM(m)
  chinese: 签名消息算法
  aliases: [signed messages algorithm]
  says: >-
    The signed-messages algorithm, which uses unforgeable signatures to tolerate m traitors among any number
    of generals in a synchronous system.
  lessons: [signed-messages]

- term: small scope hypothesis
  chinese: 小范围假设
  related: [bounded model checking]
  says: The observation that most bugs already show up in small configurations, with few nodes and few faults.
  lessons: [exploring]

- term: snapshot
  chinese: 快照
  aliases: [snapshotting]
  related: [checkpoint]
  says: A saved copy of a state machine as of some log index, which replaces the log up to that index.
  lessons: [raft-at-scale]
  everyday: true

- term: snapshot isolation
  chinese: 快照隔离
  aliases: [SI]
  says: >-
    An isolation level in which each transaction reads from one consistent snapshot, and concurrent writers of
    a row cannot both commit.
  lessons: [histories, percolator, serializability]

- term: snapshot read
  chinese: 快照读
  aliases: [consistent nonlocking read, 一致性非锁定读]
  says: A read that takes no locks and returns the row versions that are visible in a snapshot.
  lessons: [serializability]

- term: Snowflake
  chinese: 雪花算法
  aliases: [Snowflake ID, 雪花 ID, 雪花 ID 算法]
  says: A 64-bit ID scheme that combines a timestamp, a worker ID and a sequence number.
  lessons: [ids-and-clocks]

- term: soft state
  chinese: 软状态
  aliases: [soft-state]
  says: State that expires unless refreshed or can be rebuilt, and so does not have to be stored durably.
  lessons: [base]

- term: sometimes property
  chinese: 可达性性质
  aliases: [reachability property]
  says: >-
    A property that must hold in at least one reachable state, which catches checks that pass only because
    nothing happens.
  lessons: [exploring]

- term: specification
  chinese: 规约
  aliases: [spec, formal specification]
  says: A precise description of the behaviors a system may exhibit, independent of how it is implemented.
  lessons: [exploring]

- term: split brain
  chinese: 脑裂
  aliases: [split-brain, two leaders, dual primary, two primaries, two masters]
  related: [two coordinators]
  says: >-
    A situation in which two nodes both act as leader or coordinator, so that they can make conflicting
    decisions unless one is fenced.
  lessons: [paxos-commit, raft-election, claims-court, failover]

- term: split vote
  chinese: 选票瓜分
  aliases: [平票, 瓜分选票]
  related: [tie]
  says: An election in which the votes are divided among candidates so that none wins a majority.
  lessons: [raft-election]

- term: stable leader
  chinese: 稳定的 Leader
  aliases: [distinguished proposer, 稳定领导者]
  says: A proposer that stays in charge across many slots, so that each command needs only phase 2 of Paxos.
  lessons: [multi-and-fast-paxos]

- term: stable message
  chinese: 稳定消息
  aliases: [stable, stable post]
  says: In total order broadcast, a message that can be delivered because no earlier one can still arrive.
  lessons: [broadcast]
  everyday: true

- term: stale read
  chinese: 陈旧读
  aliases: [staleness, 过期读]
  related: [stale data, stale cache, stale leader, local read]
  says: >-
    A read that misses a write that had completed before the read began; the checker also uses the term for a
    read that returns an older value than an earlier read did.
  lessons: [histories, leases, raft-reads, zookeeper, caching, spanner]

- term: stale routing
  chinese: 路由过时
  aliases: [stale route, 路由过期]
  says: Sending a request to a former owner of a shard because of an outdated routing table.
  lessons: [sharding]

- term: stale set
  chinese: 旧值回填
  aliases: [stale fill]
  says: A race in which a slow reader caches an old value after the key has been invalidated.
  lessons: [caching, redis-and-sql]

- term: standby
  chinese: 备用节点
  says: A spare node that takes over when the active one appears to have failed.
  lessons: [paxos-commit]
  everyday: true

- term: start timestamp
  chinese: 开始时间戳
  aliases: [start_ts]
  says: The timestamp that a transaction obtains when it begins, which determines the snapshot it reads.
  lessons: [percolator]

- term: state
  chinese: 状态
  aliases: [local state]
  says: The data that a node holds in memory at a given moment.
  lessons: [first-faults]
  everyday: true

- term: state explosion
  chinese: 状态爆炸
  aliases: [state space explosion]
  says: The exponential growth of a state space with the number of nodes, messages and faults.
  lessons: [exploring]

- term: state machine
  chinese: 状态机
  aliases: [FSM]
  says: >-
    A deterministic program whose state and outputs depend only on the sequence of commands it has applied.
  lessons: [raft-reads]

- term: state machine replication
  chinese: 状态机复制
  aliases: [replicated state machine, SMR, RSM, 复制状态机]
  says: Keeping replicas identical by having each apply the same deterministic commands in the same order.
  lessons: [multi-and-fast-paxos, raft-log, pbft, broadcast]

- term: state space
  chinese: 状态空间
  aliases: [reachable states, state graph]
  says: The set of all global states that a system can reach from its initial state.
  lessons: [exploring]

- term: state transfer
  chinese: 状态传输
  related: [full resynchronization, PSYNC]
  says: Copying a server's state to a replica that is new or has fallen behind.
  lessons: [failover]

- term: step
  chinese: 步骤
  aliases: [transition]
  says: One atomic event in a run, such as a message delivery, a timer firing or a fault.
  lessons: [first-faults]
  everyday: true

- term: step down
  chinese: 退位
  aliases: [stepdown]
  says: To give up leadership or candidacy and become a follower, for example on seeing a higher term.
  lessons: [raft-election]
  everyday: true

- term: STONITH
  chinese: 节点隔离
  aliases: [shoot the other node in the head]
  related: [fencing]
  says: Fencing a server by cutting its power, so that it cannot act as the primary any longer.
  lessons: [failover]

- term: strict serializability
  chinese: 严格可串行化
  aliases: [strictly serializable]
  says: >-
    Serializability in an order that respects real time, so a transaction follows every one that finished
    before it began.
  lessons: [histories, spanner]

- term: strong eventual consistency
  chinese: 强最终一致性
  aliases: [strong convergence, SEC]
  says: >-
    Eventual consistency with the added guarantee that replicas that have received the same updates are in the
    same state.
  lessons: [base]

- term: suspension
  chinese: 悬挂
  aliases: [hanging try]
  related: [anti-suspension, dangling]
  says: >-
    The TCC anomaly in which a delayed Try arrives after its Cancel and reserves resources that nothing will
    release.
  lessons: [tcc]
  everyday: true

- term: suspicion
  chinese: 怀疑机制
  aliases: [suspect, 疑似故障节点]
  says: >-
    SWIM's intermediate state for an unresponsive member, which gives it time to refute the report before it
    is declared dead.
  lessons: [failure-detection]
  everyday: true

- term: SWIM
  chinese: SWIM 协议
  aliases: [SWIM 成员协议]
  related: [memberlist, Serf, Lifeguard]
  says: >-
    A membership protocol that detects failures with random direct and indirect probes, and spreads the
    results by gossip.
  lessons: [failure-detection]

- term: symmetry reduction
  chinese: 对称性约简
  says: Counting two states as one if they differ only by a renaming of interchangeable nodes.
  lessons: [exploring]

- term: sync
  chinese: 同步操作
  aliases: [sync(), 同步读]
  says: >-
    The ZooKeeper call that makes a client's server catch up with its leader; the next read can still be stale
    if that leader has been deposed.
  lessons: [zookeeper]
  everyday: true

- term: synchronization phase
  chinese: 同步阶段
  aliases: [sync]
  related: [NEWLEADER]
  says: >-
    The Zab phase in which a new leader brings a quorum's histories into line with its own before it proposes
    anything new.
  lessons: [zab]

- term: synchronous model
  chinese: 同步模型
  aliases: [synchronous, synchronous system, 同步]
  related: [bounded delay, synchronous rounds]
  says: A timing model with known upper bounds on message delay, processing time and clock error.
  lessons: [three-phase-commit, oral-messages, broadcast]

- term: synchronous replication
  chinese: 同步复制
  aliases: [sync replication]
  related: [synchronous_commit]
  says: Replication in which the primary acknowledges a write only after the required replicas have it.
  lessons: [failover]

- term: system model
  chinese: 系统模型
  says: The assumptions that an algorithm makes about timing, links and node failures.
  lessons: [broadcast]

- term: table format
  chinese: 表格式
  related: [Delta Lake, Iceberg]
  says: A way to store a table as immutable files, and to commit changes with one atomic metadata update.
  lessons: [failover]

- term: tail latency
  chinese: 尾延迟
  aliases: [p99, 长尾延迟]
  says: The response time of the slowest requests, usually given as a high percentile.
  lessons: [staying-available]

- term: TCC
  chinese: TCC（尝试、确认、取消）
  aliases: [Try-Confirm-Cancel, try confirm cancel]
  related: [distributed transaction, 分布式事务, 柔性事务]
  says: >-
    Try-Confirm-Cancel, an application-level two-phase commit in which services reserve resources and then
    confirm or release them.
  lessons: [tcc]

- term: term
  chinese: 任期
  related: [currentTerm, epoch]
  says: In Raft, a numbered period that begins with an election and has at most one leader.
  lessons: [raft-election]
  everyday: true

- term: termination protocol
  chinese: 终止协议
  related: [backup coordinator]
  says: >-
    The procedure by which the surviving participants try to decide a transaction after the coordinator fails.
  lessons: [three-phase-commit]

- term: three-phase commit
  chinese: 三阶段提交
  aliases: [3PC, three phase commit, 三段式提交, 3 phase commit, 三段提交]
  says: >-
    An atomic commit protocol that adds a pre-commit phase to avoid blocking on crashes; without quorums, it
    is unsafe under network partitions.
  lessons: [three-phase-commit]

- term: throughput
  chinese: 吞吐量
  aliases: [TPS, QPS]
  related: [performance]
  says: The number of requests that a system completes per unit of time.
  lessons: [cap, raft-at-scale]

- term: timeline
  chinese: 时序图
  aliases: [space-time diagram, sequence diagram]
  says: A diagram of a run, with one column per node and time running down the page.
  lessons: [first-faults]
  everyday: true

- term: timeout
  chinese: 超时
  aliases: [time out, timed out]
  says: >-
    A limit on how long to wait for a response, whose expiry does not reveal whether the request took effect.
  lessons: [first-faults]

- term: timer
  chinese: 定时器
  says: An event that a node schedules for itself after a delay measured on its own clock.
  lessons: [first-faults]
  everyday: true

- term: timestamp
  chinese: 时间戳
  aliases: [stamp]
  says: The value of a logical or physical clock attached to an event, message or write.
  lessons: [order]
  everyday: true

- term: timestamp oracle
  chinese: 授时服务
  aliases: [TSO, 时间戳服务]
  related: [PD]
  says: A service that hands out strictly increasing timestamps.
  lessons: [percolator, ids-and-clocks]

- term: TLA+
  chinese: TLA+ 规约语言
  aliases: [TLA]
  related: [TLC, PlusCal]
  says: >-
    Lamport's language for specifying concurrent and distributed systems, whose specifications the TLC model
    checker can explore.
  lessons: [exploring]

- term: token
  chinese: 回放令牌
  aliases: [replay token]
  says: A compact string that encodes a whole run, which splitbrain replay reproduces step by step.
  lessons: [first-faults]
  everyday: true

- term: token bucket
  chinese: 令牌桶
  aliases: [令牌桶算法]
  related: [burst]
  says: >-
    A rate limiter that refills tokens at a fixed rate and spends one per request, allowing bursts up to the
    bucket's size.
  lessons: [staying-available]

- term: tombstone
  chinese: 墓碑
  aliases: [death certificate, delete marker, 删除标记, 死亡证明]
  related: [gc_grace_seconds, zombie]
  says: A marker that records a deletion, so that a stale replica or a late write cannot bring the data back.
  lessons: [base, gossip, redis-and-sql]

- term: topic
  chinese: 主题
  related: [Kafka]
  says: A named stream of records that producers write to and consumers read from.
  lessons: [kafka]
  everyday: true

- term: topic partition
  chinese: 主题分区
  aliases: [Kafka partition]
  related: [partition key]
  says: One of the ordered, replicated logs that make up a Kafka topic.
  lessons: [kafka]

- term: total order
  chinese: 全序
  aliases: [total ordering]
  says: An ordering in which every two elements are comparable.
  lessons: [order, broadcast]

- term: trace
  chinese: 执行轨迹
  aliases: [story, execution trace, 轨迹]
  says: The sequence of steps in a run, which reproduces the same states when replayed.
  lessons: [first-faults]
  everyday: true

- term: traitor
  chinese: 叛徒
  aliases: [Byzantine node]
  says: In the Byzantine generals problem, a general who may behave arbitrarily.
  lessons: [oral-messages, signed-messages]
  everyday: true

- term: transaction
  chinese: 事务
  aliases: [txn]
  says: A group of reads and writes that commits or aborts as a unit.
  lessons: [histories, exploring]
  everyday: true

- term: transaction branch
  chinese: 事务分支
  aliases: [branch transaction, branch, 分支事务]
  related: [global transaction, XID]
  says: The part of a global transaction that runs at one resource manager or service.
  lessons: [xa, tcc]

- term: transaction manager
  chinese: 事务管理器
  aliases: [TM]
  says: >-
    In XA, the coordinator, which assigns XIDs, logs commit decisions and drives two-phase commit and
    recovery.
  lessons: [xa]

- term: transactional message
  chinese: 事务消息
  related: [half message, RocketMQ, check-back]
  says: A message that the broker delivers only if the producer's local transaction commits.
  lessons: [outbox]

- term: transactional outbox
  chinese: 本地消息表
  aliases: [outbox, outbox pattern, local message table, 事务性发件箱, 可靠事件队列, 发件箱模式]
  related: [distributed transaction, 分布式事务, 柔性事务]
  says: >-
    A pattern that stores outgoing messages in a table, in the same transaction as the data change, for a
    relay to publish later.
  lessons: [outbox, caching, external-calls]

- term: TrueTime
  chinese: TrueTime 时间接口
  related: [Spanner]
  says: Spanner's clock API, which returns an interval that is guaranteed to contain the true time.
  lessons: [leases, ids-and-clocks, spanner]

- term: TTL
  chinese: 过期时间
  aliases: [time to live, 生存时间]
  related: [expiry, expiration, lock timeout]
  says: Time to live, the period after which a key, lock or cache entry expires automatically.
  lessons: [locks, caching]

- term: tunable consistency
  chinese: 可调一致性
  related: [consistency level, QUORUM, ONE]
  says: >-
    Letting each request choose how many replicas must respond, trading consistency against latency and
    availability.
  lessons: [cap]

- term: two generals problem
  chinese: 两军问题
  aliases: [two generals, coordinated attack, 两将军问题]
  says: >-
    The result that two parties cannot guarantee coordinated action if any message between them may be lost.
  lessons: [first-faults]

- term: two-phase commit
  chinese: 两阶段提交
  aliases: [2PC, two phase commit, 二阶段提交, 两段式提交, 2 phase commit, 两段提交]
  related: [distributed transaction, 分布式事务, 刚性事务]
  says: >-
    An atomic commit protocol in which a coordinator collects votes, and commits only if every participant has
    voted yes.
  lessons: [exploring, two-phase-commit]

- term: two-phase locking
  chinese: 两阶段锁
  aliases: [2PL, strict two-phase locking, 两段锁协议, 2 phase locking, 两阶段加锁]
  says: >-
    A way to serialize transactions in which each acquires all its locks before it releases any; the strict
    form holds them until it ends.
  lessons: [serializability]

- term: uncertainty restart
  chinese: 不确定性重启
  related: [maximum clock offset]
  says: >-
    CockroachDB's retry of a read at a higher timestamp, after it finds a version just above its timestamp,
    which may nevertheless have been written before the read began.
  lessons: [spanner]

- term: unclean leader election
  chinese: 非同步副本选举
  aliases: [unclean election, 脏选举]
  says: >-
    Electing a Kafka replica that is not in sync, which restores availability but can lose committed records.
  lessons: [kafka]

- term: undo log
  chinese: 回滚日志
  aliases: [undo logs, 撤销日志]
  says: A record of the previous contents of changed rows, used to roll back and to rebuild older versions.
  lessons: [serializability]

- term: uniform reliable broadcast
  chinese: 统一可靠广播
  aliases: [uniform agreement, uniform broadcast, URB]
  says: >-
    Reliable broadcast in which all correct nodes also deliver every message that a faulty node has delivered.
  lessons: [broadcast]

- term: unique constraint
  chinese: 唯一约束
  aliases: [unique index, 唯一索引]
  says: A rule, enforced by the database even against concurrent writes, that no two rows have the same key.
  lessons: [concurrent-requests]

- term: unknown outcome
  chinese: 结果未知
  aliases: [indeterminate result]
  says: >-
    The result of an operation that got no response or an inconclusive error, and that may have taken effect,
    may do so later, or may never.
  lessons: [histories, external-calls]

- term: up to date
  chinese: 日志较新
  aliases: [up-to-date log]
  says: >-
    In Raft, a log is at least as up to date as another if its last term is higher, or the last terms are
    equal and it is at least as long.
  lessons: [raft-election]
  everyday: true

- term: upsert
  chinese: 插入或更新
  aliases: [ON CONFLICT, ON DUPLICATE KEY UPDATE]
  says: An INSERT that updates the existing row, or leaves it alone, if its key is already taken.
  lessons: [concurrent-requests]

- term: UUID
  chinese: 通用唯一标识符
  aliases: [GUID]
  related: [UUIDv4]
  says: A 128-bit identifier that can be generated without coordination, usually from random bits.
  lessons: [ids-and-clocks]

- term: UUIDv7
  chinese: UUID 第 7 版
  aliases: [UUID v7]
  related: [time-ordered UUID, ULID]
  says: A UUID that starts with a millisecond timestamp, so that it sorts roughly by creation time.
  lessons: [ids-and-clocks]

- term: vacuous truth
  chinese: 空真
  aliases: [vacuous, vacuity, vacuously true]
  says: A property holding only because the situation it constrains never arises.
  lessons: [exploring, claims-court]

- term: validity
  chinese: 有效性
  says: >-
    In broadcast, the liveness property that every correct node eventually delivers a correct sender's message;
    in consensus, the safety property that the decided value was proposed.
  lessons: [broadcast]
  everyday: true

- term: vector clock
  chinese: 向量时钟
  aliases: [vector timestamp, 矢量时钟]
  says: >-
    A logical clock with one counter per node, which reveals whether two events are causally ordered or
    concurrent.
  lessons: [order]

- term: version column
  chinese: 版本列
  aliases: [版本号字段]
  says: A counter in a row that every write increments, so that a writer can detect a change since its read.
  lessons: [concurrent-requests]

- term: version vector
  chinese: 版本向量
  says: A counter per replica, stored with a value, that shows whether two versions are ordered or concurrent.
  lessons: [base]

- term: view
  chinese: 视图
  says: A numbered period during which one particular replica is the primary.
  lessons: [pbft, failover]
  everyday: true

- term: view change
  chinese: 视图切换
  aliases: [VIEW-CHANGE, 视图变更]
  related: [NEW-VIEW]
  says: >-
    The procedure, as in PBFT, that replaces a suspected primary while preserving every request that may have
    committed.
  lessons: [pbft]

- term: view service
  chinese: 视图服务
  aliases: [view server]
  related: [configuration service]
  says: The authority that decides which servers are the primary and the backup in each numbered view.
  lessons: [failover]

- term: virtual node
  chinese: 虚拟节点
  aliases: [vnode, vnodes]
  says: >-
    One of several positions that a physical node occupies on a hash ring, which together even out its share
    of the keys.
  lessons: [consistent-hashing]

- term: vote
  chinese: 投票
  says: A node's response to a request for its agreement to a commit, a proposed value or a candidate.
  lessons: [exploring, two-phase-commit, paxos, paxos-commit, raft-election]
  everyday: true

- term: votedFor
  chinese: 已投票对象
  related: [persistent state, hard state]
  says: >-
    The candidate that a Raft server voted for in its current term, stored durably so that it cannot vote
    twice after a restart.
  lessons: [raft-election]

- term: wait-for graph
  chinese: 等待图
  aliases: [waits-for graph, deadlock detection, 死锁检测]
  says: A graph from each waiting transaction to those that block it, in which a cycle is a deadlock.
  lessons: [serializability]

- term: wall clock
  chinese: 墙上时钟
  aliases: [time-of-day clock, CLOCK_REALTIME, 挂钟时间, 墙钟]
  says: A clock that reports the date and time, and that can be stepped forward or backward.
  lessons: [ids-and-clocks]

- term: watch
  chinese: 监听器
  aliases: [one-time watch, watcher, 监听]
  related: [notification]
  says: >-
    A one-time request that ZooKeeper notify a client when a znode changes, which must be set again after it
    fires.
  lessons: [zookeeper]
  everyday: true

- term: worker ID
  chinese: 机器 ID
  aliases: [machine ID, workerId, workId, 机器号, 机器码]
  says: The field of a Snowflake ID that identifies its generator, and that no two generators may use at once.
  lessons: [ids-and-clocks]

- term: write skew
  chinese: 写偏斜
  aliases: [写偏差, 写倾斜]
  related: [G2-item, doctors on call, SELECT FOR UPDATE]
  says: >-
    An anomaly in which concurrent transactions read overlapping data and write different rows, together
    violating a constraint.
  lessons: [histories, locks, percolator, serializability]

- term: write-ahead log
  chinese: 预写日志
  aliases: [WAL, 预写式日志]
  related: [transaction log, redo log, commit record]
  says: >-
    An append-only file in which changes and decisions are made durable before they take effect, for use in
    crash recovery.
  lessons: [two-phase-commit, recovery]

- term: write-back
  chinese: 写回
  says: >-
    The second phase of an ABD read, which stores the value on a majority so that no later read can return an
    older one.
  lessons: [cap]
  everyday: true

- term: write-behind
  chinese: 异步写回
  aliases: [write behind cache, write-back cache, 异步缓存写入]
  says: A caching policy in which a write is acknowledged at once and flushed to the backing store later.
  lessons: [caching]

- term: write-through
  chinese: 直写
  aliases: [write through cache, 直写（写穿透）, 写穿]
  related: [write-back]
  says: A caching policy in which a write is applied to the backing store before it is acknowledged.
  lessons: [leases, caching]

- term: write-write conflict
  chinese: 写写冲突
  related: [write conflict, first committer wins]
  says: Two concurrent transactions writing the same row, of which snapshot isolation lets at most one commit.
  lessons: [percolator]

- term: writes follow reads
  chinese: 读后写
  says: >-
    The guarantee that a client's write is ordered everywhere after the writes that the client had already
    read.
  lessons: [histories]

- term: XA
  chinese: XA 规范
  aliases: [X/Open XA]
  related: [DTP, JTA, Atomikos, Narayana]
  says: >-
    The X/Open standard interface through which a transaction manager runs two-phase commit across resource
    managers.
  lessons: [two-phase-commit, xa]

- term: XA RECOVER
  chinese: XA 恢复
  aliases: [xa_recover]
  related: [recovery scan]
  says: >-
    The command that lists a resource manager's prepared and heuristically completed branches, so that they
    can be resolved after a failure.
  lessons: [xa]

- term: XAER_NOTA
  chinese: 未知事务标识错误
  aliases: [unknown XID]
  says: >-
    The XA error for an unknown XID; the branch may have finished, but in MariaDB it may also still be
    prepared on another connection.
  lessons: [xa]

- term: XID
  chinese: 全局事务标识
  related: [gtrid, bqual, transaction id]
  says: >-
    The identifier of an XA transaction branch, made up of a format id, a global transaction id and a branch
    qualifier.
  lessons: [xa]

- term: yield
  chinese: 请求完成率
  says: The fraction of requests that receive a response.
  lessons: [base, staying-available]
  everyday: true

- term: Zab
  chinese: Zab 协议
  aliases: [ZooKeeper Atomic Broadcast]
  says: >-
    ZooKeeper's atomic broadcast protocol, which delivers a leader's updates to all replicas in primary order.
  lessons: [zab]

- term: znode
  chinese: 数据节点
  aliases: [data node]
  related: [data tree]
  says: A node in ZooKeeper's hierarchical namespace, which holds a small amount of data and a version number.
  lessons: [zookeeper]

- term: zxid
  chinese: 事务编号
  aliases: [事务 ID]
  related: [transaction id]
  says: >-
    A ZooKeeper transaction id, made up of the leader's epoch and a counter, which totally orders all writes.
  lessons: [zab]
