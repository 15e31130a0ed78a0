package io.ottla.broker.provision.loss;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.SkippedAnswerException;
import io.ottla.broker.peer.client.Topics;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the groups that have not read the records of some cuts. A group reads a topic if it has an offset in any
 * partition, and has then read nothing in the partitions without an offset. For one use.
 */
final class Readers {
    /** Bounds the memory: the most pairs of a topic and a group with unread records. */
    private static final int UNREAD_MAX = 50_000;

    private final Map<TopicPartition, Cut> cuts = new HashMap<>();
    private final Map<Uuid, String> names = new HashMap<>();
    private final Map<String, Long> counts = new HashMap<>();

    private final Map<String, Map<String, Long>> unread = new HashMap<>();
    private int unreadCount;
    private boolean isComplete = true;

    Readers(List<Cut> all) {
        for (Cut cut : all) {
            TopicPartition partition = cut.log().partition();
            cuts.put(partition, cut);
            names.put(cut.log().topicId(), partition.topic());
            counts.merge(partition.topic(), cut.count(), Long::sum);
        }
    }

    /** Asks each coordinator once, however many topics there are. Skips those that are {@code silent}. */
    void ask(BrokerCalls brokers, Set<Integer> silent) throws IOException {
        isComplete = silent.isEmpty();
        for (var broker : Topics.none(brokers).brokers()) {
            try {
                if (!silent.contains(broker.nodeId())) {
                    askAt(brokers, broker.nodeId());
                }
            } catch (IOException untold) {
                isComplete = false;
            }
        }
    }

    private void askAt(BrokerCalls brokers, int coordinator) throws IOException {
        Reply<List<Groups.Listed>> listed = list(brokers, coordinator);
        isComplete &= listed.isOk();
        for (List<Groups.Listed> some : Parts.ofAtMost(GroupOffsets.GROUPS_OF_REQUEST_MAX, listed.value())) {
            if (unreadCount >= UNREAD_MAX) {
                isComplete = false;
                return;
            }
            addAll(brokers, coordinator, some);
        }
    }

    /** A client may skip large answers. The groups with members then matter most. */
    private Reply<List<Groups.Listed>> list(BrokerCalls brokers, int coordinator) throws IOException {
        try {
            return Groups.list(brokers, coordinator);
        } catch (SkippedAnswerException tooMany) {
            isComplete = false;
            return Groups.listWithMembers(brokers, coordinator);
        }
    }

    private void addAll(BrokerCalls brokers, int coordinator, List<Groups.Listed> groups) throws IOException {
        try {
            GroupOffsets.ofAll(brokers, coordinator, groups).forEach(this::add);
        } catch (SkippedAnswerException tooManyOffsets) {
            isComplete = false;
        }
    }

    private void add(String group, Reply<List<GroupOffsets.Row>> rows) {
        isComplete &= rows.isOk() || rows.isForbidden();
        Map<String, Long> read = new HashMap<>();
        for (GroupOffsets.Row row : rows.value()) {
            row.offset()
                    .named(names::get)
                    .filter(partition -> counts.containsKey(partition.topic()))
                    .ifPresent(partition -> {
                        isComplete &= row.outcome().isOk();
                        Cut cut = cuts.get(partition);
                        long next = row.offset().next();
                        if (next >= 0) {
                            read.merge(
                                    partition.topic(), cut == null ? 0 : cut.count() - cut.unreadFrom(next), Long::sum);
                        }
                    });
        }
        read.forEach((topic, records) -> {
            if (records < counts.get(topic)) {
                unread.computeIfAbsent(topic, _ -> new TreeMap<>()).put(group, counts.get(topic) - records);
                unreadCount++;
            }
        });
    }

    /** The number of unread records that go, by group. */
    Map<String, Long> unreadIn(String topic) {
        return unread.getOrDefault(topic, Map.of());
    }

    boolean isComplete() {
        return isComplete;
    }
}
