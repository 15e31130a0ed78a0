package io.ottla.broker.mirror.transfer;

import io.ottla.broker.mirror.transfer.Leaders.Leader;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Reads the offsets of all groups of a live cluster, from Kafka 2.1 on. A group that changes its coordinator may be in no
 * broker's list, so all brokers must agree on the coordinators throughout. For one attempt.
 */
public final class GroupReader {

    private static final List<String> TOPIC_OF_GROUPS = List.of("__consumer_offsets");

    private final BrokerCalls brokers;
    private final Predicate<String> isWanted;
    private final SourceReader.Sink<Group> sink;
    private final Map<String, Integer> listedBy = new HashMap<>();
    private final List<IOException> doubts = new ArrayList<>();
    private final Collection<String> knownIds;
    private final UnlistedGroups unlisted;

    public record Group(Groups.Listed listed, List<GroupOffsets.Row> rows) {}

    /** @param knownIds the groups that are read even if no broker lists them */
    public GroupReader(
            BrokerCalls brokers,
            Predicate<String> isWanted,
            Collection<String> knownIds,
            SourceReader.Sink<Group> sink) {
        this.brokers = brokers;
        this.knownIds = knownIds;
        this.unlisted = new UnlistedGroups(brokers);
        this.isWanted = isWanted;
        this.sink = sink;
    }

    /** Fails unless the sink has got all groups. */
    public void readAll() throws IOException {
        if (!read(Topics.named(brokers, TOPIC_OF_GROUPS), true).isEmpty()) {
            throw doubts.getFirst();
        }
    }

    /**
     * Reads as many groups as it can, and returns the reasons why others may be missing.
     *
     * @param proves false to spare the cluster the checks, where a missed group is soon read again
     */
    public List<IOException> read(MetadataResponse metadata, boolean proves) {
        Map<Integer, Leader> coordinators = coordinatorsIn(metadata);
        Set<Integer> asked = new TreeSet<>();
        coordinators.values().forEach(leader -> asked.add(leader.brokerId()));
        if (asked.removeIf(id -> id < 0)) {
            doubts.add(new IOException("some groups have no coordinator"));
        }
        if (coordinators.isEmpty()) {
            // The user may lack the right to see the topic. A second pass then finds the groups that have moved.
            metadata.brokers().forEach(broker -> asked.add(broker.nodeId()));
            if (proves) {
                asked.removeIf(id -> !readAt(id, coordinators, false));
            }
        }
        asked.forEach(id -> readAt(id, coordinators, proves));
        if (doubts.isEmpty()) {
            try {
                unlisted.read(knownIds, metadata, sink);
            } catch (IOException failure) {
                doubts.add(failure);
            }
        }
        return doubts;
    }

    /** What the reading has shown about the groups that no broker lists. */
    public UnlistedGroups unlisted() {
        return unlisted;
    }

    /** Returns false after a failure. */
    private boolean readAt(int brokerId, Map<Integer, Leader> coordinators, boolean proves) {
        try {
            if (proves) {
                checkServes(brokerId, coordinators);
            }
            List<Groups.Listed> all =
                    LastingException.check("list the groups of broker " + brokerId, Groups.list(brokers, brokerId));
            all.forEach(unlisted::noteListed);
            List<Groups.Listed> listed = all.stream()
                    .filter(group -> isWanted.test(group.id()) && !Objects.equals(listedBy.get(group.id()), brokerId))
                    .toList();
            for (var some : Parts.ofAtMost(GroupOffsets.GROUPS_OF_REQUEST_MAX, listed)) {
                var replies = GroupOffsets.ofAll(brokers, brokerId, some);
                for (Groups.Listed group : some) {
                    listedBy.put(group.id(), brokerId);
                    Reply<List<GroupOffsets.Row>> reply = replies.get(group.id());
                    if (reply != null && reply.error() != ErrorCode.GROUP_ID_NOT_FOUND) {
                        sink.take(reply.with(new Group(group, reply.value())));
                    }
                }
            }
            if (proves) {
                checkServes(brokerId, coordinators);
            }
            return true;
        } catch (IOException failure) {
            doubts.add(failure);
            return false;
        }
    }

    private static Map<Integer, Leader> coordinatorsIn(MetadataResponse metadata) {
        Map<Integer, Leader> leaders = new TreeMap<>();
        metadata.topics().stream()
                .filter(topic -> TOPIC_OF_GROUPS.contains(topic.name()))
                .flatMap(topic -> topic.partitions().stream())
                .forEach(each -> leaders.put(each.partitionIndex(), new Leader(each.leaderId(), each.leaderEpoch())));
        return leaders;
    }

    private void checkServes(int brokerId, Map<Integer, Leader> coordinators) throws IOException {
        if (!coordinatorsIn(Topics.named(brokers.preferring(brokerId), TOPIC_OF_GROUPS))
                .equals(coordinators)) {
            doubts.add(new IOException("groups change their coordinators"));
        }
        // A list also leaves out a partition whose log is not open yet. Only the question for one of its groups fails.
        List<Groups.Listed> probes = coordinators.keySet().stream()
                .filter(partition -> coordinators.get(partition).brokerId() == brokerId)
                .map(partition -> new Groups.Listed(idIn(partition, coordinators.size()), "", ""))
                .toList();
        for (var reply : GroupOffsets.ofAll(brokers, brokerId, probes).entrySet()) {
            if (reply.getValue().error().isRetriable() && !isPlacedElsewhere(reply.getKey(), brokerId)) {
                doubts.add(new IOException("broker " + brokerId + " has not loaded its groups"));
            }
        }
    }

    /** Returns an id that Kafka keeps in this partition. */
    private static String idIn(int partition, int partitions) {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> number + "-" + BackupMark.GROUP)
                .filter(id -> id.hashCode() >= 0 && id.hashCode() % partitions == partition)
                .findFirst()
                .orElseThrow();
    }

    /** Other products place groups by other rules. */
    private boolean isPlacedElsewhere(String groupId, int brokerId) throws IOException {
        Reply<Integer> found = Groups.coordinatorOf(brokers.preferring(brokerId), groupId);
        return found.isOk() && found.value() != brokerId;
    }
}
