package io.ottla.broker.cli.backup.store;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.broker.cli.backup.format.Pack;
import io.ottla.broker.peer.client.Patience;
import io.ottla.storage.object.ArchivedObjectException;
import io.ottla.storage.object.MissingObjectException;
import io.ottla.storage.object.StoredObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.List;

/** Reads all that is left of a damaged pack: also behind bad sectors, and behind bytes that were dropped or inserted. */
public final class Salvage {
    private static final int SECTOR_BYTES = 4 << 10;

    private final BackupStore store;
    private final Pack pack;

    /** Has zeros in place of unreadable sectors. */
    private final ByteBuffer stored;

    public Salvage(BackupStore store, Pack pack) throws IOException, InterruptedException {
        this.store = store;
        this.pack = pack;
        this.stored = ByteBuffer.allocate((int) Math.min(listedBytes(), 2L * pack.bytes()));
        try {
            readAll();
        } catch (MissingObjectException | ArchivedObjectException lost) {
            stored.limit(0);
        }
    }

    /** See {@link Remains#of}. */
    public List<Remains.Stretch> stretchesOf(Extent extent) {
        int shift = stored.limit() - pack.bytes();
        ByteBuffer inPlace = bytesAt(extent.position(), extent);
        for (ByteBuffer bytes : List.of(inPlace, bytesAt(extent.position() + shift, extent))) {
            if (bytes.remaining() == extent.bytes() && Extent.crcOf(bytes) == extent.crc()) {
                return List.of(new Remains.Stretch(extent.fromOffset(), extent.toOffset(), bytes));
            }
        }
        if (shift > 0) {
            // A longer object may be another pack altogether.
            return List.of();
        }
        return shift == 0 ? Remains.of(extent, inPlace) : Remains.ofShortPack(extent, inPlace);
    }

    private ByteBuffer bytesAt(int position, Extent extent) {
        int begin = Math.clamp(position, 0, stored.limit());
        return stored.slice(begin, Math.min(extent.bytes(), stored.limit() - begin));
    }

    /** Waits until the store answers. Returns 0 for a missing pack. */
    private long listedBytes() throws IOException, InterruptedException {
        return store.list(pack.key()).stream()
                .mapToLong(StoredObject::sizeBytes)
                .sum();
    }

    private void readAll() throws IOException, InterruptedException {
        Patience patience = store.job().patience();
        for (int part = 0; part < stored.limit(); part += PackContent.READ_BYTES_MAX) {
            int end = Math.min(stored.limit(), part + PackContent.READ_BYTES_MAX);
            if (read(part, end)) {
                patience.noteProgress();
                continue;
            }
            for (int sector = part; sector < end && !patience.isOver(); sector += SECTOR_BYTES) {
                // An outage of the store must not pass for bad sectors.
                if (listedBytes() > 0 && read(sector, Math.min(end, sector + SECTOR_BYTES))) {
                    patience.noteProgress();
                }
            }
        }
    }

    /** Makes one attempt, and returns false if it fails. */
    private boolean read(int begin, int end) throws IOException {
        store.job().progress(() -> "reading what is left of " + pack.key());
        try (var bytes =
                Channels.newInputStream(store.objects().get(store.prefix() + pack.key(), begin, end - begin))) {
            return bytes.readNBytes(stored.array(), begin, end - begin) == end - begin;
        } catch (MissingObjectException | ArchivedObjectException lost) {
            throw lost;
        } catch (IOException unreadable) {
            return false;
        }
    }
}
