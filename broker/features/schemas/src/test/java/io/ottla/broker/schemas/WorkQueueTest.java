package io.ottla.broker.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.share.SharedLimit;
import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Waiting;
import io.ottla.storage.budget.Sender;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The senders of requests to the registry take turns. */
class WorkQueueTest {
    private final Queue<Consumer<Waiting>> tasks = new ArrayDeque<>();
    private final Pool pool = new Pool() {
        @Override
        public void execute(Consumer<Waiting> task) {
            tasks.add(task);
        }

        @Override
        public void resize(int threads) {}

        @Override
        public void end() {}
    };

    @Test
    void aRequestWaitsOnlyForThePlacesOfAnotherSender() {
        WorkQueue queue = new WorkQueue(pool, new SharedLimit(2, 2), () -> 0);
        List<String> done = new ArrayList<>();
        for (String request : List.of("a1", "a2", "a3", "a4", "a5", "b1")) {
            var unused = queue.submit(Sender.ofUser(request.substring(0, 1)), waiting -> done.add(request));
        }

        while (!tasks.isEmpty()) {
            tasks.remove().accept(null);
        }

        assertThat(done).containsExactly("a1", "a2", "b1", "a3", "a4", "a5");
    }
}
