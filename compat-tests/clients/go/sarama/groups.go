package main

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"../cases"
	"github.com/IBM/sarama"
)

// A member consumes one topic in a group, and marks each message for the automatic commit.
type member struct {
	group    sarama.ConsumerGroup
	topic    string
	assigned atomic.Int32
	values   chan string
	stop     context.CancelFunc
	ended    chan error
}

func (s settings) join(group, topic string) *member {
	running, stop := context.WithCancel(context.Background())
	m := &member{topic: topic, values: make(chan string, 100), stop: stop, ended: make(chan error, 1)}
	m.group = cases.Must(sarama.NewConsumerGroup(s.brokers(), group, s.Config))
	go func() {
		var err error
		// Consume returns at each rebalance.
		for err == nil && running.Err() == nil {
			err = m.group.Consume(running, []string{topic}, m)
		}
		m.ended <- err
	}()
	return m
}

func (m *member) Setup(session sarama.ConsumerGroupSession) error {
	m.assigned.Store(int32(len(session.Claims()[m.topic])))
	return nil
}

func (m *member) Cleanup(sarama.ConsumerGroupSession) error {
	m.assigned.Store(0)
	return nil
}

func (m *member) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		session.MarkMessage(message, "")
		m.values <- string(message.Value)
	}
	return nil
}

func (m *member) expectNext(values ...string) {
	for _, expected := range values {
		select {
		case value := <-m.values:
			cases.Expect(expected, value)
		case err := <-m.ended:
			cases.Check(err)
		}
	}
}

func (m *member) leave() {
	m.stop()
	if err := <-m.ended; !errors.Is(err, context.Canceled) {
		cases.Check(err)
	}
	cases.Check(m.group.Close())
}

func committedOffset(group, topic string) int64 {
	admin := newAdmin()
	defer admin.Close()
	return cases.Must(admin.ListConsumerGroupOffsets(group, map[string][]int32{topic: {0}})).GetBlock(topic, 0).Offset
}

// continueInTurns lets a second member continue behind the offset that a first member has committed.
func continueInTurns(s settings, group, topic string) {
	for turn, value := range []string{"one", "two"} {
		plain().send(topic, value)
		reader := s.join(group, topic)
		reader.expectNext(value)
		reader.leave()
		cases.Expect(int64(turn+1), committedOffset(group, topic))
	}
}

func byDefaults() {
	continueInTurns(plain(), cases.Name("defaults"), topic("defaults", 1))
}

func staticMember() {
	needsProtocol(sarama.V2_3_0_0)
	s := plain()
	s.Consumer.Group.InstanceId = "one"
	continueInTurns(s, cases.Name("static"), topic("static", 1))
}

func rebalanced(strategy func() sarama.BalanceStrategy) func() {
	return func() {
		created := topic("group "+strategy().Name(), 4)
		join := func() *member {
			s := plain()
			s.Consumer.Group.Rebalance.GroupStrategies = []sarama.BalanceStrategy{strategy()}
			s.Consumer.Group.Heartbeat.Interval = 200 * time.Millisecond
			return s.join(created, created)
		}
		first := join()
		cases.Soon("all partitions", func() bool { return first.assigned.Load() == 4 })
		second := join()
		cases.Soon("two each", func() bool { return first.assigned.Load() == 2 && second.assigned.Load() == 2 })
		second.leave()
		cases.Soon("all again", func() bool { return first.assigned.Load() == 4 })
		plain().send(created, "one")
		first.expectNext("one")
		first.leave()
	}
}
