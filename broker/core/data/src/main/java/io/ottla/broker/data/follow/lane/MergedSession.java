package io.ottla.broker.data.follow.lane;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.storage.Invariant;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchRequest.FetchPartition;
import io.ottla.wire.message.FetchRequest.FetchTopic;
import io.ottla.wire.message.FetchRequest.ForgottenTopic;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.FetchableTopicResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Merges the fetch sessions of several shards into one (KIP-227), and splits the answers. Pure.
 *
 * <pre>
 *   ABSENT, AWAITED ──the shard fetches──────────────────────► WAITING
 *   WAITING ──a request leaves───────────────────────────────► SENT
 *   SENT    ──the answer has nothing for it──────────────────► WAITING
 *   SENT    ──the answer has news for it, or its wait is over► AWAITED
 *   AWAITED ──a request leaves without it────────────────────► ABSENT
 * </pre>
 *
 * <p>A position in the session tells the leader that this broker has the records before it. So a request covers only
 * shards whose own fetch is open, and that fetch stays open until the request has ended. A shard whose fetch has ended
 * may therefore cut its logs.
 */
final class MergedSession {
    private static final int NO_SESSION = 0;

    private enum State {
        ABSENT,
        WAITING,
        SENT,
        AWAITED
    }

    /** The answer to one shard's fetch. */
    record Part(int shard, FetchResponse response, int recordBytes) {}

    private static final class Member {
        private final int shard;
        private final Map<ReplicaId, FetchPartition> wanted = new LinkedHashMap<>();
        private State state = State.ABSENT;
        private FetchRequest request;
        private long deadlineMs;
        /** Its share of the answer that is being split; null if it has none. */
        private List<FetchableTopicResponse> topics;

        private int recordBytes;

        Member(int shard) {
            this.shard = shard;
        }
    }

    private final List<Member> members = new ArrayList<>();
    /** The partitions that the leader knows from earlier requests. */
    private final Map<ReplicaId, Member> known = new HashMap<>();
    /** The partitions that the next request must name or forget. */
    private final Map<ReplicaId, Member> changed = new LinkedHashMap<>();

    private int id = NO_SESSION;
    private int epoch;
    /** The shard that came first in the last request without a session. */
    private int firstShard = -1;

    /** Opens a shard's fetch. Returns false if it continues a session that has ended, or that another lane has. */
    boolean add(int shard, FetchRequest request, long nowMs) {
        Member member = find(shard);
        if (member == null && request.sessionId() != NO_SESSION) {
            return false;
        }
        if (request.sessionId() == NO_SESSION) {
            remove(shard);
            member = new Member(shard);
            members.add(member);
        } else if (member.state == State.ABSENT) {
            changeAll(member);
        }
        update(member, request);
        member.request = request;
        member.deadlineMs = nowMs + request.maxWaitMs();
        member.state = State.WAITING;
        return true;
    }

    private void update(Member member, FetchRequest request) {
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition position : topic.partitions()) {
                ReplicaId replica = new ReplicaId(topic.topicId(), position.partition());
                member.wanted.put(replica, position);
                changed.put(replica, member);
            }
        }
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                ReplicaId replica = new ReplicaId(topic.topicId(), partition);
                member.wanted.remove(replica);
                changed.put(replica, member);
            }
        }
    }

    /** Ends the session of a shard that has no open fetch. */
    void remove(int shard) {
        Member member = find(shard);
        if (member != null) {
            Invariant.check(
                    member.state != State.SENT && member.state != State.WAITING, "a shard has one fetch at a time");
            leaveOut(member);
            members.remove(member);
        }
    }

    private void leaveOut(Member member) {
        member.state = State.ABSENT;
        changeAll(member);
    }

    private void changeAll(Member member) {
        member.wanted.keySet().forEach(replica -> changed.put(replica, member));
    }

    private Member find(int shard) {
        for (Member member : members) {
            if (member.shard == shard) {
                return member;
            }
        }
        return null;
    }

    /** Lets the next answer end the shard's fetch. Returns false if that fetch has ended. */
    boolean endWait(int shard) {
        Member member = find(shard);
        boolean isOpen = member != null && (member.state == State.SENT || member.state == State.WAITING);
        if (isOpen) {
            member.deadlineMs = Long.MIN_VALUE;
        }
        return isOpen;
    }

    /** True if a request has left without this shard. */
    boolean isAbsent(int shard) {
        Member member = find(shard);
        return member != null && member.state == State.ABSENT;
    }

    /** True if a request has left without a shard that is still late. */
    boolean lacksShard() {
        return has(State.ABSENT);
    }

    boolean hasFetches() {
        return has(State.WAITING);
    }

    /** True if a shard is still working on the last answer. */
    boolean awaitsShard() {
        return has(State.AWAITED);
    }

    private boolean has(State state) {
        for (Member member : members) {
            if (member.state == state) {
                return true;
            }
        }
        return false;
    }

    /** Builds the request for all open fetches. There must be one. */
    FetchRequest next(long nowMs) {
        FetchRequest request = new FetchRequest().maxWaitMs(Integer.MAX_VALUE);
        boolean continues = false;
        for (Member member : members) {
            if (member.state == State.AWAITED) {
                leaveOut(member);
            } else if (member.state == State.WAITING) {
                member.state = State.SENT;
                continues |= member.request.sessionId() != NO_SESSION;
                int waitMs = member.deadlineMs <= nowMs ? 0 : (int) (member.deadlineMs - nowMs);
                request.maxWaitMs(Math.min(request.maxWaitMs(), waitMs))
                        .minBytes(member.request.minBytes())
                        .maxBytes(member.request.maxBytes());
            }
        }
        // With the epoch 0, an id closes its session. An abandoned one would take a slot from the leader's consumers.
        request.sessionId(id);
        if (!continues) {
            // The leader may have restarted since the last request. To find that out would cost a round trip.
            members.removeIf(member -> member.state == State.ABSENT);
            restart();
            passOnFirstPlace();
            members.forEach(this::changeAll);
        }
        addChanges(request);
        return request.sessionEpoch(epoch);
    }

    /**
     * Lets the shards come first by turns, since a leader without room for a session fills each answer in the order of the
     * request. The order of their fetches would not do: the shard that got the records takes longest.
     */
    private void passOnFirstPlace() {
        members.sort(Comparator.comparing((Member member) -> member.shard <= firstShard)
                .thenComparingInt(member -> member.shard));
        firstShard = members.getFirst().shard;
    }

    private void addChanges(FetchRequest request) {
        OrderedTopics named = new OrderedTopics();
        Map<Uuid, ForgottenTopic> forgotten = new LinkedHashMap<>();
        changed.forEach((replica, member) -> {
            FetchPartition position = member.state == State.SENT ? member.wanted.get(replica) : null;
            if (position != null) {
                known.put(replica, member);
                named.add(replica.topicId(), position);
            } else if (known.remove(replica) != null) {
                forgotten
                        .computeIfAbsent(replica.topicId(), topic -> new ForgottenTopic().topicId(topic))
                        .partitions()
                        .add(replica.partition());
            }
        });
        changed.clear();
        request.topics(named.topics()).forgottenTopicsData(new ArrayList<>(forgotten.values()));
    }

    /** Splits an answer without an error of the session. The fetches of the shards without a part stay open. */
    List<Part> answered(FetchResponse response, long nowMs) {
        if (id == NO_SESSION) {
            id = response.sessionId();
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        response.responses().forEach(this::split);
        List<Part> parts = new ArrayList<>(2);
        for (Member member : members) {
            if (member.state != State.SENT) {
                continue;
            }
            // Waits that end together begin together again, so an idle lane sends one request for all of them.
            boolean isOver = member.deadlineMs <= nowMs + member.request.maxWaitMs() / 2
                    || response.responses().isEmpty();
            if (member.topics == null && !isOver) {
                member.state = State.WAITING;
                continue;
            }
            FetchResponse own =
                    new FetchResponse().sessionId(id).responses(member.topics == null ? List.of() : member.topics);
            parts.add(new Part(member.shard, own, member.recordBytes));
            member.state = State.AWAITED;
            member.topics = null;
            member.recordBytes = 0;
        }
        return parts;
    }

    private void split(FetchableTopicResponse topic) {
        for (PartitionData data : topic.partitions()) {
            Member member = known.get(new ReplicaId(topic.topicId(), data.partitionIndex()));
            if (member == null) {
                continue;
            }
            if (member.topics == null) {
                member.topics = new ArrayList<>(2);
            }
            if (member.topics.isEmpty() || !member.topics.getLast().topicId().equals(topic.topicId())) {
                member.topics.add(new FetchableTopicResponse().topicId(topic.topicId()));
            }
            member.topics.getLast().partitions().add(data);
            member.recordBytes += data.records() instanceof BufferRecords records
                    ? records.buffer().remaining()
                    : 0;
        }
    }

    /** Ends the sessions and the fetches of all shards. */
    void failed() {
        members.clear();
        restart();
    }

    private void restart() {
        id = NO_SESSION;
        epoch = 0;
        known.clear();
        changed.clear();
    }
}
