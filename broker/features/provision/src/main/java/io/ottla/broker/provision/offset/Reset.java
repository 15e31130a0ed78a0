package io.ottla.broker.provision.offset;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A reset of a group without members, as exact offsets. So a reset to the end skips no record that arrives after its
 * planning.
 *
 * @param starts the first offset of each partition
 * @param ends the end offset of each partition
 * @param outside the partitions whose wanted offset lies outside the log, and which go to its nearest end instead
 */
public record Reset(
        IdleGroup group,
        List<OffsetStep> steps,
        Map<TopicPartition, Long> starts,
        Map<TopicPartition, Long> ends,
        Set<TopicPartition> outside) {

    /**
     * The partitions of a reset.
     *
     * @param topics empty for all topics in which the group has offsets
     * @param partitions empty for all partitions of each topic
     */
    public record Scope(List<String> topics, Set<Integer> partitions) {
        private TopicLogs logs(BrokerCalls brokers, Set<TopicPartition> committed) throws IOException {
            TopicLogs logs = TopicLogs.readable(brokers, topics.isEmpty() ? topicsOf(committed) : topics);
            Set<TopicPartition> named = new TreeSet<>();
            topics.forEach(topic -> partitions.forEach(index -> named.add(new TopicPartition(topic, index))));
            return named.isEmpty() ? logs : logs.only(named);
        }
    }

    /** The steps are empty if the scope has no partition, or if a shift finds no offset. */
    public static Reset plan(BrokerCalls brokers, String groupId, Scope scope, ResetTarget target) throws IOException {
        IdleGroup group = IdleGroup.find(brokers, groupId);
        Map<TopicPartition, Long> present = group.offsets();
        TopicLogs logs = scope.logs(brokers, present.keySet());
        Map<TopicPartition, Long> starts = logs.offsets(PartitionReads.EARLIEST);
        Map<TopicPartition, Long> ends = logs.offsets(PartitionReads.LATEST);
        List<OffsetStep> steps = new ArrayList<>();
        Set<TopicPartition> outside = new TreeSet<>();
        target.offsetsIn(logs, present).forEach((partition, wanted) -> {
            long to = Math.min(Math.max(wanted, starts.get(partition)), ends.get(partition));
            steps.add(new OffsetStep(
                    partition, logs.topicId(partition), present.getOrDefault(partition, OffsetStep.NO_OFFSET), to));
            if (to != wanted) {
                outside.add(partition);
            }
        });
        return new Reset(group, steps, starts, ends, outside);
    }

    /** Stores the steps of a plan, unless a fact behind them has changed. */
    public static Reset apply(BrokerCalls brokers, String groupId, List<OffsetStep> steps) throws IOException {
        IdleGroup group = IdleGroup.find(brokers, groupId);
        Set<TopicPartition> partitions =
                steps.stream().map(OffsetStep::partition).collect(Collectors.toCollection(TreeSet::new));
        TopicLogs logs = TopicLogs.readable(brokers, topicsOf(partitions)).only(partitions);
        Map<TopicPartition, Long> starts = logs.offsets(PartitionReads.EARLIEST);
        Map<TopicPartition, Long> ends = logs.offsets(PartitionReads.LATEST);
        Map<TopicPartition, Long> present = group.offsets();
        for (OffsetStep step : steps) {
            TopicPartition partition = step.partition();
            if (!step.topicId().equals(logs.topicId(partition))) {
                throw outdated("topic " + partition.topic() + " has been created again");
            }
            if (step.from() != present.getOrDefault(partition, OffsetStep.NO_OFFSET)) {
                throw outdated("the group's offset in " + partition + " has moved");
            }
            if (step.to() < starts.get(partition) || step.to() > ends.get(partition)) {
                throw outdated(partition + " no longer has offset " + step.to());
            }
        }
        group.store(steps);
        return new Reset(group, steps, starts, ends, Set.of());
    }

    private static List<String> topicsOf(Set<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).distinct().toList();
    }

    private static RefusedChangeException outdated(String reason) {
        return new RefusedChangeException(
                RefusedChangeException.Kind.CONFLICT,
                "nothing was reset, because " + reason + ": plan the reset again");
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("group", group.group().groupId())
                .put(
                        "offsets",
                        steps,
                        step -> new JsonObject()
                                .put("topic", step.partition().topic())
                                .put("topicId", step.topicId().toString())
                                .put("partition", step.partition().partition())
                                .putKnown("from", step.from())
                                .put("to", step.to())
                                .put("lag", ends.get(step.partition()) - step.to()));
    }
}
