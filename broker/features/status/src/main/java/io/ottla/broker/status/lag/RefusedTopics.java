package io.ottla.broker.status.lag;

import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The topics that this broker's user may not describe at other brokers. They are left alone for a while, since each
 * refusal is a line in the audit log. For use by one thread at a time.
 */
final class RefusedTopics {
    static final long PAUSE_MS = 600_000;

    private static final Logger LOG = LoggerFactory.getLogger(RefusedTopics.class);

    private final Set<String> topics = new HashSet<>();
    private long clearedMs;
    private boolean hasWarned;

    /** Begins a reading. After the pause, all topics are tried again. */
    void begin(long nowMs) {
        // The clock may have been set back.
        if (Math.abs(nowMs - clearedMs) >= PAUSE_MS) {
            topics.clear();
            clearedMs = nowMs;
        }
    }

    boolean contains(String topic) {
        return topics.contains(topic);
    }

    void add(String topic) {
        topics.add(topic);
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "The metrics and the history of lags leave out partitions on other brokers, which refuse topics such as {} to this"
                            + " broker's user. Add the user to super.users, or give it Read on the topics",
                    topic);
        }
    }
}
