package io.ottla.broker.cli.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.LeaderLoad;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.RawTaggedField;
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
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import io.ottla.wire.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import io.ottla.wire.message.ListPartitionReassignmentsResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseBroker;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The command measures three brokers in memory, in virtual time. Each leads four partitions of the topic t, and broker 1
 * leads 0, 3, 6 and 9. The user may not change settings.
 */
class MeasuredTrafficTest implements BrokerCalls, ClientClock {
    private static final int PARTITIONS = 12;
    private static final int KB = 1_000;

    private final List<List<Integer>> replicas = new ArrayList<>(IntStream.range(0, PARTITIONS)
            .mapToObj(index -> List.of(index % 3 + 1, (index + 1) % 3 + 1, (index + 2) % 3 + 1))
            .toList());
    private final List<String> output = new ArrayList<>();
    /** The bytes of a partition in a second since the start. */
    private IntBinaryOperator bytes = (partition, second) -> partition % 3 == 0 ? 140 * KB : 30 * KB;

    private String storedTopic = "t";
    private int oldBroker;
    private long failsFromMs = Long.MAX_VALUE;

    /** From this second on, the second replica of partition 4 leads. */
    private int electionSecond = Integer.MAX_VALUE;

    private long nowMs;

    private Balancer balancer() {
        return new Balancer(new ClusterAdmin(this, List.of("--profile", "prod"), 0), this, output::add);
    }

    private Plan show() throws Exception {
        return balancer().show(new Goal.Even());
    }

    @Test
    void thePlanShowsEachBrokersShareBeforeAndAfter() throws Exception {
        Plan plan = show();

        assertThat(output)
                .contains("The steady traffic is 800.0 kB/s, written and read.")
                .anyMatch(line -> line.matches("1 .* 4 -> 2 .* 70.0 % -> 35.0 % .*"));
        assertThat(plan.toJson().toString())
                .contains("\"traffic\":\"measured\"", "\"hotPartitions\":[]", "\"bytesPerSecond\":560000");
    }

    @Test
    void anIdleClusterIsLeftAloneAfterTheFirstPeriod() throws Exception {
        bytes = (partition, second) -> partition == 0 ? KB : 0;

        assertThat(show().traffic()).isEqualTo(Traffic.Kind.QUIET);
        assertThat(output.getLast()).isEqualTo("Nothing to do.");
        assertThat(nowMs).isEqualTo(Goal.Even.USUAL_MEASURE_MS / 10);
    }

    @Test
    void aBurstOnAnIdleClusterIsLeftAlone() throws Exception {
        bytes = (partition, second) -> partition % 3 == 0 && second < 9 ? 50_000 * KB : 0;

        assertThat(show().traffic()).isEqualTo(Traffic.Kind.QUIET);
        assertThat(output.getLast()).isEqualTo("Nothing to do.");
    }

    @Test
    void aBurstOnTopOfEvenTrafficIsLeftAlone() throws Exception {
        bytes = (partition, second) -> partition % 3 == 0 && second > 5 && second < 12 ? 50_000 * KB : 100 * KB;

        Plan plan = show();

        assertThat(plan.before().layout().bytesPerSecond()).isEqualTo(1_200 * KB);
        assertThat(plan.moves()).isEmpty();
    }

    /** Three periods have about 1.5 times the usual traffic: broker 3 a little less, and the other brokers a little more. */
    @Test
    void aProducerOfUnevenSpeedChangesNoBrokersShare() throws Exception {
        bytes = (partition, second) -> second < 14 ? 100 * KB : partition % 3 == 2 ? 149 * KB : 151 * KB;

        assertThat(show().before().layout().bytesPerSecondByLeader().values()).containsOnly(400L * KB);
    }

    @Test
    void partitionsThatTakeTurnsCountInFull() throws Exception {
        bytes = (partition, second) -> second / 2 % 4 == partition / 3 ? 400 * KB : 0;

        assertThat(show().before().layout().bytesPerSecond()).isEqualTo(1_200 * KB);
    }

    @Test
    void aHotPartitionIsNamedWithTheCommandThatExplainsIt() throws Exception {
        bytes = (partition, second) -> partition == 4 ? 890 * KB : 10 * KB;

        assertThat(show().toJson().toString()).contains("\"hotPartitions\":[{\"topic\":\"t\",\"partition\":4,");
        assertThat(output.getLast())
                .startsWith("Too hot to balance: t-4")
                .contains("89.0 %", "'ottla hot --topic=t --profile prod'");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 8, 10, 13})
    void aPartitionWhoseLeaderChangesCountsInFullAndOnce(int second) throws Exception {
        bytes = (partition, any) -> partition == 4 ? 200 * KB : partition % 3 == 2 ? 150 * KB : 10 * KB;
        electionSecond = second;

        assertThat(show().before().layout().bytesPerSecond()).isEqualTo(870 * KB);
    }

    @Test
    void aBrokerThatStaysBusyIsNamed() throws Exception {
        bytes = (partition, second) -> partition < 4 ? 250 * KB : 0;

        assertThat(show().moves()).isEmpty();
        assertThat(output.getLast()).startsWith("Broker 1 keeps 50.0 % of the traffic.");
    }

    @Test
    void aBrokerWithoutCountersIsNamedAtOnce() throws Exception {
        oldBroker = 2;

        assertUnmeasured("before 1.4.0 do not report it (broker 2)");
        assertThat(nowMs).isZero();
    }

    @Test
    void trafficOfHiddenTopicsIsNotGuessed() throws Exception {
        storedTopic = "secret";

        assertUnmeasured("topics that you may not describe");
        assertThat(output).noneMatch(line -> line.contains("secret"));
    }

    @Test
    void aBrokerThatFailsEndsTheMeasurement() throws Exception {
        failsFromMs = 5_000;

        assertUnmeasured("connection reset");
    }

    private void assertUnmeasured(String reason) throws Exception {
        Plan plan = show();

        assertThat(plan.moves()).isEmpty();
        assertThat(plan.toJson().toString()).contains("\"traffic\":\"unknown\"", "\"bytesPerSecond\":null");
        assertThat(output).anyMatch(line -> line.startsWith("Cannot measure the traffic: ") && line.contains(reason));
    }

    @Test
    void leadersChangeWithAWarningIfTheirSurplusCannotBeStored() throws Exception {
        balancer().apply(new Goal.Even(), Optional.empty());

        assertThat(replicas).filteredOn(ids -> ids.getFirst() == 1).hasSize(2);
        assertThat(output).contains("Done.").anyMatch(line -> line.contains("a later run on an idle cluster"));
    }

    @Override
    public ApiMessage send(int brokerId, Call call) throws IOException {
        if (nowMs >= failsFromMs) {
            throw new IOException("connection reset");
        }
        return switch (call.newest()) {
            case MetadataRequest request -> metadata();
            case DescribeLogDirsRequest request -> directories(brokerId);
            case ListPartitionReassignmentsRequest request ->
                new ListPartitionReassignmentsResponse().topics(List.of());
            case AlterPartitionReassignmentsRequest request -> reassign(request);
            case DescribeClusterRequest request ->
                new DescribeClusterResponse().clusterId("c").brokers(List.of());
            case IncrementalAlterConfigsRequest request -> refuse(request);
            default -> new DescribeConfigsResponse().results(List.of());
        };
    }

    private ApiMessage metadata() {
        List<MetadataResponsePartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new MetadataResponsePartition()
                        .partitionIndex(index)
                        .leaderId(replicas.get(index).getFirst())
                        .replicaNodes(replicas.get(index))
                        .isrNodes(replicas.get(index)))
                .toList();
        return new MetadataResponse()
                .brokers(IntStream.rangeClosed(1, 3)
                        .mapToObj(id -> new MetadataResponseBroker().nodeId(id))
                        .toList())
                .topics(List.of(new MetadataResponseTopic().name("t").partitions(partitions)));
    }

    private ApiMessage directories(int brokerId) {
        List<DescribeLogDirsPartition> logs = IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new DescribeLogDirsPartition()
                        .partitionIndex(index)
                        .unknownTaggedFields(fields(
                                brokerId,
                                IntStream.range(0, (int) (nowMs / 1_000))
                                        .filter(second -> leaderOf(index, second) == brokerId)
                                        .mapToLong(second -> bytes.applyAsInt(index, second))
                                        .sum())))
                .toList();
        return new DescribeLogDirsResponse()
                .results(List.of(new DescribeLogDirsResult()
                        .usableBytes(KB)
                        .unknownTaggedFields(fields(brokerId, 0))
                        .topics(List.of(
                                new DescribeLogDirsTopic().name(storedTopic).partitions(logs)))));
    }

    private int leaderOf(int partition, int second) {
        return replicas.get(partition).get(partition == 4 && second >= electionSecond ? 1 : 0);
    }

    private List<RawTaggedField> fields(int brokerId, long value) {
        return brokerId == oldBroker ? List.of() : LeaderLoad.fields(value);
    }

    private ApiMessage reassign(AlterPartitionReassignmentsRequest request) {
        request.topics().getFirst().partitions().forEach(each -> replicas.set(each.partitionIndex(), each.replicas()));
        return new AlterPartitionReassignmentsResponse().responses(List.of());
    }

    private static ApiMessage refuse(IncrementalAlterConfigsRequest request) {
        return new IncrementalAlterConfigsResponse()
                .responses(request.resources().stream()
                        .map(each -> new AlterConfigsResourceResponse()
                                .resourceType(each.resourceType())
                                .resourceName(each.resourceName())
                                .errorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()))
                        .toList());
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public long steadyMs() {
        return nowMs;
    }

    @Override
    public void sleep(long ms) {
        nowMs += Math.max(0, ms);
    }
}
