package io.ottla.broker.provision.loss;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.controller.configdef.RetentionLimits;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.DescribeLogDirsRequest;
import io.ottla.wire.message.DescribeLogDirsResponse;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A part that cannot be counted is never shown as zero. The topic has 100 records at each of the brokers 0 and 1. */
class UncertainLossTest {
    private static final long NO_LIMIT = RetentionLimits.NO_LIMIT;

    private int silentBroker = -1;
    private int timeouts;
    private long localStart;
    private ErrorCode ofSizes = ErrorCode.NONE;
    private ErrorCode ofGroups = ErrorCode.NONE;

    @Test
    void aSilentLeaderCostsOneTimeoutAndIsNamedAsACause() throws IOException {
        silentBroker = 1;

        assertThat(told(1_000, NO_LIMIT))
                .isEqualTo("It deletes up to about 40 of 100 records, written up to about 1970-01-01 00:00:59 +00:00."
                        + " More may go, since not all leaders tell their offsets."
                        + " The offsets of some groups are unknown.");
        assertThat(timeouts).isEqualTo(1);
    }

    @Test
    void hiddenSizesMakeTheCountUnknown() throws IOException {
        ofSizes = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;

        assertThat(told(NO_LIMIT, 500)).startsWith("It deletes an unknown number of records, since not all brokers");
    }

    @Test
    void aLoadingCoordinatorMayHaveUnreadRecords() throws IOException {
        ofGroups = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;

        assertThat(told(1_000, NO_LIMIT)).contains("at most 80 of 200").endsWith("some groups are unknown.");
    }

    @Test
    void theTieredPartCountsTowardsTheSize() throws IOException {
        assertThat(told(NO_LIMIT, 2_000)).isEqualTo("It deletes no record now.");

        localStart = 90;

        assertThat(told(NO_LIMIT, 2_000)).startsWith("It deletes up to about 160 of 200 records, of unknown dates.");
    }

    @Test
    void theGroupsThatLoseMostAreNamed() {
        Map<String, Long> unread =
                IntStream.rangeClosed(1, 12).boxed().collect(Collectors.toMap(i -> "g" + i, Long::valueOf));

        assertThat(new RecordLoss(12, 12, 0, unread, Set.of()).text("It", ZoneOffset.UTC))
                .contains("them: g12 (12 records), g11 (")
                .endsWith("g3 (3 records) and 2 more.");
    }

    private String told(long retentionMs, long retentionBytes) throws IOException {
        var limits = Map.of("orders", new RetentionLimits(true, retentionMs, retentionBytes));
        return LossSurvey.ofRetention((id, call) -> answer(id, call.newest()), limits, 60_000)
                .get("orders")
                .text("It", ZoneOffset.UTC);
    }

    private ApiMessage answer(int brokerId, ApiMessage request) throws IOException {
        if (brokerId == silentBroker) {
            timeouts++;
            throw new IOException("no answer in time");
        }
        return switch (request) {
            case ListOffsetsRequest offsets ->
                offsets(
                        brokerId,
                        offsets.topics().getFirst().partitions().getFirst().timestamp());
            case DescribeLogDirsRequest _ -> sizes(brokerId);
            case ListGroupsRequest _ -> new ListGroupsResponse().errorCode(ofGroups.code());
            default -> metadata();
        };
    }

    private static MetadataResponse metadata() {
        var brokers = IntStream.range(0, 2).mapToObj(id -> new MetadataResponse.MetadataResponseBroker().nodeId(id));
        var partitions = IntStream.range(0, 2)
                .mapToObj(id -> new MetadataResponse.MetadataResponsePartition()
                        .partitionIndex(id)
                        .leaderId(id));
        var topic = new MetadataResponse.MetadataResponseTopic().name("orders").partitions(partitions.toList());
        return new MetadataResponse().brokers(brokers.toList()).topics(List.of(topic));
    }

    private ListOffsetsResponse offsets(int partition, long timestamp) {
        long offset = Map.of(
                        PartitionReads.EARLIEST,
                        0L,
                        PartitionReads.EARLIEST_LOCAL,
                        localStart,
                        PartitionReads.LATEST,
                        100L)
                .getOrDefault(timestamp, 40L);
        var found = new ListOffsetsResponse.ListOffsetsPartitionResponse()
                .partitionIndex(partition)
                .offset(offset);
        var topic = new ListOffsetsResponse.ListOffsetsTopicResponse()
                .name("orders")
                .partitions(List.of(found));
        return new ListOffsetsResponse().topics(List.of(topic));
    }

    private DescribeLogDirsResponse sizes(int partition) {
        var log = new DescribeLogDirsResponse.DescribeLogDirsPartition()
                .partitionIndex(partition)
                .partitionSize(1_000);
        var topic = new DescribeLogDirsResponse.DescribeLogDirsTopic()
                .name("orders")
                .partitions(List.of(log));
        var folder = new DescribeLogDirsResponse.DescribeLogDirsResult().topics(List.of(topic));
        return new DescribeLogDirsResponse()
                .errorCode(ofSizes.code())
                .results(ofSizes == ErrorCode.NONE ? List.of(folder) : List.of());
    }
}
