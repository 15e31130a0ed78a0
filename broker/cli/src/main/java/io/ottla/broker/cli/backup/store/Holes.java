package io.ottla.broker.cli.backup.store;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Pack;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.format.SavedLog;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.text.Names;
import io.ottla.storage.object.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The damage that shows without a read of all records, and that keeps some topics of a point from being restored.
 *
 * @param causes each names an object
 */
public record Holes(List<String> topics, List<String> causes) {
    private static final int CAUSES_SHOWN_MAX = 5;

    /** Reads the indexes one by one, and lists the packs. */
    public static Holes find(BackupStore store, List<Index> indexes, Collection<SavedTopic> topics)
            throws IOException, InterruptedException {
        // The offset up to which each copy is whole.
        Map<Long, Long> reach = new HashMap<>();
        topics.forEach(topic -> topic.logs().forEach(log -> reach.put(log.copy(), log.startOffset())));
        ListedPacks listed = new ListedPacks(store);
        List<String> causes = new ArrayList<>();
        for (Index index : indexes) {
            try {
                for (Pack pack : store.packs(index)) {
                    store.job().progress(() -> "checking the objects, at " + pack.key());
                    Pack needed =
                            pack.only(extent -> extent.toOffset() > reach.getOrDefault(extent.copy(), Long.MAX_VALUE));
                    if (!needed.extents().isEmpty()) {
                        Optional<ListedPacks.Damage> damage = listed.damageOf(needed);
                        damage.ifPresent(found -> causes.add(found.text()));
                        advance(
                                reach,
                                needed,
                                damage.map(ListedPacks.Damage::readableBytes).orElse(Long.MAX_VALUE));
                    }
                }
            } catch (DamageException ofIndex) {
                causes.add(ofIndex.getMessage());
            }
        }
        Predicate<SavedLog> hasHole = log -> reach.get(log.copy()) < log.tail().nextOffset();
        return new Holes(
                topics.stream()
                        .filter(topic -> topic.logs().stream().anyMatch(hasHole))
                        .map(SavedTopic::name)
                        .toList(),
                causes);
    }

    private static void advance(Map<Long, Long> reach, Pack pack, long readableBytes) {
        for (Extent extent : pack.extents()) {
            if (extent.endPosition() <= readableBytes && extent.fromOffset() <= reach.get(extent.copy())) {
                reach.put(extent.copy(), extent.toOffset());
            }
        }
    }

    /** True if the store lists an archived object, or fewer bytes than these indexes name. It reads no object. */
    public static boolean areLikely(BackupStore store, List<Index> indexes) throws IOException, InterruptedException {
        long namedBytes = indexes.stream().mapToLong(Index::packBytes).sum();
        return store.job().ask(() -> {
                    // Each run asks this, so the list of packs is not kept.
                    LongAdder bytes = new LongAdder();
                    AtomicBoolean hasArchive = new AtomicBoolean();
                    store.objects().list(store.prefix() + RunId.PACKS, pack -> {
                        bytes.add(pack.sizeBytes());
                        hasArchive.compareAndSet(false, pack.hasArchiveClass());
                    });
                    return hasArchive.get() || bytes.sum() < namedBytes;
                })
                || store.list(RunId.INDEXES).stream().anyMatch(StoredObject::hasArchiveClass);
    }

    public boolean isEmpty() {
        return topics.isEmpty();
    }

    public String text() {
        return "records of " + Names.shown(topics) + " cannot be read: "
                + causes.stream().limit(CAUSES_SHOWN_MAX).collect(Collectors.joining("; "))
                + (causes.size() > CAUSES_SHOWN_MAX ? "; 'ottla backup validate' names the other objects" : "");
    }
}
