package io.ottla.controller.driver;

import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.Command;
import io.ottla.controller.image.ClusterImage;

/**
 * The pause between two steps of a controlled shutdown.
 *
 * <p>The other brokers apply each changed partition on the shard that also serves its writes. The controller decides
 * faster than the shards apply. Without pauses, writes would queue behind the changes of all partitions. Pauses do no
 * harm, since the stopping broker serves each partition until its step.
 *
 * <p>For example, a broker with 30,000 partitions hands over 1,000 partitions every 100 ms. With 100,000 partitions,
 * the pause is 30 ms.
 */
final class HandOverPace {
    private static final long PAUSE_MAX_MS = 100;

    /** All pauses together take at most a third of a session. The broker waits half a session for the response. */
    private static final int SESSION_PARTS = 3;

    private HandOverPace() {}

    /** Returns 0 for any other command, and if no other broker is active. */
    static long pauseMs(Command<?> command, ClusterImage image, long sessionMs) {
        if (!(command instanceof BrokerHeartbeat heartbeat)
                || !heartbeat.wantShutDown()
                || heartbeat.wantFence()
                || !image.nodes().hasActiveBesides(heartbeat.brokerId())) {
            return 0;
        }
        int partitions = image.topics().index().on(heartbeat.brokerId()).size();
        return Math.min(PAUSE_MAX_MS, sessionMs / SESSION_PARTS * Leadership.WORK_MAX / Math.max(1, partitions));
    }
}
