/**
 * Runs Kafka's command line tools on Ottla and on Kafka, as an administrator does. The compatibility matrix has a cell
 * for each test in a subclass of {@link io.ottla.compat.tools.ToolTest}.
 *
 * <p>The main classes of Kafka's jars {@code kafka-tools} and {@code kafka_2.13}, and their tests:
 *
 * <pre>
 * AclCommand                                    SecurityToolsTest
 * BrokerApiVersionsCommand, ClusterTool,        ClusterToolsTest
 *   LogDirsCommand, MetadataQuorumCommand
 * ClientCompatibilityTest                       ClientCompatibilityTest
 * ClientMetricsCommand                          ClientMetricsCommandTest
 * ConfigCommand                                 ConfigCommandTest, QuotaCommandTest,
 *                                                 SecurityToolsTest, groups.GroupConfigCommandTest
 * ConsoleConsumer, ConsoleProducer              ConsoleClientsTest, groups.ConsoleGroupTest
 * ConsoleShareConsumer, ShareGroupCommand,      ShareToolsTest, cluster.ShareToolsKillTest
 *   ShareConsumerPerformance, VerifiableShareConsumer
 * ConsumerGroupCommand, GroupsCommand           groups.ConsumerGroupCommandTest, groups.ResetOffsetsTest
 * ConsumerPerformance, EndToEndLatency          PerformanceToolsTest
 * DelegationTokenCommand                        DelegationTokenCommandTest, SecurityToolsTest
 * DeleteRecordsCommand, GetOffsetShell          OffsetToolsTest
 * DumpLogSegments                               formats.DumpedFilesTest, formats.DumpedOffsetsTest,
 *                                                 formats.DumpedTransactionsTest
 * FeatureCommand                                FeatureChangeTest, ReleaseUpgradeTest
 * LeaderElectionCommand                         LeaderElectionTest
 * LogCompactionTester                           LogCompactionTesterTest
 * ProducerPerformance                           ProducerPerformanceTest
 * ReassignPartitionsCommand                     disk.ReassignedReplicaTest
 * ReplicaVerificationTool                       ReplicaVerificationTest
 * StreamsGroupCommand                           StreamsGroupCommandTest
 * StreamsResetter                               StreamsResetterTest
 * TopicCommand                                  TopicCommandTest
 * TransactionalMessageCopier                    transactions.MessageCopierTest
 * TransactionsCommand                           transactions.TransactionToolsTest
 * VerifiableConsumer, VerifiableProducer        groups.VerifiableClientsTest
 *
 * without a test, since they need no broker: ConnectPluginPath, JmxTool, OAuthCompatibilityTool,
 *   StorageTool, TestRaftServer, KafkaConfig, KafkaDockerWrapper, Kafka
 *
 * without a test so far: ConnectInternalTopics
 * </pre>
 */
package io.ottla.compat.tools;
