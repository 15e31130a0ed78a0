package io.ottla.broker.cli.listing;

import io.ottla.broker.status.use.Use;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Table;
import io.ottla.controller.team.Teams;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The tables of {@code ottla topics list} and {@code describe}. */
public final class TopicTables {
    private TopicTables() {}

    public static Table ofTopics(List<MetadataResponseTopic> topics, TopicUsage usage, Teams teams, long nowMs) {
        Table table = new Table("TOPIC", "PARTITIONS", "REPLICAS", "STATE", "SIZE", "LAST WRITE", "LAST READ");
        for (MetadataResponseTopic topic : topics) {
            var partitions = topic.partitions();
            var replicas = partitions.stream()
                    .map(each -> each.replicaNodes().size())
                    .distinct()
                    .sorted()
                    .toList();
            long bytes = usage.sizeOf(topic);
            Use use = usage.useOf(topic);
            table.add(
                    colourOf(partitions),
                    List.of(
                            topic.name(),
                            partitions.size(),
                            joined(replicas),
                            stateOf(partitions),
                            bytes < 0 ? "-" : Words.size(bytes),
                            last(use, use.writeMs(), nowMs),
                            last(use, use.readMs(), nowMs)));
        }
        table.addColumnIfAny(
                "OWNER",
                topics.stream().map(topic -> teams.ownerOf(topic.name())).toList());
        return table;
    }

    private static String last(Use use, long timeMs, long nowMs) {
        if (timeMs != Use.NONE) {
            return Words.span(Math.max(0, nowMs - timeMs)) + (use.isKnown() ? " ago" : " ago, or later");
        }
        return use.isKnown() ? "none in " + Words.span(Math.max(0, nowMs - use.knownSinceMs())) : "-";
    }

    public static Table ofPartitions(MetadataResponseTopic topic, TopicOffsets offsets) {
        Table table = new Table("PARTITION", "LEADER", "REPLICAS", "IN SYNC", "START OFFSET", "END OFFSET");
        for (MetadataResponsePartition partition : TopicListing.partitionsOf(topic)) {
            TopicPartition name = new TopicPartition(topic.name(), partition.partitionIndex());
            table.add(
                    colourOf(List.of(partition)),
                    List.of(
                            name.partition(),
                            known(partition.leaderId()),
                            joined(partition.replicaNodes()),
                            joined(partition.isrNodes()),
                            known(offsets.starts().getOrDefault(name, -1L)),
                            known(offsets.ends().getOrDefault(name, -1L))));
        }
        return table;
    }

    private static String stateOf(List<MetadataResponsePartition> partitions) {
        long leaderless = partitions.stream().filter(TopicTables::lacksLeader).count();
        long behind = partitions.stream().filter(TopicTables::isUnderReplicated).count();
        if (leaderless > 0) {
            return leaderless + " without a leader";
        }
        return behind > 0 ? behind + " under-replicated" : "in sync";
    }

    private static Optional<Colour> colourOf(List<MetadataResponsePartition> partitions) {
        if (partitions.stream().anyMatch(TopicTables::lacksLeader)) {
            return Optional.of(Colour.RED);
        }
        return partitions.stream().anyMatch(TopicTables::isUnderReplicated)
                ? Optional.of(Colour.YELLOW)
                : Optional.empty();
    }

    private static boolean lacksLeader(MetadataResponsePartition partition) {
        return partition.leaderId() < 0;
    }

    private static boolean isUnderReplicated(MetadataResponsePartition partition) {
        return partition.isrNodes().size() < partition.replicaNodes().size();
    }

    static String known(long number) {
        return number < 0 ? "-" : Long.toString(number);
    }

    private static String joined(List<Integer> numbers) {
        return numbers.isEmpty() ? "-" : numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
