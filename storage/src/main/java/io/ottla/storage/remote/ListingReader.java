package io.ottla.storage.remote;

import io.ottla.storage.object.MissingObjectException;
import io.ottla.storage.object.ReadRoom;
import io.ottla.storage.object.StoredObject;
import io.ottla.storage.object.TooLargeException;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one {@link RemoteListing}. Keys of an unknown form are left out, and so are never deleted. A segment's name is
 * the part of its keys between the partition's folder and the ending.
 */
final class ListingReader {
    private static final Pattern SEGMENT =
            Pattern.compile("((?:.*/)?\\d{20}-" + RemoteKeys.ID + ")(\\.(?:log|indexes|rsm-manifest))");
    private static final long MISSING = -1;

    /** A reason may quote the manifest. */
    private static final int REASON_CHARS_MAX = 200;

    private static final Logger LOG = LoggerFactory.getLogger(ListingReader.class);

    private final Bucket bucket;
    private final RemotePartition partition;
    private final String folder;
    private final ReadRoom.Claim claim;
    private final Map<String, RemoteSegment> knownByName = new HashMap<>();
    private final Map<String, Listed> listedByName = new TreeMap<>();
    private final List<StoredObject> orphans = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();

    /** The three objects of a segment. Their keys would take five times the heap. */
    private static final class Listed {
        private long manifestBytes = MISSING;
        private long logBytes = MISSING;
        private long indexesBytes = MISSING;
        private long logModifiedMs;
        private long indexesModifiedMs;
    }

    /** @param claim gets all that the listing holds. A single object has a claim of its own, which names it */
    ListingReader(Bucket bucket, RemotePartition partition, ReadRoom.Claim claim) {
        this.bucket = bucket;
        this.partition = partition;
        this.claim = claim;
        folder = bucket.keys().segmentsOf(partition);
    }

    /** Reads the notes first. A note of dropped segments goes after them, so no such segment is seen without it. */
    RemoteListing read(RemoteCatalog known) throws IOException {
        Notes notes = Notes.read(bucket, partition);
        boolean needsSummary = known.segments().isEmpty() && !notes.summaries().isEmpty();
        for (RemoteSegment segment : needsSummary ? copiesIn(notes.summaries().getLast()) : known.segments()) {
            knownByName.put(bucket.keys().stem(segment).substring(folder.length()), segment);
        }
        RemoteCatalog catalog = catalog();
        Set<Uuid> present = catalog.ids();
        Set<Uuid> dropped = new HashSet<>();
        notes.drops().forEach((note, ids) -> {
            dropped.addAll(ids);
            if (ids.stream().noneMatch(present::contains)) {
                orphans.add(note);
            }
        });
        return new RemoteListing(catalog, notes.summaries(), dropped, notes.erasures(), orphans, faults);
    }

    private List<RemoteSegment> copiesIn(Summary summary) throws IOException {
        String key = bucket.keys().summary(partition, summary);
        try (ReadRoom.Claim own = bucket.room().forObject(key)) {
            return Manifest.linesOf(partition)
                    .readOrNone(bucket.store(), key, own)
                    .orElse(List.of());
        } catch (TooLargeException tooLarge) {
            LOG.warn("The manifests of {} are read one by one, since {}", partition, tooLarge.getMessage());
            return List.of();
        }
    }

    private RemoteCatalog catalog() throws IOException {
        bucket.store().list(folder, this::add);
        List<RemoteSegment> segments = new ArrayList<>();
        for (Map.Entry<String, Listed> entry : listedByName.entrySet()) {
            String name = entry.getKey();
            Listed listed = entry.getValue();
            if (listed.manifestBytes == MISSING) {
                addOrphan(new StoredObject(
                        folder + name + RemoteKeys.INDEXES, listed.indexesBytes, listed.indexesModifiedMs));
                addOrphan(new StoredObject(folder + name + RemoteKeys.LOG, listed.logBytes, listed.logModifiedMs));
            } else {
                Optional<RemoteSegment> segment = segment(name, listed);
                claim.take(segment.map(HeapCost::of).orElse(0L));
                segment.ifPresent(segments::add);
            }
        }
        return new RemoteCatalog(segments);
    }

    private void add(StoredObject object) throws IOException {
        Matcher key = SEGMENT.matcher(object.key().substring(folder.length()));
        if (!key.matches()) {
            return;
        }
        if (!listedByName.containsKey(key.group(1))) {
            claim.take(HeapCost.of(key.group(1)));
        }
        Listed listed = listedByName.computeIfAbsent(key.group(1), name -> new Listed());
        switch (key.group(2)) {
            case RemoteKeys.LOG -> {
                listed.logBytes = object.sizeBytes();
                listed.logModifiedMs = object.modifiedMs();
            }
            case RemoteKeys.INDEXES -> {
                listed.indexesBytes = object.sizeBytes();
                listed.indexesModifiedMs = object.modifiedMs();
            }
            default -> listed.manifestBytes = object.sizeBytes();
        }
    }

    private void addOrphan(StoredObject object) throws IOException {
        if (object.sizeBytes() != MISSING) {
            claim.take(HeapCost.of(object));
            orphans.add(object);
        }
    }

    private Optional<RemoteSegment> segment(String name, Listed listed) throws IOException {
        String key = folder + name + RemoteKeys.MANIFEST;
        try {
            RemoteSegment known = knownByName.remove(name);
            return Optional.of(known == null ? download(key, listed) : checked(key, listed, known));
        } catch (MissingObjectException deletedSinceListed) {
            return Optional.empty();
        } catch (TooLargeException tooLarge) {
            addFault(tooLarge.getMessage());
        } catch (IllegalArgumentException unusable) {
            String reason = String.valueOf(unusable.getMessage());
            addFault(key + " cannot be used: " + reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX)));
        }
        return Optional.empty();
    }

    private void addFault(String line) throws IOException {
        claim.take(HeapCost.of(line));
        faults.add(line);
    }

    private RemoteSegment download(String key, Listed listed) throws IOException {
        try (ReadRoom.Claim own = bucket.room().forObject(key)) {
            int sizeBytes = Math.clamp(listed.manifestBytes, 0, Integer.MAX_VALUE);
            own.take((long) HeapCost.TEXT_BYTE * sizeBytes);
            byte[] content = bucket.store().find(key, sizeBytes).orElseThrow(() -> new MissingObjectException(key));
            if (content.length != listed.manifestBytes) {
                throw new IOException("the object " + key + " has arrived incomplete");
            }
            String text = new String(content, StandardCharsets.UTF_8);
            own.take(HeapCost.ofJson(text));
            RemoteSegment segment = checked(key, listed, Manifest.parse(partition, text));
            if (JoinedIndexes.contradicts(bucket, segment, content)) {
                throw new IllegalArgumentException("it does not fit the checksum in its .indexes");
            }
            return segment;
        }
    }

    private RemoteSegment checked(String key, Listed listed, RemoteSegment segment) {
        if (!bucket.keys().manifest(segment).equals(key)) {
            throw new IllegalArgumentException("it describes another segment");
        }
        if (listed.logBytes == MISSING
                || listed.logBytes != segment.sizeBytes()
                || listed.indexesBytes != segment.indexesBytes()) {
            throw new IllegalArgumentException("its .log or .indexes is missing, or has another size");
        }
        return segment;
    }
}
