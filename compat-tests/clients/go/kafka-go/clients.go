package main

import (
	"context"
	"crypto/tls"
	"time"

	"../cases"
	"github.com/segmentio/kafka-go"
	"github.com/segmentio/kafka-go/sasl"
)

// A case has its own deadline, so its calls need none.
var ctx = context.Background()

// A listener is an address of the broker, and what a client needs to connect there.
type listener struct {
	address string
	tls     *tls.Config
	login   sasl.Mechanism
}

func plain() listener {
	return listener{address: cases.Bootstrap}
}

// transport returns a new Transport, since each caches the metadata for some seconds.
func (l listener) transport() *kafka.Transport {
	return &kafka.Transport{TLS: l.tls, SASL: l.login}
}

func (l listener) dialer() *kafka.Dialer {
	dialer := *kafka.DefaultDialer
	dialer.TLS, dialer.SASLMechanism = l.tls, l.login
	return &dialer
}

func (l listener) client() *kafka.Client {
	return &kafka.Client{Addr: kafka.TCP(l.address), Transport: l.transport()}
}

// createTopic returns when each partition has a leader that serves it.
func (l listener) createTopic(name string, partitions int) string {
	wanted := []kafka.TopicConfig{{Topic: name, NumPartitions: partitions, ReplicationFactor: 1}}
	cases.Check(cases.Must(l.client().CreateTopics(ctx, &kafka.CreateTopicsRequest{Topics: wanted})).Errors[name])
	for partition := 0; partition < partitions; partition++ {
		cases.Soon("the topic", func() bool {
			leader, err := l.dialer().DialLeader(ctx, "tcp", l.address, name, partition)
			if err == nil {
				defer leader.Close()
				_, err = leader.ReadLastOffset()
			}
			return err == nil
		})
	}
	return name
}

func topic(what string, partitions int) string {
	return plain().createTopic(cases.Name(what), partitions)
}

// writer returns a writer that waits for acknowledgements, so that errors show, and does not linger for a second.
func (l listener) writer(topic string) *kafka.Writer {
	return &kafka.Writer{
		Addr:         kafka.TCP(l.address),
		Transport:    l.transport(),
		Topic:        topic,
		RequiredAcks: kafka.RequireOne,
		BatchTimeout: 10 * time.Millisecond,
	}
}

func messages(values ...string) []kafka.Message {
	var all []kafka.Message
	for _, value := range values {
		all = append(all, kafka.Message{Value: []byte(value)})
	}
	return all
}

func sendAndClose(writer *kafka.Writer, all []kafka.Message) {
	cases.Check(writer.WriteMessages(ctx, all...))
	cases.Check(writer.Close())
}

func (l listener) reader(topic string) *kafka.Reader {
	return kafka.NewReader(kafka.ReaderConfig{Brokers: []string{l.address}, Dialer: l.dialer(), Topic: topic})
}

// closeLater does not wait for the reader's last fetch, which takes nine seconds by default.
func closeLater(reader *kafka.Reader) {
	go reader.Close()
}

func (l listener) read(topic string, count int) []cases.Record {
	reader := l.reader(topic)
	defer closeLater(reader)
	var records []cases.Record
	for len(records) < count {
		message := cases.Must(reader.ReadMessage(ctx))
		records = append(records, cases.Record{Offset: message.Offset, Key: string(message.Key), Value: string(message.Value)})
	}
	return records
}

func follow(topic string, got func(offset int64)) {
	reader := plain().reader(topic)
	for {
		got(cases.Must(reader.ReadMessage(ctx)).Offset)
	}
}

func (l listener) expectValues(topic string, values ...string) {
	cases.Expect(values, cases.ValuesOf(l.read(topic, len(values))))
}
