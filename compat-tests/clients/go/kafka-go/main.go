// Tries the features of kafka-go with a broker. A case changes only the settings that its feature needs.
package main

import (
	"../cases"
	"github.com/segmentio/kafka-go"
)

// The script install sets the version.
var version string

func main() {
	read := func(topic string, count int) []cases.Record { return plain().read(topic, count) }
	cases.Program{Version: version, Cases: features(), WriteBatch: writeBatch, Read: read, Follow: follow}.Main()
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
		{Feature: "headers and timestamps", Run: headers},
		{Feature: "transaction, committed", Run: cases.Missing("the client's writer has no transactions")},
		{Feature: "offsets by time", Run: byTime},
		{Feature: "classic group, range", Run: rebalanced(kafka.RangeGroupBalancer{})},
		{Feature: "classic group, round robin", Run: rebalanced(kafka.RoundRobinGroupBalancer{})},
		{Feature: "TLS", Run: secured("TLS")},
		{Feature: "mutual TLS", Run: secured("mutual TLS")},
		{Feature: "SASL PLAIN", Run: secured("SASL PLAIN")},
		{Feature: "SASL SCRAM", Run: secured("SASL SCRAM")},
		{Feature: "admin: create, list and delete topics", Run: topics},
		{Feature: "admin: add partitions", Run: partitions},
		{Feature: "admin: describe configs", Run: configs},
		{Feature: "admin: alter configs as a whole", Run: alteredConfigs},
		{Feature: "admin: alter configs one by one", Run: incrementalConfigs},
		{Feature: "admin: list, describe and delete groups", Run: groups},
		{Feature: "admin: describe the cluster", Run: cluster},
	}
}
