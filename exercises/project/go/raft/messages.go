// The messages between servers and the records on disk, with the names of the paper's Figure 2.

package main

type Position struct {
	Index int `json:"index"`
	Term  int `json:"term"`
}

// An Entry without a command is the no-op with which a leader opens its term.
type Entry struct {
	Position
	Command *Request `json:"command"`
}

type Snapshot struct {
	Position
	Machine
}

type RequestVote struct {
	Term int      `json:"term"`
	Last Position `json:"last"`
}

type Vote struct {
	Term    int  `json:"term"`
	Granted bool `json:"granted"`
}

// A Stamp is on every message of a leader, and followers echo it. A reply with round r proves that its sender
// still followed the leader after round r began.
type Stamp struct {
	Term  int `json:"term"`
	Round int `json:"round"`
}

type AppendEntries struct {
	Stamp
	Prev         Position `json:"prev"`
	Entries      []Entry  `json:"entries"`
	LeaderCommit int      `json:"leaderCommit"`
}

type InstallSnapshot struct {
	Stamp
	Snapshot Snapshot `json:"snapshot"`
}

// An AppendResult says that the logs match up to Index or, on failure, that the leader should resume after it.
type AppendResult struct {
	Stamp
	Success bool `json:"success"`
	Index   int  `json:"index"`
}
