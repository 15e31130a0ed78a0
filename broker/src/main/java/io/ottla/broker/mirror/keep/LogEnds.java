package io.ottla.broker.mirror.keep;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Asks the leaders of both clusters where the partitions of the mirrors end. */
record LogEnds(Round round) {
    /** A leader answers for any epoch of the source with the end of the copied records. */
    private static final int EPOCH_OF_SOURCE = 0;

    /**
     * Returns the end of the copied records in each partition whose leader answers. Notes the topics that differ from
     * their sources.
     */
    Map<TopicPartition, Long> compare() {
        Map<TopicPartition, Long> own = ownEnds();
        Map<TopicPartition, Long> theirs = sourceEnds();
        round.mirrors.forEach((topic, mirror) -> {
            for (int partition : round.topic(topic).partitions().keySet()) {
                TopicPartition name = new TopicPartition(topic, partition);
                boolean areKnown = own.containsKey(name) && theirs.containsKey(name);
                if (!mirror.isPromoted() && !(areKnown && own.get(name).equals(theirs.get(name)))) {
                    round.unsettledTopics.add(topic);
                } else if (areKnown && theirs.get(name) > own.get(name)) {
                    round.leftRecords.merge(topic, theirs.get(name) - own.get(name), Long::sum);
                }
            }
        });
        return own;
    }

    /** Each question names the leader's epoch. After a promotion, a log's end may lie beyond the copied records. */
    private Map<TopicPartition, Long> ownEnds() {
        Map<Integer, Map<TopicPartition, Integer>> copying = new TreeMap<>();
        Map<Integer, Map<TopicPartition, Integer>> promoted = new TreeMap<>();
        round.mirrors.forEach((topic, mirror) -> round.topic(topic).partitions().forEach((id, partition) -> {
            add(
                    mirror.isPromoted() ? promoted : copying,
                    partition.leader(),
                    new TopicPartition(topic, id),
                    partition.leaderEpoch());
        }));
        Map<TopicPartition, Long> ends = latest(round.own, copying);
        ends.putAll(askAll(
                promoted, (leader, epochs) -> PartitionReads.endsOfEpoch(round.own, leader, epochs, EPOCH_OF_SOURCE)));
        return ends;
    }

    private Map<TopicPartition, Long> sourceEnds() {
        Map<Integer, Map<TopicPartition, Integer>> leaders = new TreeMap<>();
        for (String topic : round.mirrors.keySet()) {
            round.originOf(topic)
                    .ifPresent(origin -> origin.partitions()
                            .forEach(each -> add(
                                    leaders,
                                    each.leaderId(),
                                    new TopicPartition(topic, each.partitionIndex()),
                                    each.leaderEpoch())));
        }
        return latest(round.source, leaders);
    }

    private static void add(
            Map<Integer, Map<TopicPartition, Integer>> leaders, int leader, TopicPartition name, int epoch) {
        if (leader >= 0) {
            leaders.computeIfAbsent(leader, any -> new TreeMap<>()).put(name, epoch);
        }
    }

    private Map<TopicPartition, Long> latest(BrokerCalls brokers, Map<Integer, Map<TopicPartition, Integer>> leaders) {
        return askAll(leaders, (leader, epochs) -> {
            ListOffsetsRequest request = PartitionReads.request(epochs, PartitionReads.LATEST);
            return PartitionReads.offsetsIn(brokers.ask(leader, request, ListOffsetsResponse.class)).entrySet().stream()
                    .filter(each -> each.getValue().isOk())
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, each -> each.getValue().value()));
        });
    }

    private interface Question {
        Map<TopicPartition, Long> ask(int leader, Map<TopicPartition, Integer> epochs) throws IOException;
    }

    private Map<TopicPartition, Long> askAll(Map<Integer, Map<TopicPartition, Integer>> leaders, Question question) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        leaders.forEach((leader, epochs) -> {
            try {
                ends.putAll(question.ask(leader, epochs));
            } catch (IOException e) {
                round.problem(e.getMessage());
            }
        });
        return ends;
    }
}
