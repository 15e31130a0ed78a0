package main

import (
	"sync/atomic"
	"time"

	"../cases"
	"github.com/segmentio/kafka-go"
)

func committedOffset(group, topic string) int64 {
	request := &kafka.OffsetFetchRequest{GroupID: group, Topics: map[string][]int{topic: {0}}}
	response := cases.Must(plain().client().OffsetFetch(ctx, request))
	cases.Check(response.Error)
	return response.Topics[topic][0].CommittedOffset
}

// byDefaults lets a second member continue behind the offset that a first member has committed.
func byDefaults() {
	created, group := topic("defaults", 1), cases.Name("defaults")
	for turn, value := range []string{"one", "two"} {
		sendAndClose(&kafka.Writer{Addr: kafka.TCP(cases.Bootstrap), Topic: created}, messages(value))
		reader := kafka.NewReader(kafka.ReaderConfig{Brokers: []string{cases.Bootstrap}, GroupID: group, Topic: created})
		cases.Expect(value, string(cases.Must(reader.ReadMessage(ctx)).Value))
		cases.Check(reader.Close())
		cases.Expect(int64(turn+1), committedOffset(group, created))
	}
}

// A member takes part in a group, and counts the partitions of its latest assignment.
type member struct {
	*kafka.ConsumerGroup
	assigned atomic.Int32
}

func join(group, topic string, balancer kafka.GroupBalancer) *member {
	m := &member{ConsumerGroup: cases.Must(kafka.NewConsumerGroup(kafka.ConsumerGroupConfig{
		ID:                group,
		Brokers:           []string{cases.Bootstrap},
		Topics:            []string{topic},
		GroupBalancers:    []kafka.GroupBalancer{balancer},
		HeartbeatInterval: 200 * time.Millisecond,
	}))}
	go func() {
		for {
			// After any other error, the client joins again.
			if generation, err := m.Next(ctx); err == nil {
				m.assigned.Store(int32(len(generation.Assignments[topic])))
			} else if err == kafka.ErrGroupClosed {
				return
			}
		}
	}()
	return m
}

func rebalanced(balancer kafka.GroupBalancer) func() {
	return func() {
		created := topic("group "+balancer.ProtocolName(), 4)
		first := join(created, created, balancer)
		cases.Soon("all partitions", func() bool { return first.assigned.Load() == 4 })
		second := join(created, created, balancer)
		cases.Soon("two each", func() bool { return first.assigned.Load() == 2 && second.assigned.Load() == 2 })
		cases.Check(second.Close())
		cases.Soon("all again", func() bool { return first.assigned.Load() == 4 })
		cases.Check(first.Close())
	}
}
