package io.ottla.broker.schemas;

import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.shard.Waiting;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the topic at its leader, by fetches that wait for records. It reads the topic anew if its image may differ
 * from the log. The former image serves until then, and its ids stay used, since clients and records have them. One thread runs it, and any thread may ask it.
 */
final class TopicReader {
    private static final Logger LOG = LoggerFactory.getLogger(TopicReader.class);
    private static final int FETCH_BYTES = 1 << 20;
    private static final int POLL_MS = 10_000;
    private static final long FIRST_PAUSE_MS = 5;
    private static final long LONGEST_PAUSE_MS = 500;
    private static final long IDLE_MS = 3_600_000;

    private final SchemaEnvironment node;
    private final Brokers brokers;
    private final AtomicReference<CompletableFuture<Void>> news = new AtomicReference<>(new CompletableFuture<>());

    private volatile Reading reading = Reading.NO_TOPIC;
    private volatile long wantedMark = Mark.NONE;
    private volatile Optional<Failure> failure = Optional.empty();

    /** Null while the topic has to be read from its start. */
    private Replay replay;

    /** The leader of the last answer. */
    private Leader source = Leader.NO_TOPIC;

    /** @param sinceMs the steady time of the first in a row of failures */
    record Failure(String cause, long sinceMs) {}

    TopicReader(SchemaEnvironment node, Brokers brokers) {
        this.node = node;
        this.brokers = brokers;
    }

    Reading reading() {
        return reading;
    }

    Optional<Failure> failure() {
        return failure;
    }

    /** Lets later readings tell if a record has this {@link Mark}. */
    void watchFor(long mark) {
        wantedMark = mark;
    }

    /** Completes at the next reading or leader. */
    CompletableFuture<Void> news() {
        return news.get();
    }

    void announce() {
        news.getAndSet(new CompletableFuture<>()).complete(null);
    }

    /** Waits until this leader's log is read up to an offset. */
    Reading await(Leader leader, long endOffset, Deadline deadline) throws UnavailableException {
        while (true) {
            CompletableFuture<Void> next = news();
            Reading now = reading;
            if (now.leader().equals(leader) && now.endOffset() >= endOffset) {
                return now;
            }
            if (!node.leader().equals(leader)) {
                throw new UnavailableException("its leader has changed");
            }
            if (!deadline.awaitEnd(next)) {
                throw new UnavailableException(failure.map(Failure::cause).orElse("this broker is still reading it"));
            }
        }
    }

    /** Runs until the thread is interrupted. */
    void run(Waiting waiting) {
        long pauseMs = FIRST_PAUSE_MS;
        while (!Thread.currentThread().isInterrupted()) {
            CompletableFuture<Void> next = news();
            Leader leader = node.leader();
            try {
                boolean hasNews = tryToRead(leader, waiting);
                if (!hasNews) {
                    node.deadline(leader.hasTopic() ? pauseMs : IDLE_MS, waiting)
                            .awaitEnd(next);
                }
                pauseMs = failure.isEmpty() ? FIRST_PAUSE_MS : Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
            } catch (Refusal stopping) {
                return;
            }
        }
    }

    private boolean tryToRead(Leader leader, Waiting waiting) {
        try {
            boolean hasNews = read(leader, waiting);
            failure = Optional.empty();
            return hasNews;
        } catch (UnavailableException unavailable) {
            // Compaction may go on meanwhile, and the next replica may be compacted further.
            replay = replay != null && replay.isLoaded() ? replay : null;
            fail(unavailable.getMessage());
        } catch (Refusal stopping) {
            throw stopping;
        } catch (RuntimeException unexpected) {
            if (failure.isEmpty()) {
                LOG.error("The schema registry cannot read {}", SchemaTopic.NAME, unexpected);
            }
            replay = null;
            fail(unexpected.toString());
        }
        return false;
    }

    private void fail(String cause) {
        long sinceMs = failure.map(Failure::sinceMs).orElseGet(node.steadyMs()::getAsLong);
        failure = Optional.of(new Failure(cause, sinceMs));
    }

    /** Returns false if there was nothing to read. */
    private boolean read(Leader leader, Waiting waiting) throws UnavailableException {
        if (!leader.hasTopic()) {
            replay = null;
            if (reading.leader().hasTopic()) {
                publish(Reading.withoutTopic(reading.topic().emptied()));
            }
            return false;
        }
        leader.checkPresence();
        Deadline deadline = node.deadline(Brokers.ANSWER_TIMEOUT_MS, waiting);
        if (replay == null
                || !leader.topicId().equals(source.topicId())
                || (!replay.isLoaded() && !leader.equals(source))) {
            replay = new Replay(
                    reading.topic().emptied(),
                    brokers.offsetAt(PartitionReads.EARLIEST, leader, deadline),
                    brokers.offsetAt(PartitionReads.LATEST, leader, deadline),
                    () -> wantedMark);
            source = leader;
        }
        if (!fetch(leader, deadline) || replay.isOutrun()) {
            LOG.info("The schema registry reads {} anew, since it was truncated or compacted", SchemaTopic.NAME);
            replay = null;
            return true;
        }
        return !replay.isLoaded() || publish(replay.readingFrom(leader));
    }

    /** Returns false if the leader's log lacks records that were read. */
    private boolean fetch(Leader leader, Deadline deadline) throws UnavailableException {
        FetchRequest request = PartitionReads.fetchRequest(leader.partition(), replay.nextOffset(), FETCH_BYTES)
                .isolationLevel(Brokers.READ_COMMITTED)
                .maxWaitMs(POLL_MS)
                .minBytes(replay.isLoaded() && leader.equals(source) ? 1 : 0);
        request.topics()
                .getFirst()
                .partitions()
                .getFirst()
                .currentLeaderEpoch(leader.epoch())
                .lastFetchedEpoch(leader.equals(source) ? RecordBatch.NO_LEADER_EPOCH : replay.lastEpoch());
        CompletableFuture<FetchResponse> sent = brokers.send(leader.id(), request, FetchResponse.class);
        if (!node.leader().equals(leader)) {
            brokers.abandon();
        }
        FetchResponse response = deadline.await(sent, "broker " + leader.id() + " does not respond");
        UnavailableException.ifError(leader.id(), response.errorCode());
        if (response.responses().isEmpty()) {
            throw new UnavailableException("a quota throttles the reading");
        }
        FetchResponse.PartitionData data =
                response.responses().getFirst().partitions().getFirst();
        if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()
                || data.divergingEpoch().endOffset() >= 0
                || data.logStartOffset() > replay.startOffset()) {
            return false;
        }
        UnavailableException.ifError(leader.id(), data.errorCode());
        if (!replay.tryToConfirm(data.logStartOffset(), data.lastStableOffset())) {
            return false;
        }
        take(data);
        source = leader;
        return true;
    }

    private void take(FetchResponse.PartitionData data) throws UnavailableException {
        if (data.records() instanceof BufferRecords records && records.sizeInBytes() > 0) {
            replay.take(records.buffer(), Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
        } else if (!node.views().get().settingsOf(SchemaTopic.NAME).isTiered()) {
            // Compaction may have removed the last records.
            replay.moveTo(data.lastStableOffset(), 0);
        }
    }

    private boolean publish(Reading next) {
        if (next.equals(reading)) {
            return false;
        }
        if (reading.leader().hasTopic()
                && !reading.leader().topicId().equals(next.leader().topicId())) {
            LOG.warn(
                    "The topic {} was deleted, with {} versions of schemas. Records with their ids are unreadable until"
                            + " you import them. See docs/recovery.md",
                    SchemaTopic.NAME,
                    reading.topic().registry().catalog().versionCount());
        }
        reading = next;
        announce();
        return true;
    }
}
