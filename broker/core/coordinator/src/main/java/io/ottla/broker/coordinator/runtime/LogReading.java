package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.shard.Timers;
import java.util.function.Consumer;

/** Reads the events in a coordinator's log once more, beside the running coordinator. Owned by the shard. */
final class LogReading<E extends CoordinatorEvent> implements LogReplay.Target<E> {

    private final Consumer<E> events;
    private final Coordinators.Markers markers;
    private final Consumer<Boolean> whenOver;

    /** Null once the reading is over. A replay waits at damage, and ends silently if its partition goes offline. */
    private Timers.Timer deadline;

    /** @param whenOver is told whether the whole log was read */
    LogReading(Consumer<E> events, Coordinators.Markers markers, Consumer<Boolean> whenOver) {
        this.markers = markers;
        this.events = events;
        this.whenOver = whenOver;
    }

    void begin(CoordinatorKind<?, E, ?> kind, ShardLogs logs, Partition partition, ShardTurn turn) {
        deadline = turn.timers().at(turn.nowMs() + kind.commitTimeoutMs(), nowMs -> end(false));
        new LogReplay<>(kind, logs, partition, this).next(turn);
    }

    @Override
    public boolean wanted() {
        return deadline != null;
    }

    @Override
    public void replay(LogPiece<E> piece) {
        for (LogPiece.Entry<E> entry : piece.entries()) {
            if (entry instanceof LogPiece.Entry.Event<E> event) {
                events.accept(event.event());
            } else if (entry instanceof LogPiece.Entry.TransactionEnd<E> end) {
                markers.ended(end.producerId(), end.committed());
            }
        }
    }

    @Override
    public void replayed(ShardTurn turn) {
        end(true);
    }

    @Override
    public void unreadable(Throwable cause) {
        end(false);
    }

    private void end(boolean isWhole) {
        if (wanted()) {
            deadline.cancel();
            deadline = null;
            whenOver.accept(isWhole);
        }
    }
}
