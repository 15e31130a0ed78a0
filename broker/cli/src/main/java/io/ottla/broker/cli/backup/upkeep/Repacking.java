package io.ottla.broker.cli.backup.upkeep;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Pack;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.PackContent;
import io.ottla.broker.cli.backup.store.PackWriter;
import io.ottla.broker.peer.client.LastingException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the indexes of a point anew, without the extents that the cluster has deleted. Packs that are small or mostly
 * deleted are written anew too. All extents keep their order.
 */
public final class Repacking {
    /** A pack is small below this share of the full size. */
    private static final int SMALL_SHARE = 12;

    /** A pack keeps deleted extents for at most this many repackings, however few they are. */
    private static final int DEFERRALS_MAX = 30;

    private final BackupStore store;
    private final Job job;
    private final PackWriter writer;
    private final Map<Long, Long> startOffsets = new HashMap<>();

    /** A small pack that is written anew only if the next one is too. */
    private Optional<Pack> held = Optional.empty();

    private boolean isRewriting;

    public Repacking(BackupStore store, PackWriter writer, List<SavedTopic> topics) {
        this.store = store;
        this.job = store.job();
        this.writer = writer;
        topics.forEach(topic -> topic.logs().forEach(log -> startOffsets.put(log.copy(), log.startOffset())));
    }

    /**
     * Returns the indexes that replace these.
     *
     * @throws LastingException when an object is damaged
     */
    public List<Index> run(List<Index> indexes) throws IOException, InterruptedException {
        if (indexes.size() == 1
                && store.packs(indexes.getFirst()).stream().map(this::liveOf).noneMatch(this::isWasteful)) {
            return indexes;
        }
        for (Index index : indexes) {
            for (Pack pack : store.packs(index)) {
                job.progress(() -> "repacking, at index " + (indexes.indexOf(index) + 1) + " of " + indexes.size());
                take(liveOf(pack));
            }
        }
        release();
        return writer.flush();
    }

    private Pack liveOf(Pack pack) {
        return pack.only(extent -> extent.toOffset() > startOffsets.getOrDefault(extent.copy(), Long.MAX_VALUE));
    }

    private boolean isWasteful(Pack live) {
        boolean isOld = job.clock().nowMs() - RunId.timeMsOf(live.key())
                > DEFERRALS_MAX * job.limits().upkeepMs();
        return live.bytesOfExtents() < (isOld ? live.bytes() : live.bytes() / 2);
    }

    private void take(Pack live) throws IOException, InterruptedException {
        if (live.extents().isEmpty()) {
            return;
        }
        boolean isSmall = live.bytes() < job.limits().packBytes() / SMALL_SHARE;
        isRewriting = isWasteful(live) || (isSmall && (isRewriting || held.isPresent()));
        release();
        if (isSmall && !isRewriting) {
            held = Optional.of(live);
        } else {
            pass(live);
        }
    }

    private void release() throws IOException, InterruptedException {
        if (held.isPresent()) {
            pass(held.get());
            held = Optional.empty();
        }
    }

    private void pass(Pack live) throws IOException, InterruptedException {
        if (!isRewriting) {
            writer.keep(live);
            return;
        }
        PackContent content = PackContent.read(store, live);
        if (content.damage().isPresent()) {
            throw new LastingException(content.damage().get());
        }
        for (Extent extent : live.extents()) {
            writer.add(
                    extent.copy(),
                    extent.fromOffset(),
                    extent.toOffset(),
                    List.of(content.bytes().get(extent)));
        }
    }
}
