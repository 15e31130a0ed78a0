package main

import (
	"time"

	"../cases"
	"github.com/segmentio/kafka-go"
	saslplain "github.com/segmentio/kafka-go/sasl/plain"
	"github.com/segmentio/kafka-go/sasl/scram"
)

var firstTime = time.UnixMilli(1_700_000_000_000)

func writerWithCodec(topic, codec string) *kafka.Writer {
	writer := plain().writer(topic)
	cases.Check(writer.Compression.UnmarshalText([]byte(codec)))
	return writer
}

func writeBatch(topic, codec string, records []cases.Record) {
	writer := writerWithCodec(topic, codec)
	writer.BatchSize, writer.BatchTimeout = len(records), time.Minute
	var all []kafka.Message
	for _, record := range records {
		all = append(all, kafka.Message{Key: []byte(record.Key), Value: []byte(record.Value)})
	}
	sendAndClose(writer, all)
}

func compressed(codec string) func() {
	return func() {
		created := topic("compressed "+codec, 1)
		sendAndClose(writerWithCodec(created, codec), messages(cases.Values(300)...))
		plain().expectValues(created, cases.Values(300)...)
	}
}

func acknowledged() {
	created := topic("acks", 1)
	values := cases.Values(3)
	for i, acks := range []kafka.RequiredAcks{kafka.RequireNone, kafka.RequireOne, kafka.RequireAll} {
		writer := plain().writer(created)
		writer.RequiredAcks = acks
		sendAndClose(writer, messages(values[i]))
		plain().expectValues(created, values[:i+1]...)
	}
}

func headers() {
	created := topic("headers", 1)
	sent := []kafka.Header{{Key: "one", Value: []byte("first")}, {Key: "one", Value: []byte("second")}}
	sendAndClose(plain().writer(created), []kafka.Message{{Headers: sent, Time: firstTime}})
	reader := plain().reader(created)
	defer closeLater(reader)
	message := cases.Must(reader.ReadMessage(ctx))
	cases.Expect(sent, message.Headers)
	cases.Expect(firstTime.UnixMilli(), message.Time.UnixMilli())
}

func byTime() {
	created := topic("times", 1)
	all := messages(cases.Values(10)...)
	for i := range all {
		all[i].Time = firstTime.Add(time.Duration(i) * time.Second)
	}
	sendAndClose(plain().writer(created), all)
	reader := plain().reader(created)
	defer closeLater(reader)
	cases.Check(reader.SetOffsetAt(ctx, firstTime.Add(3500*time.Millisecond)))
	cases.Expect(4, cases.Must(reader.ReadMessage(ctx)).Offset)
}

func secured(feature string) func() {
	return func() {
		access := cases.AccessFor(feature)
		secure := listener{address: access.Bootstrap, tls: access.TLS}
		switch feature {
		case "SASL PLAIN":
			secure.login = saslplain.Mechanism{Username: access.User, Password: access.Password}
		case "SASL SCRAM":
			secure.login = cases.Must(scram.Mechanism(scram.SHA256, access.User, access.Password))
		}
		secure.createTopic(access.Topic, 1)
		sendAndClose(secure.writer(access.Topic), messages("one", "two"))
		secure.expectValues(access.Topic, "one", "two")
	}
}
