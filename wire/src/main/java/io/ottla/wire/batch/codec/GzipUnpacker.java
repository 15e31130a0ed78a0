package io.ottla.wire.batch.codec;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Unpacks one member of gzip whose header has no optional fields. The member ends with its content's CRC and size. */
final class GzipUnpacker implements Codec.Unpacker {
    /** The magic, the method deflate, and no flags. */
    private static final int PLAIN_START = 0x1F_8B_08_00;

    private static final int HEADER_SIZE = 10;
    private static final int TRAILER_SIZE = 8;

    private final Inflater inflater = new Inflater(/* nowrap= */ true);
    private final CRC32 crc = new CRC32();

    @Override
    public int unpack(ByteBuffer packed, ByteBuffer target) {
        if (packed.getInt(0) != PLAIN_START) {
            return DECLINED;
        }
        try {
            inflater.setInput(packed.position(HEADER_SIZE));
            int size = inflater.inflate(target);
            crc.update(target.flip());
            boolean isSound = inflater.finished()
                    && packed.remaining() == TRAILER_SIZE
                    && Integer.reverseBytes(packed.getInt()) == (int) crc.getValue()
                    && Integer.reverseBytes(packed.getInt()) == size;
            return isSound ? size : DECLINED;
        } catch (DataFormatException e) {
            return DECLINED;
        } finally {
            inflater.reset();
            crc.reset();
        }
    }
}
