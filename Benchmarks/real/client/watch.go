package main

import (
	"context"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	// The pause before a watch that has ended is opened again.
	watchPause = 100 * time.Millisecond
	// The first backoff of client-go's reflector.
	listPause = 800 * time.Millisecond
)

// watch follows the load's keys as an informer does, and lists them again after a compaction.
func (l load) watch(client *clientv3.Client) {
	for next := int64(0); ; time.Sleep(watchPause) {
		next = l.watchFrom(client, next)
	}
}

func (l load) prefix() string {
	if len(l.KeyRegions) == 1 {
		return "/" + l.KeyRegions[0] + "/"
	}
	return "/"
}

// watchFrom runs one watch until it ends, and returns the revision at which to resume.
func (l load) watchFrom(client *clientv3.Client, next int64) int64 {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	if l.RequireLeader {
		ctx = clientv3.WithRequireLeader(ctx)
	}
	responses := client.Watch(ctx, l.prefix(), clientv3.WithPrefix(), clientv3.WithRev(next))
	for response := range responses {
		if response.CompactRevision > 0 {
			l.report("relist")
			return l.list(client) + 1
		}
		for _, event := range response.Events {
			next = event.Kv.ModRevision + 1
			if event.Type == clientv3.EventTypePut {
				l.report("event", strings.TrimSpace(string(event.Kv.Value)))
			}
			time.Sleep(duration(l.Processing))
		}
	}
	return next
}

// list reads the load's keys until that succeeds, and returns their revision.
func (l load) list(client *clientv3.Client) int64 {
	for ; ; time.Sleep(listPause) {
		ctx, cancel := l.deadline()
		response, err := client.Get(ctx, l.prefix(), clientv3.WithPrefix())
		cancel()
		if err == nil {
			return response.Header.Revision
		}
	}
}
