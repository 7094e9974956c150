// A replicated key-value store on Raft. Section numbers refer to Ongaro and Ousterhout, "In Search of an
// Understandable Consensus Algorithm (Extended Version)", 2014.
//
// Read the files in this order: messages, storage, election, leader, follower and machine.

package main

type Server struct {
	ctx *Context
	*Storage
	// A restarted server begins at its snapshot, and learns the rest from the leader.
	machine      Machine
	commitIndex  int
	appliedBytes int // the size of the commands that have been applied since the snapshot
	knownLeader  *string
	votes        map[string]bool // not nil while this server is a candidate
	leader       *Leader         // not nil while it leads
}

func main() { Run(start) }

func start(ctx *Context) *Server {
	s := &Server{ctx: ctx, Storage: recoverStorage(ctx.Disk)}
	s.restore(s.readSnapshot())
	s.resetElectionTimer()
	return s
}

func (s *Server) OnMessage(message Message) {
	switch message.Type {
	case "get", "set", "del", "incr", "cas":
		s.onRequest(message.Caller, Body[Request](message))
	case "RequestVote":
		s.onRequestVote(message.From, Body[RequestVote](message))
	case "Vote":
		s.onVote(message.From, Body[Vote](message))
	case "AppendEntries":
		s.onAppendEntries(message.From, Body[AppendEntries](message))
	case "InstallSnapshot":
		s.onInstallSnapshot(message.From, Body[InstallSnapshot](message))
	case "AppendResult":
		s.onAppendResult(message.From, Body[AppendResult](message))
	}
}

func (s *Server) OnTimer(timer, _ string) {
	if timer == "election" {
		s.onElectionTimeout()
	} else if s.leader != nil {
		s.broadcast()
	}
}

func (s *Server) Report() any {
	role := "follower"
	if s.leader != nil {
		role = "leader"
	} else if s.votes != nil {
		role = "candidate"
	}
	return map[string]any{
		"role": role, "term": s.term, "votedFor": s.votedFor,
		"lastIndex": s.last().Index, "commitIndex": s.commitIndex, "data": s.machine.Data,
	}
}

func (s *Server) Inspect() *Description {
	var log []DescribedEntry
	for _, entry := range s.log {
		log = append(log, DescribedEntry{Index: entry.Index, Ballot: entry.Term, Value: entry.Command})
	}
	matched := map[string]int{}
	if s.leader != nil {
		for name, server := range s.leader.progress {
			matched[name] = server.matchIndex
		}
	}
	return &Description{
		Protocol:  "raft",
		Reads:     "quorum",
		Ballot:    s.term,
		Vote:      &s.votedFor,
		Leads:     s.leader != nil,
		Matched:   matched,
		Snapshot:  DescribedEntry{Index: s.base.Index, Ballot: s.base.Term},
		Log:       log,
		Committed: s.commitIndex,
		Machine:   s.machine,
	}
}
