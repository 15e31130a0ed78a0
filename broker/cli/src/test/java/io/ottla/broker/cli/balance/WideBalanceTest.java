package io.ottla.broker.cli.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AlterPartitionReassignmentsRequest;
import io.ottla.wire.message.AlterPartitionReassignmentsResponse;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeLogDirsRequest;
import io.ottla.wire.message.DescribeLogDirsResponse;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import io.ottla.wire.message.ElectLeadersRequest;
import io.ottla.wire.message.ElectLeadersResponse;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import io.ottla.wire.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import io.ottla.wire.message.ListPartitionReassignmentsResponse;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseBroker;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The command against a cluster in memory, in three racks. Each partition has two replicas in one rack. */
class WideBalanceTest {
    private static final int PARTITIONS_A_TOPIC = 10;

    /** A reassignment ends at the first or second question for it, and its first replica then leads. */
    private static final class Cluster implements BrokerCalls, ClientClock {
        final int brokers;
        final Map<String, List<List<Integer>>> topics = new TreeMap<>();
        final Map<TopicPartition, List<Integer>> moving = new TreeMap<>();
        final List<String> output = new ArrayList<>();
        long usableBytes = Long.MAX_VALUE;
        Optional<Long> bytesPerSecond = Optional.empty();
        final Set<String> throttledTopics = new TreeSet<>();
        int requestsForTopicSettings;
        /** Counts the requests, and the brokers, partitions and logs in their responses. */
        long work;

        Cluster(int brokers, int partitions) {
            this.brokers = brokers;
            Random random = new Random(1);
            for (int index = 0; index < partitions; index++) {
                int first = random.nextInt(brokers);
                topics.computeIfAbsent("t" + index / PARTITIONS_A_TOPIC, any -> new ArrayList<>())
                        .add(List.of(first, (first + 3) % brokers, (first + 1) % brokers));
            }
        }

        Plan balance() throws Exception {
            return new Balancer(new ClusterAdmin(this, List.of(), 0), this, output::add)
                    .apply(new Goal.Even(), bytesPerSecond);
        }

        @Override
        public ApiMessage send(int brokerId, Call call) {
            work++;
            return switch (call.newest()) {
                case MetadataRequest request -> metadata(request);
                case DescribeLogDirsRequest request -> folders(brokerId, request);
                case ListPartitionReassignmentsRequest request -> ongoing();
                case AlterPartitionReassignmentsRequest request -> begin(request);
                case DescribeClusterRequest request ->
                    new DescribeClusterResponse().clusterId("c").brokers(List.of());
                case ElectLeadersRequest request -> new ElectLeadersResponse().replicaElectionResults(List.of());
                case IncrementalAlterConfigsRequest request -> configure(request);
                default -> new DescribeConfigsResponse().results(List.of());
            };
        }

        private ApiMessage metadata(MetadataRequest request) {
            Stream<String> names = request.topics() == null
                    ? topics.keySet().stream()
                    : request.topics().stream().map(topic -> topic.name());
            work += brokers;
            return new MetadataResponse()
                    .brokers(IntStream.range(0, brokers)
                            .mapToObj(id ->
                                    new MetadataResponseBroker().nodeId(id).rack("r" + id % 3))
                            .toList())
                    .topics(names.map(this::topic).toList());
        }

        private MetadataResponseTopic topic(String name) {
            List<MetadataResponsePartition> partitions = new ArrayList<>();
            for (List<Integer> replicas : topics.get(name)) {
                partitions.add(new MetadataResponsePartition()
                        .partitionIndex(partitions.size())
                        .leaderId(replicas.getFirst())
                        .replicaNodes(replicas)
                        .isrNodes(replicas));
            }
            work += partitions.size();
            return new MetadataResponseTopic().name(name).partitions(partitions);
        }

        private ApiMessage folders(int brokerId, DescribeLogDirsRequest request) {
            Stream<String> names = request.topics() == null
                    ? topics.keySet().stream()
                    : request.topics().stream().map(topic -> topic.topic());
            List<DescribeLogDirsTopic> stored = names.map(name -> new DescribeLogDirsTopic()
                            .name(name)
                            .partitions(IntStream.range(0, topics.get(name).size())
                                    .filter(index -> topics.get(name).get(index).contains(brokerId))
                                    .mapToObj(index -> new DescribeLogDirsPartition()
                                            .partitionIndex(index)
                                            .partitionSize(1))
                                    .toList()))
                    .toList();
            stored.forEach(topic -> work += topic.partitions().size());
            return new DescribeLogDirsResponse()
                    .results(List.of(
                            new DescribeLogDirsResult().usableBytes(usableBytes).topics(stored)));
        }

        private ApiMessage begin(AlterPartitionReassignmentsRequest request) {
            request.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> moving.put(
                                    new TopicPartition(topic.name(), each.partitionIndex()), each.replicas())));
            return new AlterPartitionReassignmentsResponse().responses(List.of());
        }

        private ApiMessage configure(IncrementalAlterConfigsRequest request) {
            List<AlterConfigsResourceResponse> responses = new ArrayList<>();
            for (var each : request.resources()) {
                if (each.configs().getFirst().value() == null) {
                    throttledTopics.remove(each.resourceName());
                } else if (topics.containsKey(each.resourceName())) {
                    throttledTopics.add(each.resourceName());
                }
                responses.add(new AlterConfigsResourceResponse()
                        .resourceType(each.resourceType())
                        .resourceName(each.resourceName()));
            }
            if (topics.containsKey(responses.getFirst().resourceName())) {
                requestsForTopicSettings++;
            }
            return new IncrementalAlterConfigsResponse().responses(responses);
        }

        private ApiMessage ongoing() {
            List<OngoingTopicReassignment> left = new ArrayList<>();
            for (TopicPartition name : List.copyOf(moving.keySet())) {
                if (++work % 2 == 0) {
                    topics.get(name.topic()).set(name.partition(), moving.remove(name));
                } else {
                    var own = new OngoingPartitionReassignment()
                            .partitionIndex(name.partition())
                            .replicas(moving.get(name))
                            .addingReplicas(List.of())
                            .removingReplicas(List.of());
                    left.add(new OngoingTopicReassignment().name(name.topic()).partitions(List.of(own)));
                }
            }
            return new ListPartitionReassignmentsResponse().topics(left);
        }

        @Override
        public long nowMs() {
            return work;
        }

        @Override
        public long steadyMs() {
            return work;
        }

        @Override
        public void sleep(long ms) {
            work++;
        }
    }

    private static long workForEachMove(int brokers, int partitions) throws Exception {
        Cluster cluster = new Cluster(brokers, partitions);
        int moves = cluster.balance().moves().size();
        long work = cluster.work;

        assertThat(moves).isEqualTo(partitions);
        assertThat(cluster.output.getLast()).isEqualTo("Done.");
        assertThat(cluster.balance().moves()).isEmpty();
        return work / moves;
    }

    @Test
    void aMoveTakesNoMoreWorkInAClusterOfTenTimesTheSize() throws Exception {
        assertThat(workForEachMove(99, 5_000))
                .isLessThan(2 * workForEachMove(9, 500))
                .isLessThan(8 * PARTITIONS_A_TOPIC);
    }

    @Test
    void theThrottlesOfManyTopicsShareTheirRequests() throws Exception {
        Cluster cluster = new Cluster(30, 2_000);
        cluster.bytesPerSecond = Optional.of(1_000L);
        cluster.balance();

        assertThat(cluster.requestsForTopicSettings).isBetween(1, 2 * cluster.topics.size());
        assertThat(cluster.throttledTopics).isEmpty();
    }

    @Test
    void partitionsThatFitNoOtherRackAreNamedUntilThereIsRoom() throws Exception {
        Cluster cluster = new Cluster(6, 10);
        cluster.usableBytes = 0;
        assertThat(cluster.balance().toJson().toString()).contains("\"unspread\":10");
        assertThat(cluster.output.getLast()).startsWith("Still not spread over the racks: t0-0 and 9 more.");

        cluster.usableBytes = 100;
        assertThat(cluster.balance().toJson().toString()).contains("\"unspread\":0");
        assertThat(cluster.output.getLast()).isEqualTo("Done.");
    }
}
