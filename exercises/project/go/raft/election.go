// Terms (§5.1) and elections (§5.2), restricted to candidates whose logs hold every committed entry (§5.4.1).

package main

// Random timeouts make it unlikely that two servers campaign at once and split the vote.
func (s *Server) resetElectionTimer() {
	s.ctx.Arm("election", "", s.ctx.Config.ElectionMs, 2*s.ctx.Config.ElectionMs)
}

func (s *Server) observeTerm(term int) {
	if term > s.term {
		s.saveVote(term, "")
		s.becomeFollower(nil)
	}
}

func (s *Server) becomeFollower(knownLeader *string) {
	if s.leader != nil {
		s.resign(knownLeader)
	}
	s.leader, s.votes, s.knownLeader = nil, nil, knownLeader
}

func (s *Server) onElectionTimeout() {
	s.resetElectionTimer()
	if s.leader == nil {
		s.campaign()
	} else if !s.leader.checkQuorum() {
		// Stepping down makes the clients look for a leader that can reach a majority.
		s.becomeFollower(nil)
	}
}

func (s *Server) campaign() {
	s.saveVote(s.term+1, s.ctx.Self)
	s.votes, s.knownLeader = map[string]bool{}, nil
	s.ctx.Broadcast("RequestVote", RequestVote{s.term, s.last()})
	s.countVote(s.ctx.Self)
}

func (s *Server) onRequestVote(from string, request RequestVote) {
	s.observeTerm(request.Term)
	theirs, own := request.Last, s.last()
	isUpToDate := theirs.Term > own.Term || theirs.Term == own.Term && theirs.Index >= own.Index
	isFree := s.votedFor == "" || s.votedFor == from
	granted := request.Term == s.term && isFree && isUpToDate
	if granted {
		s.saveVote(s.term, from)
		s.resetElectionTimer()
	}
	s.ctx.Send(from, "Vote", Vote{s.term, granted})
}

func (s *Server) onVote(from string, vote Vote) {
	s.observeTerm(vote.Term)
	if s.votes != nil && vote.Granted && vote.Term == s.term {
		s.countVote(from)
	}
}

func (s *Server) countVote(voter string) {
	s.votes[voter] = true
	if 2*len(s.votes) > len(s.ctx.Peers)+1 {
		s.becomeLeader()
	}
}
