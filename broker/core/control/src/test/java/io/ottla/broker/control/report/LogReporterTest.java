package io.ottla.broker.control.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.election.LogReport;
import io.ottla.controller.decide.election.LogSummary;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.decide.partition.ReportLogs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.log.LogTrust;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a broker reports its logs. */
final class LogReporterTest {
    private static final Uuid TOPIC = new Uuid(3, 4);
    private static final Uuid INCARNATION = new Uuid(5, 6);

    private final Shard shard = new Shard(0, 1 << 10);
    private final ImageBuilder builder = new ImageBuilder(ClusterImage.empty("cluster"));
    private final LogReporter reporter =
            new LogReporter(shard, BrokerCommands.to(this::receive), this::describe, 1, INCARNATION);

    /** The partitions of each request. */
    private final List<List<Integer>> requests = new ArrayList<>();

    private final Set<Integer> unopened = new HashSet<>();
    private ClusterImage published = builder.image();
    private ErrorCode answer = ErrorCode.NONE;
    private long nowMs = 1_000_000;

    LogReporterTest() {
        builder.apply(new TopicRecord().name("t").topicId(TOPIC));
        register(INCARNATION, false);
        addLeaderless(0, 1, 2);
    }

    @Test
    void onlyOwnLogsThatCanBeComparedAreReportedAndOnlyOnce() {
        addLeaderless(1, 1);
        addLeaderless(2, 2, 3);
        addLeaderless(3, 1, 2);
        builder.apply(change(3).leader(2));
        addLeaderless(4, 1, 2);
        builder.apply(change(4).directories(List.of(DirectoryIds.LOST, DirectoryIds.UNASSIGNED)));
        publish();
        pass(60_000);
        publish();

        assertThat(requests).containsExactly(List.of(0));
    }

    @Test
    void reportsBeginWhenThisStartOfTheBrokerIsUnfenced() {
        register(new Uuid(7, 8), false);
        publish();
        register(INCARNATION, true);
        publish();
        assertThat(requests).isEmpty();

        register(INCARNATION, false);
        publish();
        assertThat(requests).containsExactly(List.of(0));
    }

    @Test
    void aChangedPartitionIsReportedAgainAndANewControllerGetsAll() {
        addLeaderless(1, 1, 2);
        publish();
        builder.apply(change(1));
        publish();
        builder.setApplied(new OffsetAndEpoch(100, 7));
        publish();

        assertThat(requests).containsExactly(List.of(0, 1), List.of(1), List.of(0, 1));
    }

    @Test
    void manyLogsTakeSeveralRequests() {
        IntStream.rangeClosed(1, LogReporter.LOGS_MAX).forEach(partition -> addLeaderless(partition, 1, 2));
        publish();

        assertThat(requests).extracting(List::size).containsExactly(LogReporter.LOGS_MAX, 1);
    }

    @Test
    void aLogThatIsNotReadyIsReportedLater() {
        addLeaderless(1, 1, 2);
        unopened.add(0);
        publish();
        pass(LogReporter.RETRY_MS);
        unopened.clear();
        pass(LogReporter.RETRY_MS);

        assertThat(requests).containsExactly(List.of(1), List.of(0));
    }

    @ParameterizedTest
    @CsvSource({"REQUEST_TIMED_OUT, 2", "UNSUPPORTED_VERSION, 1"})
    void aRefusedReportIsRepeatedUnlessTheControllerLacksTheRequest(ErrorCode error, int attempts) {
        answer = error;
        publish();
        pass(LogReporter.RETRY_MS);

        assertThat(requests).hasSize(attempts);
    }

    private void register(Uuid incarnation, boolean fenced) {
        builder.apply(new RegisterBrokerRecord()
                .brokerId(1)
                .incarnationId(incarnation)
                .fenced(fenced));
    }

    private void addLeaderless(int partition, Integer... replicas) {
        builder.apply(new PartitionRecord()
                .topicId(TOPIC)
                .partitionId(partition)
                .replicas(List.of(replicas))
                .leader(PartitionRegistration.NO_LEADER));
    }

    private static PartitionChangeRecord change(int partition) {
        return new PartitionChangeRecord().topicId(TOPIC).partitionId(partition);
    }

    private void publish() {
        reporter.onImage(published, builder.image(), builder.takeDelta(published));
        published = builder.image();
        pass(0);
    }

    private void pass(long ms) {
        nowMs += ms;
        shard.turn(nowMs);
        while (shard.turn(nowMs) > 0) {
            // Until there is no more to do at this time.
        }
    }

    private void describe(List<PartitionId> partitions, TopicsImage topics, Consumer<List<LogReport>> then) {
        LogSummary log = new LogSummary(1, LogTrust.SURE, false, 0, 0, List.of());
        then.accept(partitions.stream()
                .filter(id -> !unopened.contains(id.partition()))
                .map(id -> new LogReport(id, id.in(topics).partitionEpoch(), log))
                .toList());
    }

    @SuppressWarnings("unchecked")
    private <R> void receive(Command<R> command, CommandReply<R> reply) {
        requests.add(((ReportLogs) command)
                .reports().stream().map(report -> report.id().partition()).toList());
        if (answer == ErrorCode.NONE) {
            reply.done((R) new ReportLogs.Done());
        } else {
            reply.refused(new ApiError(answer, null));
        }
    }
}
