package io.ottla.broker.control.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.ActiveController;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.partition.AssignReplicasToDirs;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how a broker reports to the controller which data folders hold its replicas. */
class DirectoryReportsTest {
    private static final Uuid DIRECTORY = new Uuid(1, 2);

    private final Shard shard = new Shard(0, 1 << 10);
    private final List<AssignReplicasToDirs> received = new ArrayList<>();
    private Optional<ErrorCode> refusal = Optional.empty();
    private long nowMs = 1_000_000;

    private final DirectoryReports reports =
            new DirectoryReports(shard, BrokerCommands.to(new RecordingController()), 1, () -> 7);

    private final class RecordingController implements ActiveController {
        @Override
        @SuppressWarnings("unchecked")
        public <R> void submit(Command<R> command, CommandReply<R> reply) {
            AssignReplicasToDirs report = (AssignReplicasToDirs) command;
            received.add(report);
            if (refusal.isPresent()) {
                reply.refused(new ApiError(refusal.get(), null));
            } else {
                reply.done((R) Collections.nCopies(report.assignments().size(), ErrorCode.NONE));
            }
        }
    }

    private void pass(long ms) {
        nowMs += ms;
        while (shard.turn(nowMs) > 0) {
            // Until there is no more to do at this time.
        }
    }

    private static List<Assignment> replicas(int count) {
        return IntStream.range(0, count)
                .mapToObj(partition -> new Assignment(DIRECTORY, new Uuid(3, 4), partition))
                .toList();
    }

    @Test
    void aLargeReportIsSentInSeveralRequests() {
        List<Assignment> all = replicas(DirectoryReports.REPLICAS_MAX + 1);
        reports.report(all);
        pass(0);

        assertThat(received)
                .extracting(report -> report.assignments().size())
                .containsExactly(DirectoryReports.REPLICAS_MAX, 1);
        assertThat(received.getFirst().brokerEpoch()).isEqualTo(7);
        assertThat(received).flatExtracting(AssignReplicasToDirs::assignments).isEqualTo(all);
    }

    @Test
    void aReplicaThatHasMovedTwiceIsInTwoRequests() {
        Assignment moved = replicas(1).getFirst();
        Assignment movedAgain = new Assignment(new Uuid(8, 9), moved.topicId(), moved.partitionId());
        reports.report(List.of(moved, movedAgain));
        pass(0);

        assertThat(received)
                .extracting(AssignReplicasToDirs::assignments)
                .containsExactly(List.of(moved), List.of(movedAgain));
    }

    @Test
    void aReportIsRepeatedUntilTheControllerHasTakenIt() {
        refusal = Optional.of(ErrorCode.REQUEST_TIMED_OUT);
        reports.report(replicas(1));
        pass(0);
        pass(DirectoryReports.RETRY_MS - 1);
        assertThat(received).hasSize(1);

        refusal = Optional.empty();
        pass(1);
        pass(10L * DirectoryReports.RETRY_MS);
        assertThat(received).hasSize(2);
    }

    /** Otherwise, the controller could conclude that a replica which has just moved has lost its records. */
    @Test
    void theFailureOfAFolderWaitsForAllReports() {
        List<String> told = new ArrayList<>();
        refusal = Optional.of(ErrorCode.REQUEST_TIMED_OUT);
        reports.report(replicas(1));
        reports.whenTaken(() -> told.add("failure"));
        pass(0);
        assertThat(told).isEmpty();

        refusal = Optional.empty();
        pass(DirectoryReports.RETRY_MS);
        assertThat(told).containsExactly("failure");
        pass(10L * DirectoryReports.RETRY_MS);
        assertThat(told).hasSize(1);
    }

    @Test
    void aReportThatTheClusterDoesNotSupportIsSentOnce() {
        refusal = Optional.of(ErrorCode.UNSUPPORTED_VERSION);
        reports.report(replicas(1));
        pass(0);
        pass(10L * DirectoryReports.RETRY_MS);

        assertThat(received).hasSize(1);
    }
}
