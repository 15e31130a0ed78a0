package io.ottla.broker.status.use;

import io.ottla.broker.data.use.TopicUses;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.io.Uuid;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/** One broker's notes on the topics that it has, or has had. For use by one thread. */
public final class UseBook {
    /** The longest time for which a note stays unsaved. */
    public static final long SAVE_INTERVAL_MS = 60_000;

    /** Stands for the replicas of a topic whose use this broker cannot vouch for. */
    private static final long UNWATCHED = -1;

    private Map<Uuid, Entry> entries;
    private boolean hasChanged;

    /** @param brokers a checksum of the ids of the brokers with a replica, or {@link #UNWATCHED} */
    record Entry(Use use, long brokers) {}

    /**
     * @param run the incarnation id of the broker that has saved the entries
     * @param entries as they were at {@code timeMs}
     */
    record Saved(long timeMs, Uuid run, Map<Uuid, Entry> entries) {
        static final Saved NOTHING = new Saved(0, Uuid.ZERO, Map.of());

        /** Ends the watch if another run came after the save, such as one of Kafka, since its uses are missing. */
        Saved after(Uuid lastRun) {
            if (run.equals(lastRun)) {
                return this;
            }
            Map<Uuid, Entry> unwatched = new LinkedHashMap<>(entries);
            unwatched.replaceAll((_, entry) -> new Entry(entry.use().knownSince(Use.NONE), UNWATCHED));
            return new Saved(timeMs, run, unwatched);
        }
    }

    /** A topic that was in use at the last save may have been used a little longer. Any other use was saved at once. */
    UseBook(Saved saved, long nowMs) {
        long doubtEndMs = Math.min(nowMs, saved.timeMs() + 2 * SAVE_INTERVAL_MS);
        // The file must name this run, even if the run adds no note.
        hasChanged = !saved.entries().isEmpty();
        entries = new LinkedHashMap<>(saved.entries());
        entries.replaceAll((_, entry) -> {
            Use use = entry.use();
            return use.isKnown() && use.isUsedSince(saved.timeMs() - TopicUses.PAUSE_MS)
                    ? new Entry(use.knownSince(Math.max(use.knownSinceMs(), doubtEndMs)), entry.brokers())
                    : entry;
        });
    }

    /**
     * Takes over the latest uses, and drops deleted topics.
     *
     * @param isWatched false for a topic that this broker has no replica of, or that brokers write to themselves
     */
    void update(Collection<TopicImage> topics, Predicate<String> isWatched, TopicUses uses, long nowMs) {
        Map<Uuid, Entry> next = new LinkedHashMap<>();
        for (TopicImage topic : topics) {
            Entry before = entries.getOrDefault(topic.id(), new Entry(Use.UNKNOWN, UNWATCHED));
            long brokers = isWatched.test(topic.name()) ? brokersOf(topic) : UNWATCHED;
            // A broker that has lost its replicas may leave the cluster, and take its notes along.
            long sinceMs = brokers == before.brokers() ? before.use().knownSinceMs() : nowMs;
            Use use = new Use(
                    newer(uses.writeMs(topic.name()), before.use().writeMs()),
                    newer(uses.readMs(topic.name()), before.use().readMs()),
                    brokers == UNWATCHED ? Use.NONE : sinceMs);
            if (!use.equals(Use.UNKNOWN)) {
                next.put(topic.id(), new Entry(use, brokers));
            }
        }
        hasChanged |= !next.equals(entries);
        entries = next;
    }

    private static long newer(long sinceStartMs, long storedMs) {
        return sinceStartMs == Use.NONE ? storedMs : sinceStartMs;
    }

    private static long brokersOf(TopicImage topic) {
        SortedSet<Integer> ids = new TreeSet<>();
        topic.partitions()
                .values()
                .forEach(partition -> ids.addAll(partition.replicas().toList()));
        CRC32C checksum = new CRC32C();
        checksum.update(ids.toString().getBytes(StandardCharsets.UTF_8));
        return checksum.getValue();
    }

    Map<Uuid, Use> of(Set<Uuid> topics) {
        Map<Uuid, Use> uses = new LinkedHashMap<>();
        entries.forEach((id, entry) -> {
            if (topics.contains(id)) {
                uses.put(id, entry.use());
            }
        });
        return uses;
    }

    /** Returns empty if nothing has changed since the last call. */
    Optional<Saved> takeUnsaved(Uuid run, long nowMs) {
        Optional<Saved> unsaved = hasChanged ? Optional.of(new Saved(nowMs, run, entries)) : Optional.empty();
        hasChanged = false;
        return unsaved;
    }
}
