package io.ottla.broker.mirror.transfer;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads groups that a source does not list, by their names. For one attempt.
 *
 * <p>Kafka lists each group that has offsets. Azure Event Hubs lists only the groups that run, but keeps the offsets of
 * the stopped groups.
 */
public final class UnlistedGroups {
    private static final String OFFSETS_TOPIC = "__consumer_offsets";

    private final BrokerCalls brokers;
    private final Set<String> listed = new HashSet<>();
    private final Set<String> forbidden = new TreeSet<>();
    private boolean listsStoppedGroups;
    private boolean hasFoundSome;

    /** The topics that a request for offsets names. They are read once, and only if such a request is needed. */
    private Optional<List<MetadataResponseTopic>> topics = Optional.empty();

    UnlistedGroups(BrokerCalls brokers) {
        this.brokers = brokers;
    }

    void noteListed(Groups.Listed group) {
        listed.add(group.id());
        listsStoppedGroups |= group.isEmpty();
    }

    /** Gives the sink each of these groups that is not listed, and has offsets. */
    void read(Collection<String> ids, MetadataResponse metadata, SourceReader.Sink<GroupReader.Group> sink)
            throws IOException {
        boolean storesLikeKafka = listsStoppedGroups || hasOffsetsTopic(metadata);
        for (String id : ids.stream().filter(name -> !listed.contains(name)).toList()) {
            Reply<List<GroupOffsets.Row>> reply = offsetsOf(id, storesLikeKafka);
            if (reply.isForbidden()) {
                forbidden.add(id);
            } else if (reply.error() == ErrorCode.COORDINATOR_NOT_AVAILABLE && hasNoGroups(metadata)) {
                return;
            } else if (!isUnknown(reply)) {
                hasFoundSome |= reply.isOk();
                sink.take(reply.with(new GroupReader.Group(new Groups.Listed(id, "", ""), reply.value())));
            }
        }
    }

    /** Kafka has no coordinators before its first group, and may have too few brokers to create them. */
    private boolean hasNoGroups(MetadataResponse metadata) throws IOException {
        return listed.isEmpty()
                && !mayExist(metadata)
                && Topics.named(brokers, List.of(OFFSETS_TOPIC)).topics().stream()
                        .anyMatch(topic -> topic.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    private Reply<List<GroupOffsets.Row>> offsetsOf(String id, boolean storesLikeKafka) throws IOException {
        Reply<Integer> coordinator = Groups.coordinatorOf(brokers, id);
        if (!coordinator.isOk()) {
            return coordinator.with(List.of());
        }
        var all = new GroupOffsets(brokers, coordinator.value(), id, false).rows(false);
        if (storesLikeKafka || !isUnknown(all)) {
            return all;
        }
        // A store with one key for each group and partition may find an offset only by both.
        if (topics.isEmpty()) {
            topics = Optional.of(Topics.all(brokers).topics().stream()
                    .filter(topic -> !topic.isInternal())
                    .toList());
        }
        return GroupOffsets.commitsIn(brokers, coordinator.value(), id, topics.get());
    }

    /** True if the source shows the topic in which Kafka keeps groups. Kafka creates that topic for its first group. */
    public static boolean hasOffsetsTopic(MetadataResponse metadata) {
        return metadata.topics().stream()
                .anyMatch(topic -> topic.name().equals(OFFSETS_TOPIC)
                        && !topic.partitions().isEmpty());
    }

    private static boolean isUnknown(Reply<List<GroupOffsets.Row>> reply) {
        return reply.error() == ErrorCode.GROUP_ID_NOT_FOUND
                || (reply.isOk()
                        && reply.value().stream().allMatch(row -> row.offset().next() < 0 && isFinal(row.outcome())));
    }

    private static boolean isFinal(Reply<Void> outcome) {
        return !outcome.error().isRetriable()
                || outcome.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                || outcome.error() == ErrorCode.UNKNOWN_TOPIC_ID;
    }

    /** The names that the user may not describe. The source does not tell whether such a group exists. */
    public Set<String> forbidden() {
        return forbidden;
    }

    /** True if the list has a group without members, and so is known to be more than the running groups. */
    public boolean listsStoppedGroups() {
        return listsStoppedGroups;
    }

    /** True if there is a sign that the source leaves stopped groups out of its list. */
    public boolean mayExist(MetadataResponse metadata) throws IOException {
        if (listsStoppedGroups) {
            return false;
        }
        if (hasFoundSome
                || metadata.brokers().stream().anyMatch(broker -> broker.host().contains(".servicebus."))) {
            return true;
        }
        // Behind a proxy, Event Hubs has another name. Kafka always has this API, even without an authorizer.
        return !hasOffsetsTopic(metadata) && SourceApis.lacks(brokers, ApiKey.DESCRIBE_ACLS);
    }
}
