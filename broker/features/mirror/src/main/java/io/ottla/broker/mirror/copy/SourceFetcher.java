package io.ottla.broker.mirror.copy;

import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.peer.FetchShares;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.append.BackgroundWrites;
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
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/** Fetches the partitions of one shard that one broker of the source leads. Has one request open at a time. Owned by the shard. */
final class SourceFetcher {
    private static final int WAIT_MS = 500;

    /** The pause of a partition that waits for its disk or followers. A fetch waits no longer meanwhile. */
    private static final int SHORT_WAIT_MS = 20;

    /** The version of Fetch in Kafka 4.0. Brokers with later ones keep the last batch of a compacted log. */
    private static final int LAST_VERSION_WITH_GAPS_AT_END = 17;

    private static final int ALONE_EVERY_MS = 2_000;

    /** The time for which a partition's next response is awaited as a confirmation, before a new session brings one. */
    private static final int CONFIRM_AFTER_MS = 1_000;

    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    final PeerAddress address;
    private final ShardCopier copier;
    private final ShardTurn turn;
    private final FetchShares.Account memory;
    private final SourceSession session = new SourceSession();
    private final Set<Copy> members = new LinkedHashSet<>();
    private final Set<Copy> toLocate = new LinkedHashSet<>();
    private final Set<Copy> toProbe = new LinkedHashSet<>();
    private final Set<Copy> waiting = new LinkedHashSet<>();
    private final Set<Copy> toConfirm = new LinkedHashSet<>();

    /** The partitions of the last answer, until their records are written. */
    private final List<Copy> answered = new ArrayList<>();

    /** The last answer, until its records are written or copied. */
    private Optional<Outcome.Answered<FetchResponse>> unfreed = Optional.empty();

    /** True during a request, and during a pause after it. */
    private boolean isBusy;

    private boolean isLookDue;

    /** True if the last answer was of a source that may have gaps, and had records. */
    private boolean mayHideGaps;

    /** The earliest steady time of the next fetch for gaps alone. */
    private long aloneAtMs = Long.MIN_VALUE;

    /** The steady time at which the session is renewed for {@link #toConfirm}. */
    private long confirmAtMs;

    /** The time of day at which the last answered fetch was sent. */
    private OptionalLong seenMs = OptionalLong.empty();

    SourceFetcher(PeerAddress address, ShardCopier copier, ShardTurn turn) {
        this.address = address;
        this.copier = copier;
        this.turn = turn;
        this.memory = copier.newAccount();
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
        toProbe.remove(copy);
        waiting.remove(copy);
        toConfirm.remove(copy);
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
        unfreed.ifPresent(Outcome.Answered::free);
        unfreed = Optional.empty();
        if (isBusy) {
            return;
        }
        if (!toLocate.isEmpty()) {
            listOffsets(toLocate, copy -> PartitionReads.EARLIEST, this::located);
        } else if (!toProbe.isEmpty()) {
            listOffsets(toProbe, Copy::probedTimestampMs, this::probed);
        } else if (!session.isEmpty()) {
            if (mayHideGaps && turn.steadyMs() >= aloneAtMs) {
                leaveGapsAlone();
            }
            isBusy = true;
            long sentMs = turn.nowMs();
            copier.fetch(
                    address,
                    session.next(waiting.isEmpty() ? WAIT_MS : SHORT_WAIT_MS, copier.answerBytesMax()),
                    memory,
                    outcome -> fetched(outcome, sentMs));
        }
    }

    private void askAgain(Copy copy) {
        if (!members.contains(copy) || toLocate.contains(copy)) {
            return;
        }
        if (copy.mustWait()) {
            pause(copy);
        } else {
            waiting.remove(copy);
            session.include(copy);
        }
    }

    /** Only an answer without any records shows a gap. So the other partitions, which may always have some, miss a fetch. */
    private void leaveGapsAlone() {
        aloneAtMs = turn.steadyMs() + ALONE_EVERY_MS;
        if (session.copies().stream().anyMatch(this::mayEndInGap)) {
            session.copies().stream().filter(copy -> !mayEndInGap(copy)).forEach(this::pause);
        }
    }

    private boolean mayEndInGap(Copy copy) {
        return session.isAsked(copy) && copy.mayEndInGap();
    }

    private void pause(Copy copy) {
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

    /**
     * Asks for the first offset of each partition at a timestamp.
     *
     * @param due the partitions. One that leaves this set meanwhile gets no reply
     * @param then gets null if the answer lacks the partition
     */
    private void listOffsets(Set<Copy> due, ToLongFunction<Copy> timestamp, BiConsumer<Copy, Reply<Long>> then) {
        isBusy = true;
        Map<TopicPartition, Copy> asked = new TreeMap<>();
        due.forEach(copy -> asked.put(copy.name(), copy));
        ListOffsetsRequest request = PartitionReads.request(
                asked.keySet(), name -> asked.get(name).sourceEpoch, name -> timestamp.applyAsLong(asked.get(name)));
        var call = new PeerCall<>(
                ApiKey.LIST_OFFSETS,
                ApiKey.LIST_OFFSETS.versions(),
                version -> request,
                ListOffsetsResponse::read,
                SourceCluster.TIMEOUT_MS);
        List<Copy> copies = List.copyOf(due);
        copier.call(address, call, outcome -> {
            if (outcome instanceof Outcome.Answered<ListOffsetsResponse> answer) {
                Map<TopicPartition, Reply<Long>> found = PartitionReads.offsetsIn(answer.response());
                copies.stream().filter(due::remove).forEach(copy -> then.accept(copy, found.get(copy.name())));
                endRequest(answer.response().throttleTimeMs());
            } else {
                failAll(SourceCluster.describe(address, outcome));
            }
        });
    }

    private void located(Copy copy, Reply<Long> start) {
        if (start == null || !start.isOk() || start.value() < 0) {
            copier.setBack(
                    copy, new Setback.Fault("the source responds with " + (start == null ? "nothing" : start.error())));
        } else if (copier.attempt(copy, () -> copy.located(start.value(), turn.steadyMs()))) {
            if (copy.isLocated()) {
                session.begin(copy);
            } else {
                toLocate.add(copy);
            }
        }
    }

    private void fetched(Outcome<FetchResponse> outcome, long sentMs) {
        if (!(outcome instanceof Outcome.Answered<FetchResponse> answer)) {
            failAll(SourceCluster.describe(address, outcome));
            return;
        }
        unfreed = Optional.of(answer);
        FetchResponse response = answer.response();
        if (response.errorCode() != ErrorCode.NONE.code()) {
            // A restart may have ended the session, and may have cost the source records.
            failAll("the source responds with " + ErrorCode.forCode(response.errorCode()));
            return;
        }
        // A throttled client gets an answer without partitions.
        boolean isThrottled =
                response.throttleTimeMs() > 0 && response.responses().isEmpty();
        session.answered(response.sessionId());
        seenMs = isThrottled ? seenMs : OptionalLong.of(sentMs);
        if (session.asksForWaiting() && !isThrottled) {
            boolean isGiven = WaitingRecords.Grant.in(response.unknownTaggedFields()) == WaitingRecords.Grant.GIVEN;
            members.forEach(copy -> copy.getsWaiting = isGiven);
        }
        long bytes = 0;
        for (var topic : response.responses()) {
            for (FetchResponse.PartitionData data : topic.partitions()) {
                ByteBuffer records = data.records() instanceof BufferRecords inMemory ? inMemory.buffer() : NO_RECORDS;
                bytes += records.remaining();
                session.find(topic, data.partitionIndex()).ifPresent(copy -> {
                    answered.add(copy);
                    if (copier.attempt(copy, () -> copy.take(data, records, turn.nowMs()))
                            && copy.awaitsConfirmation()) {
                        toConfirm.add(copy);
                    } else {
                        toConfirm.remove(copy);
                    }
                });
            }
        }
        confirmIfDue();
        boolean mayHaveGaps = response.throttleTimeMs() == 0 && answer.version() <= LAST_VERSION_WITH_GAPS_AT_END;
        mayHideGaps = mayHaveGaps && bytes > 0;
        long pauseMs = mayHaveGaps && bytes == 0 && noteEmptyAnswer() ? SHORT_WAIT_MS : response.throttleTimeMs();
        endRequest(Math.max(pauseMs, copier.pauseAfter(bytes)));
    }

    /** A session tells the new offsets of an idle partition only once. A new session tells them again. */
    private void confirmIfDue() {
        boolean isDue = !toConfirm.isEmpty() && turn.steadyMs() >= confirmAtMs;
        if (isDue) {
            session.renew();
        }
        if (isDue || toConfirm.isEmpty()) {
            confirmAtMs = turn.steadyMs() + CONFIRM_AFTER_MS;
        }
    }

    /** Returns true if a partition may end in a gap. A source need not make such a fetch wait. */
    private boolean noteEmptyAnswer() {
        List<Copy> lacking = session.copies().stream().filter(this::mayEndInGap).toList();
        lacking.stream().filter(copy -> copy.noteEmptyAnswer(turn.nowMs())).forEach(toProbe::add);
        return !lacking.isEmpty();
    }

    private void probed(Copy copy, Reply<Long> found) {
        // Messages of the format v0 have no timestamps.
        if (found != null && (found.isOk() || found.error() == ErrorCode.UNSUPPORTED_FOR_MESSAGE_FORMAT)) {
            answered.add(copy);
            copier.attempt(copy, () -> copy.probed(found.isOk() ? found.value() : -1, turn.nowMs()));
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
