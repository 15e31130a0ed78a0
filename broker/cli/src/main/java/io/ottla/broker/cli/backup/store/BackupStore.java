package io.ottla.broker.cli.backup.store;

import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Label;
import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.Pack;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.object.ArchivedObjectException;
import io.ottla.storage.object.MissingObjectException;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoredObject;
import io.ottla.storage.object.TooLargeException;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** The objects of one backup. Keys are given without the prefix. Any thread may use it. */
public record BackupStore(ObjectStore objects, String prefix, Job job) {
    private static final String LABEL = "backup.json";
    private static final int PARSED_BYTES_MAX = 64 << 20;

    /** Bytes can also be damaged on their way. */
    static final int READS_MAX = 3;

    /** Checks that this is a backup that this release can read, and returns its cluster's id. */
    public String open() throws IOException {
        Optional<Label> label = label();
        if (label.isPresent()) {
            return label.get().clusterId();
        }
        if (hasPoints()) {
            throw new DamageException(missing(LABEL));
        }
        Bucket tiered = new Bucket(objects, new RemoteKeys(prefix));
        throw new LastingException(
                tiered.owner().isEmpty() && tiered.topics().isEmpty()
                        ? "there is no backup: " + missing(LABEL)
                                + "; check --path. For tiered storage, see 'ottla remote restore'"
                        : "--path names the store of tiered storage, where " + missing(LABEL)
                                + "; for its topics, run 'ottla remote restore --config FILE' with a broker's settings");
    }

    /** Makes one attempt. False also for the empty folder that an unmounted volume leaves. */
    public boolean hasPoints() throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        objects.list(prefix + RunId.POINTS, point -> found.set(true));
        return found.get();
    }

    /** True if a backup has this prefix, with or without its last slash. */
    public static boolean existsAt(ObjectStore objects, String prefix) throws IOException {
        return objects.find(prefix + (prefix.isEmpty() || prefix.endsWith("/") ? "" : "/") + LABEL)
                .isPresent();
    }

    /** Begins a backup of this cluster, unless there is one. Fails at once if the store's settings are wrong. */
    public void claim(String clusterId) throws IOException {
        Optional<Label> label = label();
        if (label.isEmpty()) {
            objects.put(prefix + LABEL, ObjectBody.of(new Label(Label.VERSION, clusterId).toBytes()));
        } else if (!label.get().clusterId().equals(clusterId)) {
            throw new LastingException(
                    "this is a backup of the cluster " + label.get().clusterId() + ", and the brokers belong to "
                            + clusterId + "; give each cluster its own --path");
        }
    }

    private Optional<Label> label() throws IOException {
        Optional<Label> label = find(LABEL, Label::parse);
        if (label.isPresent() && label.get().version() != Label.VERSION) {
            throw new LastingException(
                    prefix + LABEL + " has the format " + label.get().version() + ", and this release knows only "
                            + Label.VERSION + "; use the release that wrote it");
        }
        return label;
    }

    /** Lists the objects that runs have written to one of the folders in {@link RunId}, the oldest run's first. */
    public List<StoredObject> list(String folder) throws IOException, InterruptedException {
        return job.ask(() -> {
            List<StoredObject> found = new ArrayList<>();
            objects.list(prefix + folder, object -> {
                String key = object.key().substring(prefix.length());
                if (RunId.in(key).isPresent()) {
                    found.add(object.withKey(key));
                }
            });
            found.sort(Comparator.comparing(StoredObject::key));
            return found;
        });
    }

    /** Like {@link #list}. */
    public List<String> keys(String folder) throws IOException, InterruptedException {
        return list(folder).stream().map(StoredObject::key).toList();
    }

    /** Empty if another run has just pruned the point. */
    public Optional<Outline> outline(String key) throws IOException, InterruptedException {
        return job.ask(() -> find(key, Outline::parse));
    }

    public Point point(String key) throws IOException, InterruptedException {
        return read(key, Point::parse);
    }

    public List<Pack> packs(Index index) throws IOException, InterruptedException {
        return read(index.key(), index::packsIn);
    }

    /** Like {@link #packs}, for an index that no point names. */
    public List<Pack> packsAt(String key) throws IOException, InterruptedException {
        return read(key, Index::parse);
    }

    /** Reads the spare of a damaged index, or corrects one wrong byte in either. Returns no packs if that fails. */
    public List<Pack> salvagedPacks(Index index) throws IOException, InterruptedException {
        for (String key : List.of(RunId.spareOf(index.key()), index.key())) {
            try {
                return read(
                        key,
                        bytes -> index.packsIn(WrongByte.mended(ByteBuffer.wrap(bytes), index.crc())
                                .map(ByteBuffer::array)
                                .orElse(bytes)));
            } catch (DamageException damage) {
                // The caller names the damaged index. Release 1.1.0 writes no spares.
            }
        }
        return List.of();
    }

    /** Copies a point as it is, with the fields that a later release may have added. */
    public void copyPoint(String fromKey, String toKey) throws IOException, InterruptedException {
        put(toKey, read(fromKey, bytes -> {
            Outline.parse(bytes);
            return ObjectBody.of(bytes);
        }));
    }

    private <T> T read(String key, Function<byte[], T> parser) throws IOException, InterruptedException {
        return reading(key, () -> find(key, parser).orElseThrow(() -> new DamageException(missing(key))));
    }

    /**
     * Repeats the read of one object.
     *
     * @throws DamageException when the object is missing or archived, or stays unreadable while the store works
     */
    <T> T reading(String key, Patience.Step<T> read) throws IOException, InterruptedException {
        try {
            return job.ask(() -> {
                try {
                    return read.run();
                } catch (MissingObjectException | ArchivedObjectException lost) {
                    throw new DamageException(lost);
                }
            });
        } catch (IOException failure) {
            if (failure instanceof LastingException || !hasPoints()) {
                throw failure;
            }
            throw new DamageException("the object " + prefix + key + " cannot be read: " + RefusalReason.of(failure));
        }
    }

    private <T> Optional<T> find(String key, Function<byte[], T> parser) throws IOException {
        for (int reads = 1; ; reads++) {
            try {
                return objects.find(prefix + key, PARSED_BYTES_MAX).map(parser);
            } catch (TooLargeException | ArchivedObjectException unreadable) {
                throw new DamageException(unreadable);
            } catch (IllegalArgumentException damage) {
                if (reads == READS_MAX) {
                    throw new DamageException(damaged(key, damage.getMessage()));
                }
            }
        }
    }

    public void put(String key, ObjectBody body) throws IOException, InterruptedException {
        try {
            job.insist(() -> objects.put(prefix + key, body));
        } catch (IOException failure) {
            throw new UnwrittenException(key, failure);
        }
    }

    /** Makes one attempt, since a later run can delete the object too. */
    public void delete(String key) throws IOException {
        objects.delete(prefix + key);
    }

    public String missing(String key) {
        return "the object " + prefix + key + " is missing";
    }

    public String damaged(String key, String how) {
        return "the object " + prefix + key + " is damaged: " + how;
    }
}
