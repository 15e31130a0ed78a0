package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.Era;
import io.ottla.storage.remote.SavedState;
import io.ottla.storage.remote.SavedTopic;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the topics to restore. Several topics in a bucket may have the same name, if clusters have followed each other. */
final class TopicChoice {

    static final String TAKEN =
            "the cluster has another topic of this name, and a restore never overwrites one that exists."
                    + " If a client has just created it, stop the client and delete that topic";

    private final Bucket bucket;
    private final TargetCluster cluster;
    private final Job job;
    private final Map<Uuid, SavedTopic> saved = new HashMap<>();

    /** The ids for each name, with that of the latest cluster first. */
    private final SortedMap<String, List<Uuid>> byName = new TreeMap<>();

    /** The same topics, as NAME-ID. */
    private final Map<String, Uuid> byFolder = new HashMap<>();

    private final Map<Uuid, String> names = new LinkedHashMap<>();

    TopicChoice(Bucket bucket, TargetCluster cluster, Job job) throws IOException {
        this.bucket = bucket;
        this.cluster = cluster;
        this.job = job;
        for (SavedTopic topic : new SavedState(bucket).topics().reversed()) {
            saved.put(topic.id(), topic);
            names.put(topic.id(), topic.name());
        }
        names.putAll(bucket.topics());
        names.keySet().removeAll(bucket.tombstones().keySet());
        names.forEach((id, name) -> {
            byName.computeIfAbsent(name, unused -> new ArrayList<>()).add(id);
            byFolder.put(name + "-" + id, id);
        });
    }

    List<String> allNames() {
        return List.copyOf(byName.keySet());
    }

    /** The id that each name had first. A new cluster with the old id adds its own topics to the bucket. */
    Map<String, Uuid> firstIds() {
        Map<String, Uuid> ids = new TreeMap<>();
        byName.forEach((name, all) -> ids.put(name, all.getLast()));
        return ids;
    }

    /**
     * Returns the topic whose restore has begun, or else the one with the latest upload. Empty if the cluster has its own topic of that name, and the bucket has no records of another.
     * Also empty if a backup or a mirror has brought the topic back.
     *
     * @param wanted NAME or NAME-ID
     */
    Optional<StoredTopic> choose(String wanted) throws IOException, InterruptedException {
        List<Uuid> ids = byFolder.containsKey(wanted) ? List.of(byFolder.get(wanted)) : byName.get(wanted);
        if (ids == null) {
            throw new LastingException(
                    "the bucket has no such topic, or it was deleted. Check the name, and rsm.config.key.prefix");
        }
        String name = names.get(ids.getFirst());
        Optional<MetadataResponseTopic> live = cluster.patiently(() -> cluster.topic(name));
        boolean isOwn = live.isPresent() && !cluster.patiently(() -> wasRestored(live.get()));
        List<StoredTopic> stored = new ArrayList<>();
        for (Uuid id : ids) {
            if (!(isOwn && live.get().topicId().equals(id))) {
                stored.add(StoredTopic.read(bucket, name, id, Optional.ofNullable(saved.get(id))));
            }
        }
        stored.sort(Comparator.comparingLong(StoredTopic::uploadedMs).reversed());
        Optional<StoredTopic> chosen = stored.stream()
                .filter(topic -> live.isEmpty() || live.get().topicId().equals(topic.id()))
                .findFirst();
        chosen.ifPresent(stored::remove);
        for (StoredTopic other : stored.stream().filter(StoredTopic::hasRecords).toList()) {
            if (chosen.isEmpty() && cluster.patiently(() -> cluster.isMirror(name))) {
                job.say("  A backup or a mirror has brought it back. Its former objects stay in the bucket, as " + name
                        + "-" + other.id() + ", and may have later records.");
                continue;
            }
            if (chosen.isEmpty()) {
                throw new LastingException(TAKEN);
            }
            job.say("  The bucket has another topic of this name, which is left out. '--topic " + name + "-"
                    + other.id() + "' names it.");
        }
        return chosen;
    }

    /** A mirror has such epochs, too. A restored one has lost its keys. */
    private boolean wasRestored(MetadataResponseTopic topic) throws IOException {
        return topic.partitions().stream().anyMatch(partition -> Era.startOf(partition.leaderEpoch()) > 0)
                && !cluster.isMirror(topic.name());
    }
}
