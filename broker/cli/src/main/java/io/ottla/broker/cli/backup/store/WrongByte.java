package io.ottla.broker.cli.backup.store;

import io.ottla.broker.cli.backup.format.Extent;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Finds a single wrong byte by the CRC-32 that the bytes should have. Pure. */
final class WrongByte {
    private static final int POLYNOMIAL = 0xEDB88320;

    private WrongByte() {}

    /**
     * Returns a copy that differs in one byte, and has this CRC. Other damage may by chance have such a copy too, so the
     * caller needs a second check.
     */
    static Optional<ByteBuffer> mended(ByteBuffer bytes, long crc) {
        // A CRC is linear: the difference of two is the wrong bits, after a step for each bit from their byte on.
        int difference = (int) (Extent.crcOf(bytes) ^ crc);
        for (int position = bytes.remaining() - 1; position >= 0 && difference != 0; position--) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                difference = difference < 0 ? ((difference ^ POLYNOMIAL) << 1) | 1 : difference << 1;
            }
            if (difference >>> Byte.SIZE == 0) {
                ByteBuffer copy = ByteBuffer.allocate(bytes.remaining())
                        .put(bytes.duplicate())
                        .flip();
                return Optional.of(copy.put(position, (byte) (copy.get(position) ^ difference)));
            }
        }
        return Optional.empty();
    }
}
