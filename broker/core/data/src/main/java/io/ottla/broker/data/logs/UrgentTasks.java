package io.ottla.broker.data.logs;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tasks of the {@link KeeperThread} that a change of leaders may wait for. They overtake the creation and deletion
 * of logs, which can take minutes for a large topic. Among themselves they keep their order, and no other task overtakes
 * them. Any thread may add a task.
 *
 * <p>All notes of offsets belong here. An older note must not overwrite the offsets that a truncation has stored.
 */
final class UrgentTasks implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(UrgentTasks.class);

    private final Executor keeper;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

    UrgentTasks(Executor keeper) {
        this.keeper = keeper;
    }

    @Override
    public void execute(Runnable task) {
        waiting.add(task);
        keeper.execute(this::runWaiting);
    }

    /** Called on the keeper's thread, between the work on two logs. A failed task does not end that work. */
    void runWaiting() {
        for (Runnable task = waiting.poll(); task != null; task = waiting.poll()) {
            try {
                task.run();
            } catch (RuntimeException broken) {
                LOG.error("A task on the log directories failed", broken);
            }
        }
    }
}
