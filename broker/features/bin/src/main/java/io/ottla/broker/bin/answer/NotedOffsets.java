package io.ottla.broker.bin.answer;

import io.ottla.broker.coordinator.group.offset.OffsetNotes;
import io.ottla.broker.coordinator.group.part.FormerOffset;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Collects the {@link OffsetNotes} about one topic from a coordinator's log. For one thread at a time. */
final class NotedOffsets {
    private final Uuid topicId;
    /** The offsets in the order of their notes; null for those whose transactions have aborted. */
    private final List<FormerOffset> offsets = new ArrayList<>();
    /** For each open transaction, its indexes in {@link #offsets}. */
    private final Map<Long, List<Integer>> pendingByProducer = new HashMap<>();

    NotedOffsets(Uuid topicId) {
        this.topicId = topicId;
    }

    void see(GroupEvent event) {
        OffsetNotes.in(event, topicId).ifPresent(note -> {
            note.producerId()
                    .ifPresent(id -> pendingByProducer
                            .computeIfAbsent(id, _ -> new ArrayList<>())
                            .add(offsets.size()));
            offsets.add(note.offset());
        });
    }

    void ended(long producerId, boolean committed) {
        List<Integer> indexes = pendingByProducer.remove(producerId);
        if (indexes != null && !committed) {
            indexes.forEach(index -> offsets.set(index, null));
        }
    }

    boolean hasOpenTransaction() {
        return !pendingByProducer.isEmpty();
    }

    /** Of several offsets for one group and partition, the last one counts. */
    List<FormerOffset> all() {
        return offsets.stream().filter(Objects::nonNull).toList();
    }
}
