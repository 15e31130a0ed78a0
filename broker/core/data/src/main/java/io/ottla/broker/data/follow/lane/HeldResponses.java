package io.ottla.broker.data.follow.lane;

import io.ottla.broker.peer.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The responses of a lane that shards still read. A response is freed when its last shard is done. A late shard may hold
 * an older response than the others. Owned by the lane's loop.
 */
final class HeldResponses {
    private final Map<Integer, Held> byShard = new HashMap<>();

    private static final class Held {
        private final Outcome.Answered<?> response;
        private int readers;

        Held(Outcome.Answered<?> response, int readers) {
            this.response = response;
            this.readers = readers;
        }
    }

    void hold(Outcome.Answered<?> response, List<MergedSession.Part> parts) {
        Held held = new Held(response, parts.size());
        for (MergedSession.Part part : parts) {
            byShard.put(part.shard(), held);
        }
        if (parts.isEmpty()) {
            response.free();
        }
    }

    /** Notes that a shard no longer reads its last response, if it has one. */
    void release(int shard) {
        Held held = byShard.remove(shard);
        if (held != null && --held.readers == 0) {
            held.response.free();
        }
    }
}
