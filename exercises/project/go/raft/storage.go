// The durable state: the term and vote, the log, and the snapshot that replaces its prefix (§7).

package main

type Storage struct {
	disk     *Disk
	term     int
	votedFor string
	base     Position // the last entry that the snapshot covers
	log      []Entry  // the entries after base
}

// The term and the vote share one key, so that a crash can't leave a new term with an old vote.
type ballot struct {
	Term     int    `json:"term"`
	VotedFor string `json:"votedFor"`
}

const noTerm = -1

// recoverStorage reads the durable state, and finishes whatever a crash interrupted.
func recoverStorage(disk *Disk) *Storage {
	if disk.Torn("log") {
		disk.Truncate("log", disk.Len("log")-1)
	}
	var vote ballot
	disk.Read("vote", &vote)
	s := &Storage{disk: disk, term: vote.Term, votedFor: vote.VotedFor}
	disk.Records("log", &s.log)
	s.compact(s.readSnapshot().Position)
	return s
}

func (s *Storage) saveVote(term int, votedFor string) {
	s.term, s.votedFor = term, votedFor
	s.disk.Write("vote", ballot{term, votedFor})
	s.disk.Sync()
}

func (s *Storage) last() Position {
	if len(s.log) == 0 {
		return s.base
	}
	return s.log[len(s.log)-1].Position
}

func (s *Storage) entryAt(index int) Entry { return s.log[index-s.base.Index-1] }

// termAt returns noTerm if the entry is compacted or doesn't exist yet.
func (s *Storage) termAt(index int) int {
	switch {
	case index == s.base.Index:
		return s.base.Term
	case index < s.base.Index || index > s.last().Index:
		return noTerm
	}
	return s.entryAt(index).Term
}

func (s *Storage) entriesAfter(index, limit int) []Entry {
	rest := s.log[index-s.base.Index:]
	return rest[:min(limit, len(rest))]
}

// appendCommand adds an entry, which isn't durable until the next sync.
func (s *Storage) appendCommand(command *Request) {
	s.appendEntry(Entry{Position{s.last().Index + 1, s.term}, command})
}

func (s *Storage) appendEntry(entry Entry) {
	s.log = append(s.log, entry)
	s.disk.Append("log", entry)
}

// merge truncates only at a conflict, because a late message may end before entries acknowledged since.
func (s *Storage) merge(entries []Entry) {
	for len(entries) > 0 && s.termAt(entries[0].Index) == entries[0].Term {
		entries = entries[1:]
	}
	if len(entries) == 0 {
		return
	}
	s.log = s.log[:entries[0].Index-s.base.Index-1]
	s.disk.Truncate("log", len(s.log))
	for _, entry := range entries {
		s.appendEntry(entry)
	}
	s.disk.Sync()
}

func (s *Storage) readSnapshot() Snapshot {
	snapshot := Snapshot{Machine: newMachine()}
	s.disk.Read("snapshot", &snapshot)
	return snapshot
}

// saveSnapshot makes the snapshot durable before it drops the entries that the snapshot replaces.
func (s *Storage) saveSnapshot(snapshot Snapshot) {
	s.disk.Write("snapshot", snapshot)
	s.disk.Sync()
	s.compact(snapshot.Position)
}

// compact drops the entries up to base, or the whole log if it doesn't lead up to base.
func (s *Storage) compact(base Position) {
	dropped := len(s.log)
	if len(s.log) > 0 {
		covered := base.Index + 1 - s.log[0].Index
		if covered == 0 || covered > 0 && covered <= len(s.log) && s.log[covered-1].Term == base.Term {
			dropped = covered
		}
	}
	s.disk.DropPrefix("log", dropped)
	s.base, s.log = base, s.log[dropped:]
}
