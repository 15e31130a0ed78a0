package main

import (
	"../cases"
	"github.com/IBM/sarama"
)

// settings make the clients of a case.
type settings struct {
	*sarama.Config
	// The zero value stands for the broker without TLS.
	secureBootstrap string
}

// plain returns sarama's defaults, except that a new group starts at the oldest record.
func plain() settings {
	config := sarama.NewConfig()
	config.Version = protocol()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	// A SyncProducer demands this.
	config.Producer.Return.Successes = true
	return settings{Config: config}
}

func (s settings) brokers() []string {
	if s.secureBootstrap != "" {
		return []string{s.secureBootstrap}
	}
	return []string{cases.Bootstrap}
}

func (s settings) producer() sarama.SyncProducer {
	return cases.Must(sarama.NewSyncProducer(s.brokers(), s.Config))
}

// createTopic returns when each partition has a leader that serves it.
func (s settings) createTopic(name string, partitions int32) string {
	client := cases.Must(sarama.NewClient(s.brokers(), s.Config))
	admin := cases.Must(sarama.NewClusterAdminFromClient(client))
	defer admin.Close()
	cases.Check(admin.CreateTopic(name, &sarama.TopicDetail{NumPartitions: partitions, ReplicationFactor: 1}, false))
	for partition := int32(0); partition < partitions; partition++ {
		cases.Soon("the topic", func() bool {
			_, err := client.GetOffset(name, partition, sarama.OffsetNewest)
			return err == nil
		})
	}
	return name
}

func topic(what string, partitions int32) string {
	return plain().createTopic(cases.Name(what), partitions)
}

func offsetAt(topic string, timestamp int64) int64 {
	s := plain()
	client := cases.Must(sarama.NewClient(s.brokers(), s.Config))
	defer client.Close()
	return cases.Must(client.GetOffset(topic, 0, timestamp))
}

func messages(topic string, values ...string) []*sarama.ProducerMessage {
	var all []*sarama.ProducerMessage
	for _, value := range values {
		all = append(all, &sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(value)})
	}
	return all
}

func (s settings) sendMessages(all []*sarama.ProducerMessage) {
	producer := s.producer()
	defer producer.Close()
	cases.Check(producer.SendMessages(all))
}

func (s settings) send(topic string, values ...string) {
	s.sendMessages(messages(topic, values...))
}

// readMessages returns the first count messages of partition 0.
func (s settings) readMessages(topic string, count int) []*sarama.ConsumerMessage {
	s.Consumer.Return.Errors = true
	consumer := cases.Must(sarama.NewConsumer(s.brokers(), s.Config))
	defer consumer.Close()
	partition := cases.Must(consumer.ConsumePartition(topic, 0, sarama.OffsetOldest))
	defer partition.AsyncClose()
	var all []*sarama.ConsumerMessage
	for len(all) < count {
		select {
		case message := <-partition.Messages():
			all = append(all, message)
		case err := <-partition.Errors():
			cases.Check(err)
		}
	}
	return all
}

func (s settings) read(topic string, count int) []cases.Record {
	var records []cases.Record
	for _, message := range s.readMessages(topic, count) {
		records = append(records, cases.Record{Offset: message.Offset, Key: string(message.Key), Value: string(message.Value)})
	}
	return records
}

func (s settings) follow(topic string, got func(offset int64)) {
	consumer := cases.Must(sarama.NewConsumer(s.brokers(), s.Config))
	for message := range cases.Must(consumer.ConsumePartition(topic, 0, sarama.OffsetOldest)).Messages() {
		got(message.Offset)
	}
}

func (s settings) expectValues(topic string, values ...string) {
	cases.Expect(values, cases.ValuesOf(s.read(topic, len(values))))
}
