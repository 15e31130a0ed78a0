package io.ottla.broker.cli.backup.store;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.broker.cli.backup.format.Pack;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The bytes of some extents of a pack.
 *
 * @param bytes those that the store has of each extent, in order
 * @param damaged the extents that are cut, or whose checksums are wrong
 * @param damage names the object if there are any
 */
public record PackContent(Pack pack, Map<Extent, ByteBuffer> bytes, Set<Extent> damaged, Optional<String> damage) {
    public static final PackContent NONE =
            new PackContent(new Pack("", 0, List.of()), Map.of(), Set.of(), Optional.empty());

    /** Java reads a file through a native buffer of the same size, and keeps that. */
    static final int READ_BYTES_MAX = 256 << 10;

    /** Reads from the first to the last of {@link Pack#extents}, in one request. */
    public static PackContent read(BackupStore store, Pack pack) throws IOException, InterruptedException {
        ByteBuffer span = ByteBuffer.allocate(pack.extents().getLast().endPosition()
                - pack.extents().getFirst().position());
        for (int reads = 1; ; reads++) {
            try {
                store.reading(pack.key(), () -> fill(store, pack, span.clear()));
            } catch (DamageException unreadable) {
                return checked(pack, span, how -> unreadable.getMessage());
            }
            PackContent content = checked(pack, span, how -> store.damaged(pack.key(), how));
            if (content.damage.isEmpty() || reads == BackupStore.READS_MAX) {
                return content;
            }
        }
    }

    private static ByteBuffer fill(BackupStore store, Pack pack, ByteBuffer span) throws IOException {
        int first = pack.extents().getFirst().position();
        try (ReadableByteChannel channel = store.objects().get(store.prefix() + pack.key(), first, span.capacity())) {
            for (int count = 0; count >= 0 && span.position() < span.capacity(); ) {
                count = channel.read(span.limit(Math.min(span.capacity(), span.position() + READ_BYTES_MAX)));
            }
        }
        return span;
    }

    private static PackContent checked(Pack pack, ByteBuffer span, UnaryOperator<String> wording) {
        int first = pack.extents().getFirst().position();
        Map<Extent, ByteBuffer> bytes = new LinkedHashMap<>();
        Set<Extent> damaged = new HashSet<>();
        Optional<String> flaw = Optional.empty();
        for (Extent extent : pack.extents()) {
            int begin = Math.min(extent.position() - first, span.position());
            ByteBuffer present = span.slice(begin, Math.min(extent.bytes(), span.position() - begin));
            bytes.put(extent, present);
            boolean isCut = present.remaining() < extent.bytes();
            if (isCut || Extent.crcOf(present) != extent.crc()) {
                damaged.add(extent);
                flaw = Optional.of(
                        isCut
                                ? "it is truncated"
                                : "the checksum of its bytes from " + extent.position() + " on is wrong");
            }
        }
        return new PackContent(pack, bytes, damaged, flaw.map(wording));
    }
}
