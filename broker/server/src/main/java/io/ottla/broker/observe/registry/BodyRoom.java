package io.ottla.broker.observe.registry;

import io.ottla.schemas.decide.Reason;
import io.ottla.schemas.decide.Refusal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;

/** The memory that one request holds while its body is parsed, and until the port takes its answer. Used by its thread. */
final class BodyRoom implements AutoCloseable {
    /** Each request may have this much without asking. So large ones cannot starve the usual ones. */
    private static final int OWN_BYTES = 16 << 10;

    private final Semaphore shared;
    private final int sharedBytes;
    private int takenBytes;

    /** @param shared has a permit for each byte, and {@code sharedBytes} while no request holds any */
    BodyRoom(Semaphore shared, int sharedBytes) {
        this.shared = shared;
        this.sharedBytes = sharedBytes;
    }

    String decode(byte[] body) {
        growTo(body.length);
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString();
        } catch (CharacterCodingException invalid) {
            throw new Refusal(Reason.BAD_REQUEST, "The body must be text in UTF-8.");
        }
    }

    /** An answer that is larger than all room needs all room. */
    void growTo(int bytes) {
        int more = Math.min(bytes - OWN_BYTES, sharedBytes) - takenBytes;
        if (more > 0) {
            if (!shared.tryAcquire(more)) {
                throw new Refusal(Reason.BUSY, "Too many large requests or answers are under way. Try again.");
            }
            takenBytes += more;
        }
    }

    @Override
    public void close() {
        shared.release(takenBytes);
        takenBytes = 0;
    }
}
