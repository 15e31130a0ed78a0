package io.ottla.broker.data.wait;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import java.util.List;

/**
 * Requests that reach a partition's new leader before it knows that it leads. They wait here for a short time, until
 * the metadata arrives. So do the batches for a leader that is handing over. A refused client would pause before its
 * next attempt. Each shard owns one instance.
 */
public final class EarlyRequests {
    /** The metadata is usually a few milliseconds late, and more on a busy machine. */
    private static final int WAIT_MS = 300;

    /** Null until the first request comes early. */
    private WaitingRoom<TopicPartition, Early> room;

    private record Early(int leaderEpoch, Runnable request) {}

    /**
     * Lets a request wait until this broker learns of a leader epoch above {@code leaderEpoch}. Without such news, the
     * request runs after a short time. Requests for one partition keep their order.
     */
    public void park(TopicPartition partition, int leaderEpoch, Runnable request, ShardTurn turn) {
        if (room == null) {
            room = new WaitingRoom<>(
                    turn.timers(), (early, nowMs) -> early.request().run());
        }
        room.park(new Early(leaderEpoch, request), List.of(partition), turn.nowMs() + WAIT_MS);
    }

    /** Runs all requests that wait for a partition. */
    public void releaseAll(TopicPartition partition) {
        led(partition, Integer.MAX_VALUE);
    }

    /** Called when this broker learns of a partition's leader epoch. Runs the requests that have waited for it. */
    public void led(TopicPartition partition, int leaderEpoch) {
        if (room == null) {
            return;
        }
        for (Early early : room.waitingOn(partition)) {
            if (early.leaderEpoch() < leaderEpoch && room.release(early)) {
                early.request().run();
            }
        }
    }
}
