package io.ottla.s3;

import java.io.IOException;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;

/** The body of a GET. For use by one thread. */
final class Download extends BlockInput {
    private final ResponseInputStream<?> content;
    private final Failures failures;
    private long leftBytes;

    Download(ResponseInputStream<?> content, long lengthBytes, Failures failures) {
        this.content = content;
        this.leftBytes = lengthBytes;
        this.failures = failures;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        try {
            int count = content.read(target, offset, length);
            leftBytes = count < 0 ? 0 : leftBytes - count;
            return count;
        } catch (IOException | SdkException broken) {
            throw failures.unanswered(broken);
        }
    }

    /** Lets a channel fill its buffer in one read. */
    @Override
    public int available() {
        return (int) Math.min(leftBytes, Integer.MAX_VALUE);
    }

    /** Gives up the connection if bytes are left. To keep it, the client would download them all. */
    @Override
    public void close() throws IOException {
        if (leftBytes > 0) {
            content.abort();
        } else {
            content.close();
        }
    }
}
