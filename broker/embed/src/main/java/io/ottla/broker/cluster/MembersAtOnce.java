package io.ottla.broker.cluster;

import io.ottla.broker.BrokerStartException;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Starts or stops the brokers of a cluster at the same time, since they wait for each other. */
final class MembersAtOnce {

    private MembersAtOnce() {}

    /**
     * Runs {@code work} for all brokers at the same time, and waits for its end. After a failure, interrupts the work
     * for the other brokers, and throws the failure when all have ended.
     */
    static <M> void run(List<M> members, Consumer<M> work) {
        if (members.size() <= 1) {
            members.forEach(work);
            return;
        }
        try (ExecutorService threads =
                Executors.newFixedThreadPool(members.size(), task -> new Thread(task, "ottla-cluster"))) {
            CompletionService<Void> done = new ExecutorCompletionService<>(threads);
            for (M member : members) {
                var unused = done.submit(() -> work.accept(member), null);
            }
            try {
                for (int i = 0; i < members.size(); i++) {
                    done.take().get();
                }
            } catch (ExecutionException e) {
                threads.shutdownNow();
                throw rethrown(e.getCause());
            } catch (InterruptedException e) {
                threads.shutdownNow();
                Thread.currentThread().interrupt();
                throw new BrokerStartException("interrupted", e);
            }
        }
    }

    private static RuntimeException rethrown(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return (RuntimeException) failure;
    }
}
