// The replicated state machine: the data, and a session for each client that makes its retries harmless.

package main

import "fmt"

// A snapshot holds the whole Machine. Without the sessions, a retry would run again after a restore.
type Machine struct {
	Data     map[string]*string `json:"data"`
	Sessions map[string]Session `json:"sessions"`
}

// A Session has a client's latest write.
type Session struct {
	Seq    int64 `json:"seq"`
	Result any   `json:"result"`
}

func newMachine() Machine { return Machine{map[string]*string{}, map[string]Session{}} }

// applyOnce executes a write unless it has run before, because a retried write can be in the log twice.
// isAwaited is false if the client has moved on and no longer needs a reply.
func (m Machine) applyOnce(write Request) (result any, isAwaited bool) {
	if session, exists := m.Sessions[write.Client]; exists && write.Seq <= session.Seq {
		return session.Result, write.Seq == session.Seq
	}
	value, result := Execute(m.Data[write.Key], write)
	if value == nil {
		delete(m.Data, write.Key)
	} else {
		m.Data[write.Key] = value
	}
	m.Sessions[write.Client] = Session{write.Seq, result}
	return result, true
}

// commit applies the entries up to index, and takes a snapshot when one is due.
func (s *Server) commit(index int) {
	for s.commitIndex < index {
		s.commitIndex++
		s.apply(s.entryAt(s.commitIndex))
	}
	if s.commitIndex-s.base.Index >= s.ctx.Config.SnapshotEvery {
		s.saveSnapshot(Snapshot{Position{s.commitIndex, s.termAt(s.commitIndex)}, s.machine})
	}
}

func (s *Server) apply(entry Entry) {
	if entry.Command == nil {
		s.ctx.Output("apply", map[string]any{"index": entry.Index, "id": nil})
		return
	}
	id := fmt.Sprintf("%s.%d", entry.Command.Client, entry.Command.Seq)
	s.ctx.Output("apply", map[string]any{"index": entry.Index, "id": id})
	result, isAwaited := s.machine.applyOnce(*entry.Command)
	if s.leader == nil {
		return
	}
	if caller, isWaiting := s.leader.writes[entry.Index]; isWaiting && isAwaited {
		s.ctx.Reply(caller, "ok", Ok{result})
	}
	delete(s.leader.writes, entry.Index)
}

func (s *Server) restore(snapshot Snapshot) {
	s.machine, s.commitIndex = snapshot.Machine, snapshot.Index
}
