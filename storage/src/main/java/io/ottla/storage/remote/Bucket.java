package io.ottla.storage.remote;

import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.ReadRoom;
import io.ottla.storage.object.TooLargeException;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tiered topics in an object store. Any thread may call the methods, which block.
 *
 * @param room bounds all that is read from the store into the heap
 */
public record Bucket(ObjectStore store, RemoteKeys keys, ReadRoom room) {
    /** The age from which an unfinished upload counts as abandoned. */
    public static final long ABANDONED_MS = 24 * 60 * 60 * 1000L;

    private static final String OWNER = "owner";
    private static final Pattern TOPIC = Pattern.compile("(.+)-(" + RemoteKeys.ID + ")");
    private static final Pattern ID = Pattern.compile(RemoteKeys.ID);
    private static final Pattern PARTITION = Pattern.compile("\\d{1,9}");
    private static final Logger LOG = LoggerFactory.getLogger(Bucket.class);

    /** A bucket for a command, which has its heap to itself. */
    public Bucket(ObjectStore store, RemoteKeys keys) {
        this(store, keys, ReadRoom.ofCommand());
    }

    /** @param known segments whose manifests need not be read again */
    public RemoteListing list(RemotePartition partition, RemoteCatalog known) throws IOException {
        try (ReadRoom.Claim claim = room.forListing(keys.segmentsOf(partition))) {
            return new ListingReader(this, partition, claim).read(known);
        }
    }

    /** The newest summary of a partition. Much cheaper than {@link #list}. */
    public Optional<Summary> newestSummary(RemotePartition partition) throws IOException {
        return newestSummary(keys.notesOf(partition));
    }

    /** The start of the latest {@link Era} in which a leader of the topic has written here. */
    public int eraOf(Uuid topicId) throws IOException {
        return newestSummary(keys.notesOf(topicId))
                .map(summary -> Era.startOf(summary.leaderEpoch()))
                .orElse(0);
    }

    private Optional<Summary> newestSummary(String prefix) throws IOException {
        TreeSet<Summary> newest = new TreeSet<>();
        store.list(prefix, note -> {
            Notes.summaryIn(note).ifPresent(newest::add);
            if (newest.size() > 1) {
                newest.removeFirst();
            }
        });
        return newest.stream().findFirst();
    }

    /** The names of the topics that have segments, by id. Some may be deleted, and may share a name with a later one. */
    public SortedMap<Uuid, String> topics() throws IOException {
        SortedMap<Uuid, String> topics = new TreeMap<>();
        for (String folder : folders(keys.prefix(), TOPIC, HeapCost.TOPIC)) {
            Matcher topic = TOPIC.matcher(folder);
            if (topic.matches()) {
                topics.put(Uuid.parse(topic.group(2)), topic.group(1));
            }
        }
        return topics;
    }

    /** The folders whose names have a form. Others take no room, since other programs may use the same prefix. */
    private Set<String> folders(String prefix, Pattern form, int heapBytesEach) throws IOException {
        Set<String> found = new TreeSet<>();
        try (ReadRoom.Claim claim = room.forListing(prefix)) {
            store.folders(prefix, folder -> {
                if (form.matcher(folder).matches()) {
                    claim.take(heapBytesEach + HeapCost.of(folder));
                    found.add(folder);
                }
            });
        }
        return found;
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
        return folders(keys.own(""), ID, HeapCost.TOPIC).stream()
                .map(Uuid::parse)
                .collect(Collectors.toSet());
    }

    /** The partitions of a topic that have segments, in order. */
    public List<RemotePartition> partitions(String topic, Uuid topicId) throws IOException {
        return folders(keys.segmentsOf(topic, topicId), PARTITION, HeapCost.ID).stream()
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

    /** Like {@link #index}, for one that only shortens a search. If it is damaged or too large, it has no entries. */
    public ByteBuffer indexOrNone(RemoteSegment segment, IndexKind kind) throws IOException {
        try {
            return JoinedIndexes.read(this, segment, kind).orElse(ByteBuffer.allocate(0));
        } catch (TooLargeException tooLarge) {
            LOG.warn("Remote reads go without an index, and are slower: {}", tooLarge.getMessage());
            return ByteBuffer.allocate(0);
        }
    }

    public void delete(RemoteSegment segment) throws IOException {
        store.delete(keys.manifest(segment));
        store.delete(keys.log(segment));
        store.delete(keys.indexes(segment));
    }

    public void summarize(RemotePartition partition, Summary summary, RemoteCatalog catalog) throws IOException {
        store.put(keys.summary(partition, summary), Manifest.linesOf(partition).pack(catalog.segments()));
    }

    /** Marks segments as {@linkplain RemoteListing#dropped dropped}. Returns the key of the note. */
    public String noteDropped(RemotePartition partition, Uuid noteId, RemoteCatalog segments) throws IOException {
        String key = keys.notesOf(partition) + noteId + RemoteKeys.DROPPED;
        store.put(key, PackedLines.IDS.pack(new TreeSet<>(segments.ids())));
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
        try (ReadRoom.Claim claim = room.forListing(keys.tombstones())) {
            store.list(keys.tombstones(), object -> {
                String name = object.key().substring(keys.tombstones().length());
                if (name.matches(RemoteKeys.ID)) {
                    claim.take(HeapCost.ID);
                    tombstones.put(Uuid.parse(name), object.modifiedMs());
                }
            });
        }
        return tombstones;
    }

    /** Deletes all objects whose keys begin with {@code prefix}, the manifests first. */
    public void deleteAll(String prefix) throws IOException {
        store.list(prefix, object -> {
            if (object.key().endsWith(RemoteKeys.MANIFEST)) {
                store.delete(object.key());
            }
        });
        store.list(prefix, object -> store.delete(object.key()));
    }

    private static ObjectBody line(String text) {
        return ObjectBody.of((text + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
