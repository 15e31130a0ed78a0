package io.ottla.broker.cli.backup.store;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Pack;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Limits;
import io.ottla.broker.peer.client.Patience;
import io.ottla.storage.object.ObjectBody;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the packs and the indexes of one run. One pack is on its way to the store while the next is filled. */
public final class PackWriter {
    /** A pack is a single line of its index, and is parsed at once. */
    private static final int CHUNKS_MAX = 10_000;

    private final BackupStore store;
    private final RunId run;
    private final Limits limits;
    private final List<Pack> unindexed = new ArrayList<>();
    private final List<Index> indexes = new ArrayList<>();
    private PackBuilder next;
    private Optional<Patience.Step<Pack>> upload = Optional.empty();
    private int unindexedExtents;
    private int packCount;
    private int indexCount;

    public PackWriter(BackupStore store, RunId run) {
        this.store = store;
        this.run = run;
        this.limits = store.job().limits();
        this.next = new PackBuilder(limits.requestBytes());
    }

    /** Adds all batches that a copy has in a range of offsets, at least one. */
    public void add(long copy, long fromOffset, long toOffset, List<ByteBuffer> batches)
            throws IOException, InterruptedException {
        next.add(copy, fromOffset, toOffset, batches);
        if (next.bytes() >= limits.packBytes() || next.chunks() >= CHUNKS_MAX) {
            beginUpload();
        }
    }

    /** Adds a pack that is in the store already, after all earlier batches. */
    public void keep(Pack pack) throws IOException, InterruptedException {
        beginUpload();
        awaitUpload();
        note(pack);
    }

    /** Writes all that was added since the last call, and returns its indexes. */
    public List<Index> flush() throws IOException, InterruptedException {
        beginUpload();
        awaitUpload();
        writeIndex();
        List<Index> written = List.copyOf(indexes);
        indexes.clear();
        return written;
    }

    private void beginUpload() throws IOException, InterruptedException {
        if (next.bytes() > 0) {
            awaitUpload();
            PackBuilder.Built built = next.build(run.packKey(packCount++));
            next = new PackBuilder(limits.requestBytes());
            upload = Optional.of(store.job().begin(() -> {
                store.put(built.pack().key(), built);
                return built.pack();
            }));
        }
    }

    private void awaitUpload() throws IOException, InterruptedException {
        if (upload.isPresent()) {
            note(upload.get().run());
            upload = Optional.empty();
        }
    }

    private void note(Pack pack) throws IOException, InterruptedException {
        unindexed.add(pack);
        unindexedExtents += pack.extents().size();
        if (unindexedExtents >= limits.indexExtents()) {
            writeIndex();
        }
    }

    private void writeIndex() throws IOException, InterruptedException {
        if (!unindexed.isEmpty()) {
            String key = run.indexKey(indexCount++);
            byte[] content = Index.contentOf(unindexed);
            store.put(key, ObjectBody.of(content));
            store.put(RunId.spareOf(key), ObjectBody.of(content));
            indexes.add(new Index(
                    key,
                    Extent.crcOf(ByteBuffer.wrap(content)),
                    unindexed.stream().mapToLong(Pack::bytes).sum()));
            unindexed.clear();
            unindexedExtents = 0;
        }
    }
}
