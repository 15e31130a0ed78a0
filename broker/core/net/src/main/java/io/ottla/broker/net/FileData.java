package io.ottla.broker.net;

import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.io.EncodedMessage;
import io.ottla.wire.io.WireWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Copies record data from segment files into a small response. {@link ResponseWriter} sends large record data without
 * this class. Also releases the files of any response that will not be sent.
 */
final class FileData {
    private FileData() {}

    /**
     * Inserts the record data into the encoded bytes of a message. Works from the end to the start, so that each byte
     * is moved only once. Releases the files, even if reading fails.
     *
     * @param message a message whose buffer has room for the record data, after the buffer's limit
     */
    static void readInto(EncodedMessage message) throws IOException {
        List<WireWriter.External> externals = message.externals();
        if (externals.isEmpty()) {
            return;
        }
        try {
            ByteBuffer bytes = message.bytes();
            int sourceEnd = bytes.limit();
            int targetEnd = bytes.position() + message.totalSize();
            bytes.limit(targetEnd);
            for (int index = externals.size() - 1; index >= 0; index--) {
                WireWriter.External external = externals.get(index);
                int bytesAfter = sourceEnd - external.position();
                targetEnd -= bytesAfter;
                bytes.put(targetEnd, bytes, external.position(), bytesAfter);
                LogSlice slice = (LogSlice) external.records();
                targetEnd -= slice.sizeInBytes();
                slice.copyTo(bytes.slice(targetEnd, slice.sizeInBytes()));
                sourceEnd = external.position();
            }
        } finally {
            release(externals);
        }
    }

    /** Releases the files of a response that will not be sent. */
    static void discard(ResponseBody body) {
        if (body.externalSize() > 0) {
            release(body.encode(ByteBuffer::allocate).externals());
        }
    }

    static void release(List<WireWriter.External> externals) {
        externals.forEach(external -> ((LogSlice) external.records()).release());
    }
}
