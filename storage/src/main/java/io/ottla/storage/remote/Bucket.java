package io.ottla.storage.remote;

import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoredObject;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The tiered topics in an object store. Any thread may call the methods, which block. */
public record Bucket(ObjectStore store, RemoteKeys keys) {
    /** The age from which an unfinished upload counts as abandoned. */
    public static final long ABANDONED_MS = 24 * 60 * 60 * 1000L;

    private static final String OWNER = "owner";
    private static final Pattern TOPIC = Pattern.compile("(.+)-(" + RemoteKeys.ID + ")");

    /** @param known segments whose manifests need not be read again */
    public RemoteListing list(RemotePartition partition, RemoteCatalog known) throws IOException {
        return new ListingReader(this, partition).read(known);
    }

    /** The summaries of a partition, the newest last. Much cheaper than {@link #list}. */
    public List<Summary> summaries(RemotePartition partition) throws IOException {
        return ListingReader.summaries(store.list(keys.notesOf(partition)));
    }

    /** The start of the latest {@link Era} in which a leader of the topic has written here. */
    public int eraOf(Uuid topicId) throws IOException {
        List<Summary> summaries = ListingReader.summaries(store.list(keys.notesOf(topicId)));
        return summaries.isEmpty() ? 0 : Era.startOf(summaries.getLast().leaderEpoch());
    }

    /** The names of the topics that have segments, by id. Some may be deleted, and may share a name with a later one. */
    public SortedMap<Uuid, String> topics() throws IOException {
        SortedMap<Uuid, String> topics = new TreeMap<>();
        for (String folder : store.folders(keys.prefix())) {
            Matcher topic = TOPIC.matcher(folder);
            if (topic.matches()) {
                topics.put(Uuid.parse(topic.group(2)), topic.group(1));
            }
        }
        return topics;
    }

    /** Frees the space of abandoned uploads. Other programs may use the same prefix, so their uploads stay. */
    public void dropUnfinished(long beforeMs) throws IOException {
        store.dropUnfinished(keys.prefix(), this::isInLayout, beforeMs);
    }

    private boolean isInLayout(String key) {
        String folder = key.substring(keys.prefix().length()).split("/", 2)[0];
        return key.startsWith(keys.own("")) || TOPIC.matcher(folder).matches();
    }

    /** The topics that have summaries or other notes. */
    public Set<Uuid> topicsWithNotes() throws IOException {
        return store.folders(keys.own("")).stream()
                .filter(folder -> folder.matches(RemoteKeys.ID))
                .map(Uuid::parse)
                .collect(Collectors.toSet());
    }

    /** The partitions of a topic that have segments, in order. */
    public List<RemotePartition> partitions(String topic, Uuid topicId) throws IOException {
        return store.folders(keys.segmentsOf(topic, topicId)).stream()
                .filter(folder -> folder.matches("\\d{1,9}"))
                .map(Integer::valueOf)
                .sorted()
                .map(partition -> new RemotePartition(topic, topicId, partition))
                .toList();
    }

    /** Downloads one of a segment's small files. */
    public ByteBuffer index(RemoteSegment segment, IndexKind kind) throws IOException {
        return JoinedIndexes.read(this, segment, kind)
                .orElseThrow(() -> new IOException("the object " + keys.indexes(segment)
                        + " is damaged. If this lasts, put a good copy of it back"));
    }

    /** Like {@link #index}, for one that only shortens a search. If it is damaged, it has no entries. */
    public ByteBuffer indexOrNone(RemoteSegment segment, IndexKind kind) throws IOException {
        return JoinedIndexes.read(this, segment, kind).orElse(ByteBuffer.allocate(0));
    }

    public void delete(RemoteSegment segment) throws IOException {
        store.delete(keys.manifest(segment));
        store.delete(keys.log(segment));
        store.delete(keys.indexes(segment));
    }

    public void summarize(RemotePartition partition, Summary summary, RemoteCatalog catalog) throws IOException {
        List<String> manifests =
                catalog.segments().stream().map(Manifest::format).toList();
        store.put(keys.summary(partition, summary), PackedLines.pack(manifests));
    }

    /** Marks segments as {@linkplain RemoteListing#dropped dropped}. Returns the key of the note. */
    public String noteDropped(RemotePartition partition, Uuid noteId, RemoteCatalog segments) throws IOException {
        String key = keys.notesOf(partition) + noteId + RemoteKeys.DROPPED;
        store.put(
                key,
                PackedLines.pack(
                        segments.ids().stream().map(Uuid::toString).sorted().toList()));
        return key;
    }

    public void noteErased(RemotePartition partition, Erasure erasure) throws IOException {
        store.put(keys.erasure(partition, erasure), line("erased"));
    }

    /** The id of the cluster that may change the bucket; empty if none has claimed it. */
    public Optional<String> owner() throws IOException {
        return store.find(keys.own(OWNER)).map(bytes -> new String(bytes, StandardCharsets.UTF_8).strip());
    }

    /** Makes a cluster the owner, even if the bucket has one. */
    public void claim(String clusterId) throws IOException {
        store.put(keys.own(OWNER), line(clusterId));
    }

    /** Notes that a topic is deleted, so that its objects get swept. */
    public void noteDeleted(Uuid topicId) throws IOException {
        store.put(keys.tombstone(topicId), line("deleted"));
    }

    /** The time at which each deleted topic was noted. */
    public SortedMap<Uuid, Long> tombstones() throws IOException {
        SortedMap<Uuid, Long> tombstones = new TreeMap<>();
        for (StoredObject object : store.list(keys.tombstones())) {
            String name = object.key().substring(keys.tombstones().length());
            if (name.matches(RemoteKeys.ID)) {
                tombstones.put(Uuid.parse(name), object.modifiedMs());
            }
        }
        return tombstones;
    }

    /** Deletes all objects whose keys begin with {@code prefix}. */
    public void deleteAll(String prefix) throws IOException {
        // In this order, a manifest goes before the rest of its segment.
        for (String key : store.list(prefix).stream()
                .map(StoredObject::key)
                .sorted()
                .toList()
                .reversed()) {
            store.delete(key);
        }
    }

    private static ObjectBody line(String text) {
        return ObjectBody.of((text + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
