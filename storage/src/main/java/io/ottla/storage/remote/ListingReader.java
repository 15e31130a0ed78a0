package io.ottla.storage.remote;

import io.ottla.storage.object.MissingObjectException;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoredObject;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes one {@link RemoteListing}. Keys of an unknown form are left out, and so are never deleted. */
final class ListingReader {
    private static final Pattern SEGMENT =
            Pattern.compile("(.*/\\d{20}-" + RemoteKeys.ID + ")\\.(?:log|indexes|rsm-manifest)");
    private static final Pattern EPOCH_AND_OFFSET = Pattern.compile(".*/(\\d{1,9})-(\\d{1,18})\\.\\w+");

    private final Bucket bucket;
    private final ObjectStore store;
    private final RemoteKeys keys;
    private final RemotePartition partition;
    private final Map<String, RemoteSegment> knownManifests = new HashMap<>();
    private final Map<String, StoredObject> objects = new TreeMap<>();
    private final List<StoredObject> orphans = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();

    ListingReader(Bucket bucket, RemotePartition partition) {
        this.bucket = bucket;
        this.store = bucket.store();
        this.keys = bucket.keys();
        this.partition = partition;
    }

    /** Reads the notes first. A note of dropped segments goes after them, so no such segment is seen without it. */
    RemoteListing read(RemoteCatalog known) throws IOException {
        List<StoredObject> notes = store.list(keys.notesOf(partition));
        Map<StoredObject, List<Uuid>> drops = drops(notes);
        List<Summary> summaries = summaries(notes);
        known.segments().forEach(this::remember);
        if (known.segments().isEmpty() && !summaries.isEmpty()) {
            store.find(keys.summary(partition, summaries.getLast()))
                    .flatMap(PackedLines::unpack)
                    .ifPresent(lines -> lines.forEach(line -> remember(Manifest.parse(partition, line))));
        }
        RemoteCatalog catalog = catalog();
        Set<Uuid> present = catalog.ids();
        Set<Uuid> dropped = new HashSet<>();
        drops.forEach((note, ids) -> {
            dropped.addAll(ids);
            if (ids.stream().noneMatch(present::contains)) {
                orphans.add(note);
            }
        });
        List<Erasure> erasures = parse(notes, RemoteKeys.ERASED, Erasure::new).toList();
        return new RemoteListing(catalog, summaries, dropped, erasures, orphans, faults);
    }

    private void remember(RemoteSegment segment) {
        knownManifests.put(keys.manifest(segment), segment);
    }

    static List<Summary> summaries(List<StoredObject> notes) {
        return parse(notes, RemoteKeys.SUMMARY, Summary::new).sorted().toList();
    }

    private static <T> Stream<T> parse(List<StoredObject> notes, String ending, BiFunction<Integer, Long, T> kind) {
        return notes.stream()
                .filter(note -> note.key().endsWith(ending))
                .map(note -> EPOCH_AND_OFFSET.matcher(note.key()))
                .filter(Matcher::matches)
                .map(key -> kind.apply(Integer.parseInt(key.group(1)), Long.parseLong(key.group(2))));
    }

    private Map<StoredObject, List<Uuid>> drops(List<StoredObject> notes) throws IOException {
        Map<StoredObject, List<Uuid>> drops = new LinkedHashMap<>();
        for (StoredObject note : notes) {
            Optional<byte[]> content =
                    note.key().endsWith(RemoteKeys.DROPPED) ? store.find(note.key()) : Optional.empty();
            if (content.isPresent()) {
                List<String> ids = PackedLines.unpack(content.get())
                        .orElseThrow(() -> new IOException("the object " + note.key() + " is damaged; delete it"));
                drops.put(note, ids.stream().map(Uuid::parse).toList());
            }
        }
        return drops;
    }

    private RemoteCatalog catalog() throws IOException {
        store.list(keys.segmentsOf(partition)).forEach(object -> objects.put(object.key(), object));
        List<RemoteSegment> segments = new ArrayList<>();
        for (StoredObject object : objects.values()) {
            Matcher key = SEGMENT.matcher(object.key());
            if (!key.matches()) {
                continue;
            }
            if (object.key().endsWith(RemoteKeys.MANIFEST)) {
                segment(object).ifPresent(segments::add);
            } else if (!objects.containsKey(key.group(1) + RemoteKeys.MANIFEST)) {
                orphans.add(object);
            }
        }
        return new RemoteCatalog(segments);
    }

    private Optional<RemoteSegment> segment(StoredObject manifest) throws IOException {
        try {
            RemoteSegment known = knownManifests.get(manifest.key());
            return Optional.of(known == null ? download(manifest) : checked(manifest.key(), known));
        } catch (MissingObjectException deletedSinceListed) {
            return Optional.empty();
        } catch (IllegalArgumentException unusable) {
            faults.add(manifest.key() + " cannot be used: " + unusable.getMessage());
            return Optional.empty();
        }
    }

    private RemoteSegment download(StoredObject manifest) throws IOException {
        byte[] content = store.find(manifest.key()).orElseThrow(() -> new MissingObjectException(manifest.key()));
        if (content.length != manifest.sizeBytes()) {
            throw new IOException("the object " + manifest.key() + " has arrived incomplete");
        }
        RemoteSegment segment =
                checked(manifest.key(), Manifest.parse(partition, new String(content, StandardCharsets.UTF_8)));
        if (JoinedIndexes.contradicts(bucket, segment, content)) {
            throw new IllegalArgumentException("it does not fit the checksum in its .indexes");
        }
        return segment;
    }

    private RemoteSegment checked(String key, RemoteSegment segment) {
        if (!keys.manifest(segment).equals(key)) {
            throw new IllegalArgumentException("it describes another segment");
        }
        if (!has(keys.log(segment), segment.sizeBytes()) || !has(keys.indexes(segment), segment.indexesBytes())) {
            throw new IllegalArgumentException("its .log or .indexes is missing, or has another size");
        }
        return segment;
    }

    private boolean has(String key, long sizeBytes) {
        return objects.containsKey(key) && objects.get(key).sizeBytes() == sizeBytes;
    }
}
