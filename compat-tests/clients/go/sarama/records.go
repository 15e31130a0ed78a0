package main

import (
	"time"

	"../cases"
	"github.com/IBM/sarama"
)

var firstTime = time.UnixMilli(1_700_000_000_000)

func withCodec(codec string) settings {
	s := plain()
	cases.Check(s.Producer.Compression.UnmarshalText([]byte(codec)))
	return s
}

func writeBatch(topic, codec string, records []cases.Record) {
	s := withCodec(codec)
	s.Producer.Flush.Messages = len(records)
	s.Producer.Flush.Frequency = time.Minute
	var all []*sarama.ProducerMessage
	for _, record := range records {
		key, value := sarama.StringEncoder(record.Key), sarama.StringEncoder(record.Value)
		all = append(all, &sarama.ProducerMessage{Topic: topic, Key: key, Value: value})
	}
	s.sendMessages(all)
}

func compressed(codec string) func() {
	return func() {
		created := topic("compressed "+codec, 1)
		withCodec(codec).send(created, cases.Values(300)...)
		plain().expectValues(created, cases.Values(300)...)
	}
}

func acknowledged() {
	created := topic("acks", 1)
	values := cases.Values(3)
	for i, acks := range []sarama.RequiredAcks{sarama.NoResponse, sarama.WaitForLocal, sarama.WaitForAll} {
		s := plain()
		s.Producer.RequiredAcks = acks
		s.send(created, values[i])
		plain().expectValues(created, values[:i+1]...)
	}
}

func idempotent() settings {
	s := plain()
	s.Producer.Idempotent = true
	s.Producer.RequiredAcks = sarama.WaitForAll
	s.Net.MaxOpenRequests = 1
	return s
}

func idempotently() {
	created := topic("idempotent", 1)
	idempotent().send(created, cases.Values(300)...)
	plain().expectValues(created, cases.Values(300)...)
}

func headers() {
	created := topic("headers", 1)
	sent := []sarama.RecordHeader{{Key: []byte("one"), Value: []byte("first")}, {Key: []byte("one")}}
	plain().sendMessages([]*sarama.ProducerMessage{{Topic: created, Headers: sent, Timestamp: firstTime}})
	message := plain().readMessages(created, 1)[0]
	cases.Expect([]*sarama.RecordHeader{&sent[0], &sent[1]}, message.Headers)
	cases.Expect(firstTime.UnixMilli(), message.Timestamp.UnixMilli())
}

func byTime() {
	created := topic("times", 1)
	all := messages(created, cases.Values(10)...)
	for i, message := range all {
		message.Timestamp = firstTime.Add(time.Duration(i) * time.Second)
	}
	plain().sendMessages(all)
	cases.Expect(4, offsetAt(created, firstTime.UnixMilli()+3500))
}

func transactional(what string) sarama.SyncProducer {
	s := idempotent()
	s.Producer.Transaction.ID = cases.Name("transaction " + what)
	return s.producer()
}

func beginAndSend(producer sarama.SyncProducer, topic string, values ...string) {
	cases.Check(producer.BeginTxn())
	cases.Check(producer.SendMessages(messages(topic, values...)))
}

func readingCommitted() settings {
	s := plain()
	s.Consumer.IsolationLevel = sarama.ReadCommitted
	return s
}

func transactionCommitted() {
	created := topic("transaction committed", 1)
	producer := transactional("committed")
	defer producer.Close()
	beginAndSend(producer, created, "one", "two")
	cases.Check(producer.CommitTxn())
	readingCommitted().expectValues(created, "one", "two")
}

func transactionAborted() {
	created := topic("transaction aborted", 1)
	producer := transactional("aborted")
	defer producer.Close()
	beginAndSend(producer, created, "regretted")
	cases.Check(producer.AbortTxn())
	beginAndSend(producer, created, "kept")
	cases.Check(producer.CommitTxn())
	readingCommitted().expectValues(created, "kept")
	plain().expectValues(created, "regretted", "kept")
}

func transactionWithOffsets() {
	source, result := topic("transaction source", 1), topic("transaction result", 1)
	group := cases.Name("transaction group")
	plain().send(source, "one")
	producer := transactional("offsets")
	defer producer.Close()
	beginAndSend(producer, result, "one")
	cases.Check(producer.AddMessageToTxn(plain().readMessages(source, 1)[0], group, nil))
	cases.Check(producer.CommitTxn())
	readingCommitted().expectValues(result, "one")
	cases.Soon("the committed offset", func() bool { return committedOffset(group, source) == 1 })
}
