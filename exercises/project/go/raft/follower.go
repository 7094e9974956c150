// The follower's side of log replication (§5.3) and snapshots (§7).

package main

func (s *Server) onAppendEntries(from string, request AppendEntries) {
	prev := request.Prev
	switch {
	case !s.acceptLeader(from, request.Term):
		s.respond(from, request.Stamp, false, 0)
	case prev.Index < s.base.Index:
		// Compacted entries are committed, so they match the leader's.
		s.respond(from, request.Stamp, true, s.base.Index)
	case prev.Index > s.last().Index:
		s.respond(from, request.Stamp, false, s.last().Index)
	case s.termAt(prev.Index) != prev.Term:
		s.respond(from, request.Stamp, false, s.commitIndex)
	default:
		s.merge(request.Entries)
		matchIndex := prev.Index + len(request.Entries)
		s.respond(from, request.Stamp, true, matchIndex)
		s.commit(min(request.LeaderCommit, matchIndex))
	}
}

func (s *Server) onInstallSnapshot(from string, request InstallSnapshot) {
	if !s.acceptLeader(from, request.Term) {
		s.respond(from, request.Stamp, false, 0)
		return
	}
	if request.Snapshot.Index > s.commitIndex {
		s.saveSnapshot(request.Snapshot)
		s.restore(request.Snapshot)
	}
	s.respond(from, request.Stamp, true, request.Snapshot.Index)
}

// acceptLeader follows the sender of a leader's message. It returns false if that leader's term is over.
func (s *Server) acceptLeader(leader string, term int) bool {
	s.observeTerm(term)
	if term < s.term {
		return false
	}
	s.becomeFollower(&leader)
	s.resetElectionTimer()
	return true
}

func (s *Server) respond(leader string, stamp Stamp, success bool, index int) {
	// Rounds restart in every term, so one from an earlier term must not be echoed in this one.
	if stamp.Term != s.term {
		stamp = Stamp{Term: s.term}
	}
	s.ctx.Send(leader, "AppendResult", AppendResult{stamp, success, index})
}
