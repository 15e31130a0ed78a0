package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.report.MirrorField;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Asks the leaders of both clusters where the partitions of the mirrors end. */
record LogEnds(Round round) {

    /**
     * Returns the end of the copied records in each partition whose source still has them, as far as the leaders know.
     * Leaves out the promoted topics. Notes the topics that differ from their sources.
     */
    Map<TopicPartition, Long> compare() {
        Map<TopicPartition, Long> own = ownEnds();
        Map<Integer, Map<TopicPartition, Integer>> sourceLeaders = sourceLeaders();
        Map<TopicPartition, Long> theirs = latest(round.source, sourceLeaders);
        Set<TopicPartition> checked = checkedAgainst(sourceLeaders);
        Map<TopicPartition, Long> shared = new HashMap<>();
        round.mirrors.forEach((topic, mirror) -> {
            for (int partition : round.topic(topic).partitions().keySet()) {
                TopicPartition name = new TopicPartition(topic, partition);
                boolean areKnown = own.containsKey(name)
                        && theirs.containsKey(name)
                        && (mirror.isPromoted() || checked.contains(name));
                long left = areKnown ? theirs.get(name) - own.get(name) : -1;
                if (left >= 0 && !mirror.isPromoted()) {
                    shared.put(name, own.get(name));
                }
                if (!mirror.isPromoted() && left != 0) {
                    round.unsettledTopics.add(topic);
                } else if (left > 0) {
                    round.leftRecords.merge(topic, left, Long::sum);
                }
            }
        });
        return shared;
    }

    /** The partitions that their leaders here have compared with the source, in the epoch that it has now. */
    private Set<TopicPartition> checkedAgainst(Map<Integer, Map<TopicPartition, Integer>> sourceLeaders) {
        Map<TopicPartition, Long> checkedEpochs = askAll(
                ownLeaders(false),
                (leader, led) -> MirrorField.reports(round.own.preferring(leader)).stream()
                        .flatMap(source -> source.partitions().stream())
                        .filter(report -> led.containsKey(report.partition()))
                        .collect(Collectors.toMap(
                                PartitionReport::partition, report -> (long) report.checkedEpoch(), Math::min)));
        return sourceLeaders.values().stream()
                .flatMap(epochs -> epochs.entrySet().stream())
                // A source that tells no epochs counts as being in the first.
                .filter(each -> checkedEpochs.getOrDefault(each.getKey(), -1L) == Math.max(0, each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Each question names the leader's epoch. After a promotion, a log's end may lie beyond the copied records. */
    private Map<TopicPartition, Long> ownEnds() {
        Map<TopicPartition, Long> ends = latest(round.own, ownLeaders(false));
        ends.putAll(askAll(
                ownLeaders(true),
                (leader, epochs) -> PartitionReads.endsOfEpoch(round.own, leader, epochs, this::lastEpochOfSource)));
        return ends;
    }

    /** A leader answers for this epoch with the end of the copied records. */
    private int lastEpochOfSource(TopicPartition name) {
        return round.mirrors.get(name.topic()).source().firstEpoch() - 1;
    }

    private Map<Integer, Map<TopicPartition, Integer>> ownLeaders(boolean ofPromoted) {
        return TopicLogs.byLeader(round.mirrors.keySet().stream()
                .filter(name -> round.mirrors.get(name).isPromoted() == ofPromoted)
                .map(name -> TopicLogs.here(round, name)));
    }

    private Map<Integer, Map<TopicPartition, Integer>> sourceLeaders() {
        return TopicLogs.byLeader(round.mirrors.keySet().stream()
                .flatMap(name -> round.originOf(name).stream())
                .map(origin -> TopicLogs.atSource(round, origin)));
    }

    private Map<TopicPartition, Long> latest(BrokerCalls brokers, Map<Integer, Map<TopicPartition, Integer>> leaders) {
        return askAll(leaders, (leader, epochs) -> {
            ListOffsetsRequest request = PartitionReads.request(epochs, PartitionReads.LATEST);
            if (epochs.keySet().stream().anyMatch(name -> round.isDelayed(name.topic()))) {
                WaitingRecords.addTo(request);
            }
            return PartitionReads.offsetsIn(brokers.ask(leader, request, ListOffsetsResponse.class)).entrySet().stream()
                    .filter(each -> each.getValue().isOk())
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, each -> each.getValue().value()));
        });
    }

    private Map<TopicPartition, Long> askAll(
            Map<Integer, Map<TopicPartition, Integer>> leaders, TopicLogs.Question question) {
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
