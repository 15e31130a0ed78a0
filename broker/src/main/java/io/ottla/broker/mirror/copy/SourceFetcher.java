package io.ottla.broker.mirror.copy;

import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.BackgroundWrites;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Fetches the partitions of one shard that one broker of the source leads. Has one request open at a time. Owned by the shard. */
final class SourceFetcher {
    private static final int WAIT_MS = 500;

    /** The pause of a partition that waits for its disk or followers. A fetch waits no longer meanwhile. */
    private static final int SHORT_WAIT_MS = 20;

    /** The version of Fetch in Kafka 4.0. Brokers with later ones keep the last batch of a compacted log. */
    private static final int LAST_VERSION_WITH_GAPS_AT_END = 17;

    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    final PeerAddress address;
    private final ShardCopier copier;
    private final ShardTurn turn;
    private final SourceSession session = new SourceSession();
    private final Set<Copy> members = new LinkedHashSet<>();
    private final Set<Copy> toLocate = new LinkedHashSet<>();
    private final Set<Copy> waiting = new LinkedHashSet<>();

    /** The partitions of the last answer, until their records are written. */
    private final List<Copy> answered = new ArrayList<>();

    /** True during a request, and during a pause after it. */
    private boolean isBusy;

    private boolean isLookDue;

    /** The time of day at which the last answered fetch was sent. */
    private OptionalLong seenMs = OptionalLong.empty();

    SourceFetcher(PeerAddress address, ShardCopier copier, ShardTurn turn) {
        this.address = address;
        this.copier = copier;
        this.turn = turn;
    }

    void add(Copy copy) {
        copy.fetcher = this;
        members.add(copy);
        toLocate.add(copy);
        turn.atEndOfBurst(this::goOn);
    }

    void remove(Copy copy) {
        copy.fetcher = null;
        members.remove(copy);
        toLocate.remove(copy);
        waiting.remove(copy);
        session.exclude(copy);
    }

    boolean isIdle() {
        return members.isEmpty() && !isBusy;
    }

    /** The time at which the source last confirmed the end of a partition. It leaves out those that are unchanged. */
    OptionalLong seenMs(Copy copy) {
        return waiting.contains(copy) ? OptionalLong.empty() : seenMs;
    }

    /** Runs after the table has written the staged batches. */
    private void goOn(ShardTurn unused) {
        for (Copy copy : answered) {
            BackgroundWrites writes = copy.partition.log().writes();
            if (writes.borrowsBuffers()) {
                writes.copyBorrowed();
            }
            askAgain(copy);
        }
        answered.clear();
        if (isBusy) {
            return;
        }
        if (!toLocate.isEmpty()) {
            locate(List.copyOf(toLocate));
        } else if (!session.isEmpty()) {
            isBusy = true;
            long sentMs = turn.nowMs();
            copier.freeAnswers(address);
            copier.call(
                    address,
                    session.next(waiting.isEmpty() ? WAIT_MS : SHORT_WAIT_MS, copier.answerBytesMax()),
                    outcome -> fetched(outcome, sentMs));
        }
    }

    private void askAgain(Copy copy) {
        if (!members.contains(copy) || toLocate.contains(copy)) {
            return;
        }
        if (!copy.mustWait()) {
            waiting.remove(copy);
            session.include(copy);
            return;
        }
        session.exclude(copy);
        waiting.add(copy);
        if (!isLookDue) {
            isLookDue = true;
            turn.timers().at(turn.nowMs() + SHORT_WAIT_MS, nowMs -> {
                isLookDue = false;
                answered.addAll(waiting);
                turn.atEndOfBurst(this::goOn);
            });
        }
    }

    private void locate(List<Copy> copies) {
        isBusy = true;
        Map<TopicPartition, Integer> epochs = new TreeMap<>();
        copies.forEach(copy -> epochs.put(copy.name(), copy.sourceEpoch));
        ListOffsetsRequest request = PartitionReads.request(epochs, PartitionReads.EARLIEST);
        var call = new PeerCall<>(
                ApiKey.LIST_OFFSETS,
                ApiKey.LIST_OFFSETS.versions(),
                version -> request,
                ListOffsetsResponse::read,
                SourceCluster.TIMEOUT_MS);
        copier.call(address, call, outcome -> {
            if (outcome instanceof Outcome.Answered<ListOffsetsResponse> answer) {
                Map<TopicPartition, Reply<Long>> starts = PartitionReads.offsetsIn(answer.response());
                copies.stream().filter(toLocate::remove).forEach(copy -> located(copy, starts.get(copy.name())));
                endRequest(answer.response().throttleTimeMs());
            } else {
                failAll(SourceCluster.describe(address, outcome));
            }
        });
    }

    private void located(Copy copy, Reply<Long> start) {
        if (start == null || !start.isOk() || start.value() < 0) {
            copier.setBack(
                    copy, new Setback.Fault("the source answers " + (start == null ? "nothing" : start.error())));
        } else if (copier.attempt(copy, () -> copy.located(start.value(), turn.steadyMs()))) {
            session.begin(copy);
        }
    }

    private void fetched(Outcome<FetchResponse> outcome, long sentMs) {
        if (!(outcome instanceof Outcome.Answered<FetchResponse> answer)) {
            failAll(SourceCluster.describe(address, outcome));
            return;
        }
        FetchResponse response = answer.response();
        if (response.errorCode() != ErrorCode.NONE.code()) {
            // A restart may have ended the session, and may have cost the source records.
            failAll("the source answers " + ErrorCode.forCode(response.errorCode()));
            return;
        }
        // A throttled client gets an answer without partitions.
        boolean isThrottled =
                response.throttleTimeMs() > 0 && response.responses().isEmpty();
        session.answered(response.sessionId());
        seenMs = isThrottled ? seenMs : OptionalLong.of(sentMs);
        long bytes = 0;
        for (var topic : response.responses()) {
            for (FetchResponse.PartitionData data : topic.partitions()) {
                ByteBuffer records = data.records() instanceof BufferRecords inMemory ? inMemory.buffer() : NO_RECORDS;
                bytes += records.remaining();
                session.find(topic, data.partitionIndex()).ifPresent(copy -> {
                    answered.add(copy);
                    copier.attempt(copy, () -> copy.take(data, records, turn.nowMs()));
                });
            }
        }
        if (bytes == 0 && response.throttleTimeMs() == 0 && answer.version() <= LAST_VERSION_WITH_GAPS_AT_END) {
            closeGaps();
        }
        endRequest(Math.max(response.throttleTimeMs(), copier.pauseAfter(bytes)));
    }

    private void closeGaps() {
        for (Copy copy : session.copies()) {
            if (session.isAsked(copy) && copy.seemsToEndInGap()) {
                answered.add(copy);
                copier.attempt(copy, () -> copy.closeGap(turn.nowMs()));
            }
        }
    }

    private void failAll(String reason) {
        session.lose();
        List.copyOf(members).forEach(copy -> copier.setBack(copy, new Setback.Fault(reason)));
        endRequest(0);
    }

    private void endRequest(long pauseMs) {
        isBusy = pauseMs > 0;
        if (isBusy) {
            turn.timers().at(turn.nowMs() + pauseMs, nowMs -> endRequest(0));
        }
        turn.atEndOfBurst(this::goOn);
    }
}
