package io.ottla.broker.mirror.keep;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.text.Words;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds where a share group goes on. A source tells only the start offset and the lag, and Kafka's start offset may stay
 * behind records that are done. A lag of 0 says that all are, up to the end that the log had before the question. So the
 * ends of the round before count. For one thread.
 */
final class FinishedJobs {
    private Map<ReplicaId, Long> formerEnds = Map.of();
    private Map<ReplicaId, Long> lastEnds = Map.of();

    /** @param ends those of the copied records, found after the groups were read */
    void begin(Round round, Map<TopicPartition, Long> ends) {
        formerEnds = lastEnds;
        lastEnds = new HashMap<>();
        ends.forEach((name, end) ->
                lastEnds.put(new ReplicaId(round.topic(name.topic()).id(), name.partition()), end));
    }

    /** Returns the start offsets for this cluster, and notes the finished records that will be delivered again. */
    List<GroupOffsets.Offset> startsOf(String group, List<GroupOffsets.Row> rows, Round round) {
        List<GroupOffsets.Offset> starts = new ArrayList<>();
        Map<String, Long> repeats = new TreeMap<>();
        for (GroupOffsets.Row row : rows) {
            GroupOffsets.Offset start = row.offset();
            String topic = start.partition().topic();
            var id = new ReplicaId(start.topicId(), start.partition().partition());
            long end = lastEnds.get(id);
            if (row.lag() != 0 || start.next() >= end) {
                starts.add(start);
                // Kafka 4.1 tells no lag.
                repeats.merge(topic, Math.max(0, end - start.next() - Math.max(0, row.lag())), Long::sum);
                continue;
            }
            long done = formerEnds.getOrDefault(id, -1L);
            if (done >= 0) {
                starts.add(start.at(Math.max(start.next(), done)));
            }
            if (done < end && round.follows(topic)) {
                round.unsettledTopics.add(topic);
            }
        }
        repeats.entrySet().stream()
                .filter(each -> each.getValue() > 0 && round.follows(each.getKey()))
                .forEach(each -> round.findings.remark(
                        List.of(each.getKey()),
                        "the share group " + group + " gets up to " + Words.some(each.getValue(), "finished record")
                                + " of " + each.getKey() + " again, since they lie after its start offset"));
        return starts;
    }
}
