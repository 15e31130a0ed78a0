package io.ottla.broker.bin.undelete;

import io.ottla.broker.bin.field.BinField;
import io.ottla.broker.bin.field.Coordination;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.coordinator.group.part.FormerOffset;
import io.ottla.broker.peer.client.Parts;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the offsets that groups have had in a topic, and stores them for the topic that brings its records back. */
record GroupReturn(Bins bins) {
    private static final int OFFSETS_OF_REQUEST_MAX = 2_000;

    /** Returns the offsets by the partition of their coordinator. */
    Map<Integer, List<FormerOffset>> find(Origin origin) throws IOException {
        Map<Integer, List<FormerOffset>> found = new TreeMap<>();
        for (var coordinator : coordinators().entrySet()) {
            List<FormerOffset> offsets = coordinator.getValue().findOffsets(coordinator.getKey(), origin);
            if (!offsets.isEmpty()) {
                found.put(coordinator.getKey(), offsets);
            }
        }
        return found;
    }

    /** @param ends of each partition. Beyond its end, a group would skip the records that are written next */
    void store(Map<Integer, List<FormerOffset>> offsets, String topic, Uuid topicId, Map<Integer, Long> ends)
            throws IOException {
        Map<Integer, BinField> coordinators = offsets.isEmpty() ? Map.of() : coordinators();
        for (var own : offsets.entrySet()) {
            BinField field = coordinators.get(own.getKey());
            if (field == null) {
                throw new IOException("a group coordinator has moved to a broker without a bin");
            }
            List<FormerOffset> within = own.getValue().stream()
                    .filter(each -> ends.containsKey(each.partition()))
                    .map(each -> new FormerOffset(
                            each.groupId(),
                            each.partition(),
                            Math.min(each.offset(), ends.get(each.partition())),
                            each.metadata()))
                    .toList();
            for (List<FormerOffset> some : Parts.ofAtMost(OFFSETS_OF_REQUEST_MAX, within)) {
                field.storeOffsets(own.getKey(), topic, topicId, some);
            }
        }
    }

    private Map<Integer, BinField> coordinators() throws IOException {
        Map<Integer, BinField> byPartition = new TreeMap<>();
        List<Coordination> answers = new ArrayList<>();
        for (BinField field : bins.fields()) {
            answers.add(field.groupCoordinators());
            answers.getLast().partitions().forEach(partition -> byPartition.put(partition, field));
        }
        bins.requireAll(answers, "group");
        return byPartition;
    }
}
