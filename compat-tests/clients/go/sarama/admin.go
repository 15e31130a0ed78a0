package main

import (
	"../cases"
	"github.com/IBM/sarama"
)

func newAdmin() sarama.ClusterAdmin {
	s := plain()
	return cases.Must(sarama.NewClusterAdmin(s.brokers(), s.Config))
}

func withAdmin(use func(sarama.ClusterAdmin)) func() {
	return func() {
		admin := newAdmin()
		defer admin.Close()
		use(admin)
	}
}

// listedPartitions returns 0 for a topic that does not exist.
func listedPartitions(admin sarama.ClusterAdmin, topic string) int32 {
	return cases.Must(admin.ListTopics())[topic].NumPartitions
}

func topics(admin sarama.ClusterAdmin) {
	created := topic("deleted", 3)
	cases.Expect(3, listedPartitions(admin, created))
	cases.Check(admin.DeleteTopic(created))
	cases.Soon("the topic to be gone", func() bool {
		return cases.Must(admin.DescribeTopics([]string{created}))[0].Err == sarama.ErrUnknownTopicOrPartition
	})
}

func partitions(admin sarama.ClusterAdmin) {
	created := topic("more partitions", 1)
	cases.Check(admin.CreatePartitions(created, 3, nil, false))
	cases.Soon("three partitions", func() bool { return listedPartitions(admin, created) == 3 })
}

func config(admin sarama.ClusterAdmin, topic, key string) string {
	resource := sarama.ConfigResource{Type: sarama.TopicResource, Name: topic, ConfigNames: []string{key}}
	return cases.Must(admin.DescribeConfig(resource))[0].Value
}

func configs(admin sarama.ClusterAdmin) {
	cases.Expect("delete", config(admin, topic("configs", 1), "cleanup.policy"))
}

func alteredConfigs(admin sarama.ClusterAdmin) {
	created, value := topic("altered configs", 1), "12345"
	cases.Check(admin.AlterConfig(sarama.TopicResource, created, map[string]*string{"retention.ms": &value}, false))
	cases.Soon("the new value", func() bool { return config(admin, created, "retention.ms") == value })
}

func incrementalConfigs(admin sarama.ClusterAdmin) {
	needsProtocol(sarama.V2_3_0_0)
	created, value := topic("incremental configs", 1), "12345"
	changes := map[string]sarama.IncrementalAlterConfigsEntry{
		"retention.ms": {Operation: sarama.IncrementalAlterConfigsOperationSet, Value: &value},
	}
	cases.Check(admin.IncrementalAlterConfig(sarama.TopicResource, created, changes, false))
	cases.Soon("the new value", func() bool { return config(admin, created, "retention.ms") == value })
}

func deletedRecords(admin sarama.ClusterAdmin) {
	created := topic("deleted records", 1)
	plain().send(created, cases.Values(10)...)
	cases.Check(admin.DeleteRecords(created, map[int32]int64{0: 4}))
	cases.Expect(4, offsetAt(created, sarama.OffsetOldest))
}

func groups(admin sarama.ClusterAdmin) {
	created, group := topic("listed", 1), cases.Name("listed")
	reader := plain().join(group, created)
	cases.Soon("a partition", func() bool { return reader.assigned.Load() == 1 })
	cases.Expect("consumer", cases.Must(admin.ListConsumerGroups())[group])
	described := cases.Must(admin.DescribeConsumerGroups([]string{group}))[0]
	cases.Expect("Stable", described.State)
	cases.Expect(1, len(described.Members))
	reader.leave()
	cases.Check(admin.DeleteConsumerGroup(group))
	cases.Expect("", cases.Must(admin.ListConsumerGroups())[group])
}

func cluster(admin sarama.ClusterAdmin) {
	brokers, controllerID, err := admin.DescribeCluster()
	cases.Check(err)
	cases.Expect(1, len(brokers))
	cases.Expect(cases.Bootstrap, brokers[0].Addr())
	cases.Expect(brokers[0].ID(), controllerID)
}
