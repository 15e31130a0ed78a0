package io.ottla.broker.mirror.copy;

import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A consumer's side of an incremental fetch session (KIP-227), so that idle partitions cost nothing. If the source has
 * no room for a session, each request names all partitions. Owned by a {@link SourceFetcher}.
 */
final class SourceSession {
    private static final int ANSWER_BYTES = 4 << 20;

    private static final int LAST_VERSION_WITH_NAMES = 12;
    private static final int NO_SESSION = 0;

    /** Partitions that have just had records come last. Without a session, that gives each its turn. */
    private final Map<TopicPartition, Copy> wanted = new LinkedHashMap<>();

    private final Set<Copy> changed = new LinkedHashSet<>();

    /** The partitions that the source knows from earlier requests. */
    private final Map<TopicPartition, Asked> known = new LinkedHashMap<>();

    private final Map<Uuid, String> names = new HashMap<>();
    /** The topics of this session whose waiting records are copied. Each request names them all. */
    private final Set<Uuid> delayedIds = new LinkedHashSet<>();

    private int id = NO_SESSION;

    /** 0 asks for a new session, and ends the one with {@link #id}. */
    private int epoch;

    private boolean hasTopicsWithoutIds;
    private boolean needsNewSession;

    private record Asked(Copy copy, long offset) {}

    boolean isEmpty() {
        return wanted.isEmpty();
    }

    Collection<Copy> copies() {
        return List.copyOf(wanted.values());
    }

    /** Adds a partition at its first step. The source tells its offsets only if the session lacks it. */
    void begin(Copy copy) {
        boolean lacksId = copy.source.topicId().isZero();
        needsNewSession |= known.containsKey(copy.name()) || (lacksId && !hasTopicsWithoutIds);
        hasTopicsWithoutIds |= lacksId;
        include(copy);
    }

    /** Adds a partition again, or notes that its position may have changed. */
    void include(Copy copy) {
        if (!isAsked(copy)) {
            wanted.remove(copy.name());
            wanted.put(copy.name(), copy);
            changed.add(copy);
        }
    }

    /** Lets the next request begin a new session, whose first response has all partitions. */
    void renew() {
        needsNewSession = true;
    }

    void exclude(Copy copy) {
        wanted.remove(copy.name(), copy);
        changed.remove(copy);
    }

    /** True if the last request has asked for the partition's present position. */
    boolean isAsked(Copy copy) {
        return wanted.get(copy.name()) == copy && new Asked(copy, copy.position()).equals(known.get(copy.name()));
    }

    /** The partition that a part of an answer is for; empty if it no longer needs that part. */
    Optional<Copy> find(FetchResponse.FetchableTopicResponse topic, int partition) {
        String name = topic.topic().isEmpty() ? names.getOrDefault(topic.topicId(), "") : topic.topic();
        return Optional.ofNullable(wanted.get(new TopicPartition(name, partition)))
                .filter(this::isAsked);
    }

    boolean asksForWaiting() {
        return !delayedIds.isEmpty();
    }

    /** A request, and the call that sends it. */
    record Fetch(FetchRequest request, PeerCall<FetchResponse> call) {}

    Fetch next(int waitMs, long bytesMax) {
        if (epoch == 0 || needsNewSession) {
            epoch = 0;
            needsNewSession = false;
            changed.clear();
            changed.addAll(wanted.values());
            known.clear();
            names.clear();
            delayedIds.clear();
        }
        FetchRequest request = new FetchRequest()
                .maxWaitMs(waitMs)
                .minBytes(1)
                .maxBytes((int) Math.min(ANSWER_BYTES, bytesMax))
                .sessionId(id)
                .sessionEpoch(epoch)
                .topics(changedTopics())
                .forgottenTopicsData(forgottenTopics());
        request.unknownTaggedFields(WaitingRecords.ofFetch(delayedIds));
        changed.clear();
        VersionRange all = ApiKey.FETCH.versions();
        return new Fetch(
                request,
                new PeerCall<>(
                        ApiKey.FETCH,
                        hasTopicsWithoutIds ? VersionRange.of(all.lowest(), LAST_VERSION_WITH_NAMES) : all,
                        version -> request,
                        FetchResponse::read,
                        waitMs + SourceCluster.TIMEOUT_MS));
    }

    private List<FetchRequest.FetchTopic> changedTopics() {
        List<FetchRequest.FetchTopic> topics = new ArrayList<>();
        for (Copy copy : changed) {
            String name = copy.name().topic();
            known.put(copy.name(), new Asked(copy, copy.position()));
            names.put(copy.source.topicId(), name);
            if (copy.isDelayed) {
                delayedIds.add(copy.source.topicId());
            } else {
                delayedIds.remove(copy.source.topicId());
            }
            if (topics.isEmpty() || !topics.getLast().topic().equals(name)) {
                topics.add(new FetchRequest.FetchTopic().topic(name).topicId(copy.source.topicId()));
            }
            topics.getLast()
                    .partitions()
                    .add(new FetchRequest.FetchPartition()
                            .partition(copy.name().partition())
                            .currentLeaderEpoch(copy.sourceEpoch)
                            .fetchOffset(copy.position())
                            .partitionMaxBytes(ANSWER_BYTES));
        }
        return topics;
    }

    private List<FetchRequest.ForgottenTopic> forgottenTopics() {
        List<FetchRequest.ForgottenTopic> topics = new ArrayList<>();
        if (known.size() > wanted.size()) {
            known.forEach((name, asked) -> {
                if (!wanted.containsKey(name)) {
                    topics.add(new FetchRequest.ForgottenTopic()
                            .topic(name.topic())
                            .topicId(asked.copy().source.topicId())
                            .partitions(List.of(name.partition())));
                }
            });
            known.keySet().retainAll(wanted.keySet());
        }
        return topics;
    }

    /** @param sessionId the id in an answer without an error; 0 if the source has no room for a session */
    void answered(int sessionId) {
        id = epoch == 0 ? sessionId : id;
        if (id != NO_SESSION) {
            epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        }
    }

    /** Forgets the session after an error. Its id may be another client's by now. */
    void lose() {
        id = NO_SESSION;
        epoch = 0;
        known.clear();
    }
}
