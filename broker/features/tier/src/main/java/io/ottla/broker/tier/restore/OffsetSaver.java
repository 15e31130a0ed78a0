package io.ottla.broker.tier.restore;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.shard.Waiting;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.SavedOffset;
import io.ottla.storage.remote.SavedState;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Saves the offsets of the groups that this broker coordinates. Used by one of the store's threads at a time. */
final class OffsetSaver {

    private final SavedState saved;
    private final StoreCheck check;
    private final CoordinatedOffsets offsets;
    private final Map<RemotePartition, LastSaved<List<SavedOffset>>> lastBySource = new HashMap<>();

    OffsetSaver(SavedState saved, CoordinatedOffsets offsets, StoreCheck check) {
        this.saved = saved;
        this.check = check;
        this.offsets = offsets;
    }

    void save(ClusterView view, Waiting waiting) throws IOException {
        List<RemotePartition> sources = offsets.sources(view);
        lastBySource.keySet().retainAll(sources);
        for (RemotePartition source : sources) {
            LastSaved<List<SavedOffset>> last = lastBySource.computeIfAbsent(source, unused -> new LastSaved<>());
            Optional<List<SavedOffset>> present = offsets.read(source.partition(), view, waiting);
            if (present.isPresent() && !last.skips(present.get())) {
                check.run();
                saved.saveOffsets(source, present.get());
                last.note(present.get());
            }
        }
    }
}
