// The workload of CommitRounds.swift on etcd's raft: a group without network or disk, whose leader
// gets each batch as one proposal. Usage: raft MEMBERS BATCH
// Prints the CPU microseconds per commit, garbage collection included, and the number of commits.
package main

import (
	"bytes"
	"fmt"
	"io"
	"log"
	"os"
	"runtime"
	"strconv"
	"syscall"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

var (
	nodes     []*raft.RawNode
	stores    []*raft.MemoryStorage
	committed int
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// settle persists and delivers everything until no member has work left.
func settle() {
	for busy := true; busy; {
		busy = false
		for i, node := range nodes {
			if !node.HasReady() {
				continue
			}
			busy = true
			ready := node.Ready()
			if !raft.IsEmptyHardState(ready.HardState) {
				check(stores[i].SetHardState(ready.HardState))
			}
			check(stores[i].Append(ready.Entries))
			for _, entry := range ready.CommittedEntries {
				if i == 0 && len(entry.Data) > 0 {
					committed++
				}
			}
			for _, message := range ready.Messages {
				check(nodes[message.To-1].Step(message))
			}
			node.Advance(ready)
		}
	}
}

// compact drops all but the last thousand entries.
func compact() {
	for _, store := range stores {
		first, _ := store.FirstIndex()
		if last, _ := store.LastIndex(); last >= first+1000 {
			check(store.Compact(last - 1000))
		}
	}
}

func cpuMicroseconds() float64 {
	var usage syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e3
}

func elect(members int) {
	var voters []uint64
	for id := 1; id <= members; id++ {
		voters = append(voters, uint64(id))
	}
	for _, id := range voters {
		store := raft.NewMemoryStorage()
		check(store.ApplySnapshot(raftpb.Snapshot{Metadata: raftpb.SnapshotMetadata{
			Index: 1, Term: 1, ConfState: raftpb.ConfState{Voters: voters}}}))
		node, err := raft.NewRawNode(&raft.Config{
			ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: store, MaxSizePerMsg: 1 << 20,
			MaxInflightMsgs: 256, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}})
		check(err)
		nodes, stores = append(nodes, node), append(stores, store)
	}
	check(nodes[0].Campaign())
	settle()
}

func main() {
	if len(os.Args) != 3 {
		log.Fatal("Usage: raft MEMBERS BATCH")
	}
	runtime.GOMAXPROCS(1)
	members, err := strconv.Atoi(os.Args[1])
	check(err)
	batch, err := strconv.Atoi(os.Args[2])
	check(err)
	rounds := 3000
	if batch == 1 {
		rounds = 50000
	}
	elect(members)
	start := cpuMicroseconds()
	for round := 0; round < rounds; round++ {
		entries := make([]raftpb.Entry, batch)
		for n := range entries {
			entries[n].Data = bytes.Repeat([]byte{byte(n)}, 40)
		}
		check(nodes[0].Step(raftpb.Message{Type: raftpb.MsgProp, From: 1, Entries: entries}))
		settle()
		if round%256 == 255 {
			compact()
		}
	}
	elapsed := cpuMicroseconds() - start
	if committed != rounds*batch {
		log.Fatalf("committed %d of %d entries", committed, rounds*batch)
	}
	fmt.Println(elapsed/float64(committed), committed)
}
