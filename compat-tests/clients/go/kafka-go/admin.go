package main

import (
	"slices"

	"../cases"
	"github.com/segmentio/kafka-go"
)

// listedPartitions returns 0 for a topic that does not exist.
func listedPartitions(topic string) int {
	connection := cases.Must(kafka.Dial("tcp", cases.Bootstrap))
	defer connection.Close()
	ofOtherTopic := func(partition kafka.Partition) bool { return partition.Topic != topic }
	return len(slices.DeleteFunc(cases.Must(connection.ReadPartitions()), ofOtherTopic))
}

func topics() {
	created := topic("deleted", 3)
	cases.Expect(3, listedPartitions(created))
	request := &kafka.DeleteTopicsRequest{Topics: []string{created}}
	cases.Check(cases.Must(plain().client().DeleteTopics(ctx, request)).Errors[created])
	cases.Soon("the topic to be gone", func() bool { return listedPartitions(created) == 0 })
}

func partitions() {
	created := topic("more partitions", 1)
	request := &kafka.CreatePartitionsRequest{Topics: []kafka.TopicPartitionsConfig{{Name: created, Count: 3}}}
	cases.Check(cases.Must(plain().client().CreatePartitions(ctx, request)).Errors[created])
	cases.Soon("three partitions", func() bool { return listedPartitions(created) == 3 })
}

func config(client *kafka.Client, topic, key string) string {
	request := &kafka.DescribeConfigsRequest{Resources: []kafka.DescribeConfigRequestResource{
		{ResourceType: kafka.ResourceTypeTopic, ResourceName: topic, ConfigNames: []string{key}},
	}}
	described := cases.Must(client.DescribeConfigs(ctx, request)).Resources[0]
	cases.Check(described.Error)
	return described.ConfigEntries[0].ConfigValue
}

func configs() {
	created := topic("configs", 1)
	cases.Expect("delete", config(plain().client(), created, "cleanup.policy"))
}

func alteredConfigs() {
	created, client := topic("altered configs", 1), plain().client()
	request := &kafka.AlterConfigsRequest{Resources: []kafka.AlterConfigRequestResource{{
		ResourceType: kafka.ResourceTypeTopic,
		ResourceName: created,
		Configs:      []kafka.AlterConfigRequestConfig{{Name: "retention.ms", Value: "12345"}},
	}}}
	for _, err := range cases.Must(client.AlterConfigs(ctx, request)).Errors {
		cases.Check(err)
	}
	cases.Soon("the new value", func() bool { return config(client, created, "retention.ms") == "12345" })
}

func incrementalConfigs() {
	created, client := topic("incremental configs", 1), plain().client()
	request := &kafka.IncrementalAlterConfigsRequest{Resources: []kafka.IncrementalAlterConfigsRequestResource{{
		ResourceType: kafka.ResourceTypeTopic,
		ResourceName: created,
		Configs: []kafka.IncrementalAlterConfigsRequestConfig{
			{Name: "retention.ms", Value: "12345", ConfigOperation: kafka.ConfigOperationSet},
		},
	}}}
	cases.Check(cases.Must(client.IncrementalAlterConfigs(ctx, request)).Resources[0].Error)
	cases.Soon("the new value", func() bool { return config(client, created, "retention.ms") == "12345" })
}

func isListed(client *kafka.Client, group string) bool {
	response := cases.Must(client.ListGroups(ctx, &kafka.ListGroupsRequest{}))
	cases.Check(response.Error)
	return slices.ContainsFunc(response.Groups, func(listed kafka.ListGroupsResponseGroup) bool { return listed.GroupID == group })
}

func groups() {
	created, group, client := topic("listed", 1), cases.Name("listed"), plain().client()
	reader := join(group, created, kafka.RangeGroupBalancer{})
	cases.Soon("a partition", func() bool { return reader.assigned.Load() == 1 })
	cases.Expect(true, isListed(client, group))
	described := cases.Must(client.DescribeGroups(ctx, &kafka.DescribeGroupsRequest{GroupIDs: []string{group}})).Groups[0]
	cases.Expect("Stable", described.GroupState)
	cases.Expect(1, len(described.Members))
	cases.Check(reader.Close())
	cases.Check(cases.Must(client.DeleteGroups(ctx, &kafka.DeleteGroupsRequest{GroupIDs: []string{group}})).Errors[group])
	cases.Expect(false, isListed(client, group))
}

func cluster() {
	described := cases.Must(plain().client().Metadata(ctx, &kafka.MetadataRequest{}))
	cases.Expect([]kafka.Broker{described.Controller}, described.Brokers)
	cases.Expect(true, described.ClusterID != "")
}
