package io.ottla.s3;

import io.ottla.storage.object.ObjectBody;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import software.amazon.awssdk.core.sync.RequestBody;

/** The bytes of one request. They are read again for each use, so that an upload needs little memory. */
record Part(ObjectBody body, long position, long sizeBytes) {
    private static final int BUFFER_BYTES = 128 * 1024;

    /** The value of {@code Content-MD5}. The store refuses a part that arrives with other bytes. */
    String md5() throws IOException {
        try (var content = new DigestInputStream(open(), MessageDigest.getInstance("MD5"))) {
            content.transferTo(OutputStream.nullOutputStream());
            return Base64.getEncoder().encodeToString(content.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException missing) {
            throw new IOException("uploads need MD5, which this Java lacks", missing);
        }
    }

    RequestBody content() {
        return RequestBody.fromContentProvider(this::open, sizeBytes, "application/octet-stream");
    }

    private InputStream open() {
        return new BufferedInputStream(new Bytes(), BUFFER_BYTES);
    }

    private final class Bytes extends BlockInput {
        private long readBytes;

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (readBytes == sizeBytes) {
                return -1;
            }
            int count = (int) Math.min(length, sizeBytes - readBytes);
            body.read(position + readBytes, ByteBuffer.wrap(target, offset, count));
            readBytes += count;
            return count;
        }
    }
}
