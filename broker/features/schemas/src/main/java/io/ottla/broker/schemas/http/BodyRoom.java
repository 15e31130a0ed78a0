package io.ottla.broker.schemas.http;

import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.storage.budget.Sender;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** The memory that one request holds while its body is parsed, and until the port takes its answer. Used by its thread. */
final class BodyRoom implements AutoCloseable {
    /** Each request may have this much without asking. So large ones cannot starve the usual ones. */
    private static final int OWN_BYTES = 16 << 10;

    private final Shared shared;
    private final Sender sender;
    private int takenBytes;

    /** The room of all requests. It is twice the share of one sender. Any thread may use it. */
    static final class Shared {
        private final int shareBytes;
        private final Semaphore free;

        /** Has no zeros. */
        private final Map<Sender, Integer> taken = new ConcurrentHashMap<>();

        Shared(int shareBytes) {
            this.shareBytes = shareBytes;
            this.free = new Semaphore(2 * shareBytes);
        }

        private void take(Sender sender, int bytes) {
            taken.compute(sender, (same, before) -> {
                int after = bytes + (before == null ? 0 : before);
                if (after > shareBytes || !free.tryAcquire(bytes)) {
                    throw new Refusal(
                            Reason.BUSY,
                            "Too many large requests or responses are under way. They may have " + shareBytes
                                    + " bytes for each user, and twice that together. Try again.");
                }
                return after;
            });
        }

        private void giveBack(Sender sender, int bytes) {
            free.release(bytes);
            taken.computeIfPresent(sender, (same, before) -> before == bytes ? null : before - bytes);
        }
    }

    BodyRoom(Shared shared, Sender sender) {
        this.shared = shared;
        this.sender = sender;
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

    /** An answer that is larger than a share needs the whole share. */
    void growTo(int bytes) {
        int more = Math.min(bytes - OWN_BYTES, shared.shareBytes) - takenBytes;
        if (more > 0) {
            shared.take(sender, more);
            takenBytes += more;
        }
    }

    @Override
    public void close() {
        shared.giveBack(sender, takenBytes);
        takenBytes = 0;
    }
}
