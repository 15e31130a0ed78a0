package io.ottla.broker.status.use;

import io.ottla.broker.status.use.UseBook.Entry;
import io.ottla.broker.status.use.UseBook.Saved;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a {@link UseBook} in the file {@value #NAME}. Without the file, each topic's use is known only from now on. The
 * numbers are big-endian:
 *
 * <pre>
 *   time of the save     int64
 *   the broker's run     incarnation id: uuid
 *   for each topic       id: uuid; last write, last read, known since, checksum of the brokers: int64
 *   CRC-32C of the rest  int32
 * </pre>
 */
public record UseFile(Disk disk, Path logDir) {
    static final String NAME = "topic-use";

    private static final Logger LOG = LoggerFactory.getLogger(UseFile.class);
    private static final int ENTRY_BYTES = 6 * Long.BYTES;
    private static final int FIXED_BYTES = 3 * Long.BYTES + Integer.BYTES;

    Saved read() {
        try {
            Optional<ByteBuffer> content = AtomicFile.read(disk, logDir.resolve(NAME));
            return content.isPresent() ? parse(content.get()) : Saved.NOTHING;
        } catch (IOException e) {
            LOG.info("Ignoring {} in {}, which cannot be read: {}", NAME, logDir, e.getMessage());
            return Saved.NOTHING;
        }
    }

    private static Saved parse(ByteBuffer bytes) throws IOException {
        int end = bytes.limit() - Integer.BYTES;
        if (bytes.limit() % ENTRY_BYTES != FIXED_BYTES || bytes.getInt(end) != checksum(bytes.slice(0, end))) {
            throw new IOException("its checksum is wrong");
        }
        WireReader in = new WireReader(bytes.slice(0, end));
        long timeMs = in.readInt64();
        Uuid run = in.readUuid();
        Map<Uuid, Entry> entries = new LinkedHashMap<>();
        while (in.remaining() > 0) {
            entries.put(in.readUuid(), new Entry(UseField.readUse(in), in.readInt64()));
        }
        return new Saved(timeMs, run, entries);
    }

    /** Deletes the file if it cannot be replaced, since it would make a topic look unused. */
    void write(Saved saved) {
        byte[] bytes = new byte[FIXED_BYTES + ENTRY_BYTES * saved.entries().size()];
        WireWriter out = new WireWriter(ByteBuffer.wrap(bytes));
        out.writeInt64(saved.timeMs());
        out.writeUuid(saved.run());
        saved.entries().forEach((id, entry) -> {
            out.writeUuid(id);
            UseField.write(out, entry.use());
            out.writeInt64(entry.brokers());
        });
        out.writeInt32(checksum(ByteBuffer.wrap(bytes, 0, bytes.length - Integer.BYTES)));
        try {
            AtomicFile.replace(disk, logDir.resolve(NAME), ByteBuffer.wrap(bytes));
        } catch (IOException e) {
            LOG.info("Could not write {} in {}: {}", NAME, logDir, e.getMessage());
            delete();
        }
    }

    private void delete() {
        try {
            disk.delete(logDir.resolve(NAME));
        } catch (IOException e) {
            LOG.info("Could not delete {} in {}: {}", NAME, logDir, e.getMessage());
        }
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }
}
