package io.ottla.broker.tier;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.ImageListener;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.Era;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the objects of deleted topics. Each broker that sees a deletion writes a tombstone, and the caretaker sweeps.
 * All brokers also survey the bucket, since the caretaker's metadata log may begin after a deletion.
 * A tombstone stays for a day, since uploads may still arrive. Owned by a shard, and has one job at a time.
 *
 * <p>Only a deletion in the metadata log counts. A topic also leaves the image when the controllers lose their data, and
 * then the bucket is needed most. It also counts only for objects of the deleted topic's {@link Era}. With an earlier
 * one, the topic was restored just for reading. With a later one, another cluster has restored it.
 */
final class Sweeper implements ImageListener {
    /** Stands for the name of a topic that has notes, but no segments. */
    private static final String NAMELESS = "";

    /** After so many topics, the store is probably down. */
    private static final int REFUSALS_MAX = 10;

    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);

    private final Tiering tiering;
    private final Shard shard;
    private final Attempts attempts;

    /** Topics that the image lacks, until the metadata log is asked about them. */
    private final Map<Uuid, String> vanished = new TreeMap<>();

    /** Deleted topics, until they have their tombstones. */
    private final Map<Uuid, Deletion> deleted = new TreeMap<>();

    private final Set<Uuid> reported = new HashSet<>();
    private long sweepMs = Long.MIN_VALUE;
    private long surveyMs = Long.MIN_VALUE;
    private boolean isBusy;

    private record Deletion(String topic, int era) {}

    Sweeper(Tiering tiering, Shard shard) {
        this.tiering = tiering;
        this.shard = shard;
        attempts = new Attempts(tiering);
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        delta.topics().forEach((id, change) -> {
            if (change instanceof ImageDelta.Deleted gone
                    && before.configs().ofTopic(gone.topic().name()).keySet().stream()
                            .anyMatch(key -> key.startsWith("remote."))) {
                shard.sendEvenIfFull(turn -> vanished.put(id, gone.topic().name()));
            }
        });
    }

    void step(Supplier<Map<Uuid, Integer>> deletedTopics, ShardTurn turn) {
        if (isBusy) {
            return;
        }
        if (!vanished.isEmpty()) {
            Map<Uuid, String> asked = new TreeMap<>(vanished);
            vanished.clear();
            run(waiting -> deletedTopics.get(), epochs -> sort(asked, epochs), turn);
        } else if (tiering.mayWrite() && attempts.isDue(turn)) {
            if (!deleted.isEmpty()) {
                beginTombstones(turn);
            } else {
                takeCare(turn);
            }
        }
    }

    private void sort(Map<Uuid, String> topics, Map<Uuid, Integer> deletedEpochs) {
        topics.forEach((id, name) -> {
            if (deletedEpochs.containsKey(id)) {
                deleted.put(id, new Deletion(name, Era.startOf(deletedEpochs.get(id))));
            }
        });
        topics.keySet().removeAll(deleted.keySet());
        report(topics);
    }

    private void report(Map<Uuid, String> kept) {
        List<String> unknown = new ArrayList<>();
        kept.forEach((id, name) -> {
            if (!name.equals(NAMELESS) && !exists(id) && reported.add(id)) {
                unknown.add(name + "-" + id);
            }
        });
        if (!unknown.isEmpty()) {
            LOG.warn(
                    "Tiered storage keeps the objects of topics that this cluster does not know: {}. 'ottla remote restore"
                            + " --topic' brings them back where their names are free."
                            + " If you then delete the topics, their objects leave {}",
                    String.join(", ", unknown),
                    tiering.settings().store());
        }
    }

    private void beginTombstones(ShardTurn turn) {
        deleted.keySet().removeIf(this::exists);
        Map<Uuid, Deletion> due = new TreeMap<>(deleted);
        run(
                waiting -> writeTombstones(due),
                kept -> {
                    report(kept);
                    deleted.clear();
                    sweepMs = turn.steadyMs();
                },
                turn);
    }

    /** Returns the topics whose segments stay. Runs on the store's threads. */
    private Map<Uuid, String> writeTombstones(Map<Uuid, Deletion> deletions) throws IOException {
        tiering.checkOwner();
        Bucket bucket = tiering.bucket();
        Map<Uuid, String> kept = new TreeMap<>();
        for (Uuid id : deletions.keySet()) {
            Deletion deletion = deletions.get(id);
            if (bucket.eraOf(id) == deletion.era()) {
                bucket.noteDeleted(id);
            } else if (!bucket.partitions(deletion.topic(), id).isEmpty()) {
                kept.put(id, deletion.topic());
            }
        }
        return kept;
    }

    /** Begins the job that is due first, so that one which keeps failing does not hold up the other. */
    private void takeCare(ShardTurn turn) {
        long abandonedMs = turn.expiryMs() - Bucket.ABANDONED_MS;
        long soonMs = turn.steadyMs() + tiering.settings().intervalMs();
        if (tiering.isCaretaker() && sweepMs <= Math.min(surveyMs, turn.steadyMs())) {
            sweepMs = soonMs;
            run(
                    waiting -> sweep(abandonedMs),
                    names -> names.forEach(
                            name -> LOG.info("Deleted the remote segments of the deleted topic {}", name)),
                    turn);
        } else if (surveyMs <= turn.steadyMs()) {
            surveyMs = soonMs;
            run(
                    waiting -> survey(abandonedMs),
                    unknown -> {
                        vanished.putAll(unknown);
                        surveyMs = turn.steadyMs() + tiering.settings().surveyIntervalMs();
                    },
                    turn);
        }
    }

    /** Returns the names of the topics that had segments. Runs on the store's threads. */
    private List<String> sweep(long abandonedMs) throws IOException {
        Bucket bucket = tiering.bucket();
        Map<Uuid, Long> tombstones = bucket.tombstones();
        tombstones.keySet().removeIf(this::exists);
        if (tombstones.isEmpty()) {
            return List.of();
        }
        Map<Uuid, String> topics = bucket.topics();
        topics.keySet().retainAll(tombstones.keySet());
        Set<Uuid> withNotes = bucket.topicsWithNotes();
        List<IOException> refusals = new ArrayList<>();
        for (Uuid id : tombstones.keySet()) {
            try {
                if (topics.containsKey(id)) {
                    bucket.deleteAll(bucket.keys().segmentsOf(topics.get(id), id));
                }
                if (withNotes.contains(id)) {
                    bucket.deleteAll(bucket.keys().notesOf(id));
                }
                if (tombstones.get(id) < abandonedMs) {
                    bucket.store().delete(bucket.keys().tombstone(id));
                }
            } catch (IOException refused) {
                // A lock on the young objects of one topic must not keep those of the others.
                refusals.add(refused);
                if (refusals.size() == REFUSALS_MAX) {
                    break;
                }
            }
        }
        if (!refusals.isEmpty()) {
            throw refusals.getFirst();
        }
        return List.copyOf(topics.values());
    }

    /** Returns the topics that have neither a place in the image nor a tombstone. Runs on the store's threads. */
    private Map<Uuid, String> survey(long abandonedMs) throws IOException {
        Bucket bucket = tiering.bucket();
        Map<Uuid, String> topics = bucket.topics();
        bucket.topicsWithNotes().forEach(id -> topics.putIfAbsent(id, NAMELESS));
        topics.keySet().removeIf(this::exists);
        topics.keySet().removeAll(bucket.tombstones().keySet());
        try {
            if (tiering.isCaretaker()) {
                bucket.dropUnfinished(abandonedMs);
            }
        } catch (IOException refused) {
            // S3 has separate rights for this, and all else works without them.
            tiering.warn("Tiered storage cannot remove unfinished uploads: " + Attempts.reason(refused));
        }
        return topics;
    }

    private boolean exists(Uuid topicId) {
        return tiering.view().nameOf(topicId) != null;
    }

    private <T> void run(StoreJob<T> job, Consumer<T> then, ShardTurn turn) {
        isBusy = true;
        tiering.run(
                Lane.EXPIRE,
                shard,
                job,
                result -> {
                    isBusy = false;
                    attempts.succeeded();
                    then.accept(result);
                },
                failure -> {
                    isBusy = false;
                    attempts.failed(
                            "Tiered storage cannot clear away deleted topics: " + Attempts.reason(failure), turn);
                });
    }
}
