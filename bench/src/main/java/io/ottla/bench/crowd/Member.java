package io.ottla.bench.crowd;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import org.HdrHistogram.Recorder;

/**
 * The only member of a group. It commits the offsets of three partitions each second, and sends a heartbeat before each
 * third commit. At each new coordinator, it first checks that its last commit is still there.
 */
final class Member implements Runnable {
    static final String TOPIC = "committed";
    static final int PARTITIONS = 3;

    private static final int FIND_VERSION = 3;
    private static final int COMMIT_VERSION = 9;
    private static final int FETCH_VERSION = 7;
    private static final int COMMIT_EVERY_MS = 1_000;
    private static final int COMMITS_A_HEARTBEAT = 3;

    private final Membership membership;
    private final InetSocketAddress bootstrap;
    private final Tally tally;

    /** The connection to the bootstrap node; null if there is none. */
    private Line finder;

    private long committed = -1;
    private int failures;

    /** When the last successful commit was sent. */
    private volatile long committedNs = System.nanoTime();

    /** What all members count together. */
    record Tally(Recorder commitsMicros, AtomicInteger rejoins, AtomicInteger lostCommits) {}

    /** @param bootstrap a node that stays */
    Member(Membership membership, InetSocketAddress bootstrap, Tally tally) {
        this.membership = membership;
        this.bootstrap = bootstrap;
        this.tally = tally;
    }

    static FindCoordinatorResponse find(Line line, String group) throws IOException {
        return FindCoordinatorResponse.read(
                line.ask(ApiKey.FIND_COORDINATOR, FIND_VERSION, new FindCoordinatorRequest().key(group)), FIND_VERSION);
    }

    boolean hasCommittedSince(long sinceNs) {
        return committedNs - sinceNs > 0;
    }

    /** Runs until the thread is interrupted. */
    @Override
    public void run() {
        try {
            Thread.sleep(ThreadLocalRandom.current().nextInt(COMMIT_EVERY_MS));
            while (true) {
                try (Line line = Line.open(SocketFactory.getDefault(), coordinator())) {
                    checkLastCommit(line);
                    work(line);
                } catch (IOException mustFindItAgain) {
                    Line.backOff(failures++);
                }
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        } finally {
            closeFinder();
        }
    }

    private InetSocketAddress coordinator() throws IOException {
        try {
            if (finder == null) {
                finder = Line.open(SocketFactory.getDefault(), bootstrap);
            }
            FindCoordinatorResponse found = find(finder, membership.group);
            if (found.errorCode() == ErrorCode.NONE.code()) {
                return new InetSocketAddress(found.host(), found.port());
            }
        } catch (IOException e) {
            closeFinder();
        }
        throw new IOException("no coordinator is known");
    }

    private void closeFinder() {
        if (finder != null) {
            finder.close();
            finder = null;
        }
    }

    private void checkLastCommit(Line line) throws IOException {
        var request = new OffsetFetchRequest()
                .groupId(membership.group)
                .topics(List.of(new OffsetFetchRequest.OffsetFetchRequestTopic()
                        .name(TOPIC)
                        .partitionIndexes(List.of(0))));
        var response = OffsetFetchResponse.read(line.ask(ApiKey.OFFSET_FETCH, FETCH_VERSION, request), FETCH_VERSION);
        check(ErrorCode.forCode(response.errorCode()));
        var stored = response.topics().getFirst().partitions().getFirst();
        check(ErrorCode.forCode(stored.errorCode()));
        if (stored.committedOffset() < committed) {
            tally.lostCommits().incrementAndGet();
        }
    }

    private void work(Line line) throws IOException, InterruptedException {
        for (int count = 0; ; count++) {
            if (count % COMMITS_A_HEARTBEAT == 0) {
                check(membership.beat(line));
            }
            long startNs = System.nanoTime();
            check(commit(line, committed + 1));
            long tookMicros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNs);
            tally.commitsMicros().recordValue(tookMicros);
            committed++;
            committedNs = startNs;
            failures = 0;
            // Members that were held up together drift apart again.
            Thread.sleep(ThreadLocalRandom.current().nextInt(COMMIT_EVERY_MS / 2, COMMIT_EVERY_MS * 3 / 2));
        }
    }

    private ErrorCode commit(Line line, long offset) throws IOException {
        List<OffsetCommitRequestPartition> offsets = IntStream.range(0, PARTITIONS)
                .mapToObj(index ->
                        new OffsetCommitRequestPartition().partitionIndex(index).committedOffset(offset))
                .toList();
        var request = new OffsetCommitRequest()
                .groupId(membership.group)
                .memberId(membership.id)
                .generationIdOrMemberEpoch(membership.epoch)
                .topics(List.of(new OffsetCommitRequest.OffsetCommitRequestTopic()
                        .name(TOPIC)
                        .partitions(offsets)));
        var response =
                OffsetCommitResponse.read(line.ask(ApiKey.OFFSET_COMMIT, COMMIT_VERSION, request), COMMIT_VERSION);
        return ErrorCode.forCode(
                response.topics().getFirst().partitions().getFirst().errorCode());
    }

    private void check(ErrorCode error) throws IOException {
        if (error == ErrorCode.UNKNOWN_MEMBER_ID
                || error == ErrorCode.FENCED_MEMBER_EPOCH
                || error == ErrorCode.ILLEGAL_GENERATION
                || error == ErrorCode.REBALANCE_IN_PROGRESS) {
            tally.rejoins().incrementAndGet();
            membership.epoch = 0;
        }
        if (error != ErrorCode.NONE) {
            throw new IOException(error.text());
        }
    }
}
