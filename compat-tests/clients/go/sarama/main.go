// Tries the features of sarama with a broker. A case changes only the settings that its feature needs.
//
// By default, sarama sends the requests of Kafka 2.1. If the variable SARAMA_PROTOCOL is "newest", it sends the newest
// requests that it knows.
package main

import (
	"os"

	"../cases"
	"github.com/IBM/sarama"
)

// The script install sets the version.
var version string

func main() {
	cases.Program{Version: version, Cases: features(), WriteBatch: writeBatch, Read: plain().read, Follow: plain().follow}.Main()
}

func features() []cases.Case {
	return []cases.Case{
		{Feature: "produce, consume in a group and commit, by its defaults", Run: byDefaults},
		{Feature: "produce, uncompressed", Run: compressed("none")},
		{Feature: "produce, gzip", Run: compressed("gzip")},
		{Feature: "produce, snappy", Run: compressed("snappy")},
		{Feature: "produce, lz4", Run: compressed("lz4")},
		{Feature: "produce, zstd", Run: compressed("zstd")},
		{Feature: "produce with acks 0, 1 and all", Run: acknowledged},
		{Feature: "produce idempotently", Run: idempotently},
		{Feature: "headers and timestamps", Run: headers},
		{Feature: "transaction, committed", Run: transactionCommitted},
		{Feature: "transaction, aborted", Run: transactionAborted},
		{Feature: "transaction with offsets", Run: transactionWithOffsets},
		{Feature: "offsets by time", Run: byTime},
		{Feature: "classic group, range", Run: rebalanced(sarama.NewBalanceStrategyRange)},
		{Feature: "classic group, round robin", Run: rebalanced(sarama.NewBalanceStrategyRoundRobin)},
		{Feature: "classic group, sticky", Run: rebalanced(sarama.NewBalanceStrategySticky)},
		{Feature: "static member", Run: staticMember},
		{Feature: "TLS", Run: secured("TLS")},
		{Feature: "mutual TLS", Run: secured("mutual TLS")},
		{Feature: "SASL PLAIN", Run: secured("SASL PLAIN")},
		{Feature: "SASL SCRAM", Run: secured("SASL SCRAM")},
		{Feature: "SASL OAUTHBEARER", Run: secured("SASL OAUTHBEARER")},
		{Feature: "admin: create, list and delete topics", Run: withAdmin(topics)},
		{Feature: "admin: add partitions", Run: withAdmin(partitions)},
		{Feature: "admin: describe configs", Run: withAdmin(configs)},
		{Feature: "admin: alter configs as a whole", Run: withAdmin(alteredConfigs)},
		{Feature: "admin: alter configs one by one", Run: withAdmin(incrementalConfigs)},
		{Feature: "admin: delete records", Run: withAdmin(deletedRecords)},
		{Feature: "admin: list, describe and delete groups", Run: withAdmin(groups)},
		{Feature: "admin: describe the cluster", Run: withAdmin(cluster)},
	}
}

func protocol() sarama.KafkaVersion {
	if os.Getenv("SARAMA_PROTOCOL") == "newest" {
		return sarama.MaxVersion
	}
	return sarama.DefaultVersion
}

func needsProtocol(oldest sarama.KafkaVersion) {
	if !protocol().IsAtLeast(oldest) {
		cases.Skip("not in the client's default version of the protocol")
	}
}
