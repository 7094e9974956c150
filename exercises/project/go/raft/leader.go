// What a server does while it leads: log replication (§5.3), the commit rule (§5.4.2) and client requests (§8).

package main

import "slices"

type Leader struct {
	progress       map[string]*Progress // of every server, including the leader itself
	round          int
	checkedRound   int // the round at the last election timeout
	isBroadcastDue bool
	writes         map[int]Caller // the clients that wait for an entry to be applied, by its index
	reads          []pendingRead  // in the order of their rounds
}

type Progress struct {
	nextIndex, matchIndex, ackedRound int
	// The round in which nextIndex last moved back. Rejections from earlier rounds are out of date.
	rewoundIn int
}

type pendingRead struct {
	caller  Caller
	request Request
	round   int
}

func (s *Server) becomeLeader() {
	s.votes, s.leader = nil, &Leader{progress: map[string]*Progress{}, writes: map[int]Caller{}}
	for _, name := range append([]string{s.ctx.Self}, s.ctx.Peers...) {
		s.leader.progress[name] = &Progress{nextIndex: s.last().Index + 1}
	}
	s.resetElectionTimer()
	// The entries of earlier terms commit only behind one of this term, so append a no-op at once.
	s.appendCommand(nil)
	s.broadcast()
}

// A deposed leader can't know whether its open writes will commit, so their clients must retry.
func (s *Server) resign(successor *string) {
	for _, index := range SortedKeys(s.leader.writes) {
		s.ctx.Reply(s.leader.writes[index], "retry", Retry{successor})
	}
	for _, read := range s.leader.reads {
		s.ctx.Reply(read.caller, "retry", Retry{successor})
	}
}

// Writes go through the log, and reads only confirm that this server still leads.
func (s *Server) onRequest(caller Caller, request Request) {
	leader := s.leader
	if leader == nil {
		s.ctx.Reply(caller, "retry", Retry{s.knownLeader})
		return
	}
	if request.Type == "get" {
		leader.reads = append(leader.reads, pendingRead{caller, request, leader.round + 1})
	} else {
		s.appendCommand(&request)
		leader.writes[s.last().Index] = caller
	}
	// A timer of 0 ms fires after the requests that have already arrived, so they share a sync and a round.
	if !leader.isBroadcastDue {
		s.ctx.Arm("broadcast", "", 0, 0)
	}
	leader.isBroadcastDue = true
}

// broadcast starts a round, which carries the new entries if there are any, and is otherwise a heartbeat.
func (s *Server) broadcast() {
	leader := s.leader
	leader.isBroadcastDue = false
	leader.round++
	s.ctx.Arm("broadcast", "", s.ctx.Config.HeartbeatMs, s.ctx.Config.HeartbeatMs)
	// The leader counts toward a majority like any other server: only for what is on its disk.
	s.ctx.Disk.Sync()
	own := leader.progress[s.ctx.Self]
	own.matchIndex, own.ackedRound = s.last().Index, leader.round
	for _, peer := range s.ctx.Peers {
		s.replicate(peer)
	}
	s.advance()
}

// replicate sends a follower what it lacks, and assumes that it will arrive. A rejection corrects the guess.
func (s *Server) replicate(peer string) {
	follower, stamp := s.leader.progress[peer], Stamp{s.term, s.leader.round}
	if follower.nextIndex <= s.base.Index {
		s.ctx.Send(peer, "InstallSnapshot", InstallSnapshot{stamp, s.readSnapshot()})
		follower.nextIndex = s.base.Index + 1
		return
	}
	prev := Position{follower.nextIndex - 1, s.termAt(follower.nextIndex - 1)}
	entries := s.entriesAfter(prev.Index, s.ctx.Config.Batch)
	s.ctx.Send(peer, "AppendEntries", AppendEntries{stamp, prev, entries, s.commitIndex})
	follower.nextIndex += len(entries)
}

func (s *Server) onAppendResult(from string, result AppendResult) {
	s.observeTerm(result.Term)
	leader := s.leader
	if leader == nil || result.Term != s.term {
		return
	}
	// Replies may be late, duplicated or reordered, so what they prove only ever grows.
	follower := leader.progress[from]
	follower.ackedRound = max(follower.ackedRound, result.Round)
	if result.Success {
		follower.matchIndex = max(follower.matchIndex, result.Index)
	} else if result.Round >= follower.rewoundIn {
		follower.nextIndex = min(follower.nextIndex, result.Index+1)
		leader.round++
		follower.rewoundIn = leader.round
	}
	follower.nextIndex = max(follower.nextIndex, follower.matchIndex+1)
	if follower.nextIndex <= s.last().Index && !leader.isBroadcastDue {
		s.replicate(from)
	}
	s.advance()
}

func (s *Server) advance() {
	index := s.leader.majority(func(p *Progress) int { return p.matchIndex })
	// An entry of an earlier term can be overwritten even though a majority has it (Figure 8).
	if s.termAt(index) == s.term {
		s.commit(index)
	}
	// Until its no-op commits, a new leader doesn't know how much of its log is committed.
	if s.termAt(s.commitIndex) == s.term {
		s.serveReads()
	}
}

// serveReads serves the reads for which a majority has acknowledged a round that began after the read arrived.
func (s *Server) serveReads() {
	leader, confirmed := s.leader, s.leader.confirmedRound()
	for len(leader.reads) > 0 && leader.reads[0].round <= confirmed {
		read := leader.reads[0]
		leader.reads = leader.reads[1:]
		_, result := Execute(s.machine.Data[read.request.Key], read.request)
		s.ctx.Reply(read.caller, "ok", Ok{result})
	}
}

// checkQuorum returns whether a majority has replied since the last check.
func (l *Leader) checkQuorum() bool {
	hasQuorum := l.confirmedRound() > l.checkedRound
	l.checkedRound = l.round
	return hasQuorum
}

func (l *Leader) confirmedRound() int {
	return l.majority(func(p *Progress) int { return p.ackedRound })
}

// majority returns the highest value of a field that a majority of the servers has reached.
func (l *Leader) majority(field func(*Progress) int) int {
	var values []int
	for _, progress := range l.progress {
		values = append(values, field(progress))
	}
	slices.Sort(values)
	return values[(len(values)-1)/2]
}
