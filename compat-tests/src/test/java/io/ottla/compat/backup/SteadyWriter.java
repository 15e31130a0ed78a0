package io.ottla.compat.backup;

import io.ottla.testkit.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.RecordMetadata;

/** A thread that sends numbered records, without a wait for their answers. */
final class SteadyWriter implements AutoCloseable {
    private static final long PAUSE_MS = 20;

    private final List<Future<RecordMetadata>> answers = new CopyOnWriteArrayList<>();
    private final FutureTask<Integer> work;
    private volatile boolean isEnding;

    SteadyWriter(int first, IntFunction<Future<RecordMetadata>> send) {
        work = new FutureTask<>(() -> {
            int number = first;
            while (!isEnding) {
                answers.add(send.apply(number++));
                Thread.sleep(PAUSE_MS);
            }
            return number;
        });
        Thread.ofPlatform().daemon().start(work);
    }

    /** Waits until so many further records are sent. Fails if the thread has failed. */
    void awaitMore(int records) throws ExecutionException, InterruptedException {
        int goal = answers.size() + records;
        Await.until(() -> answers.size() >= goal || work.isDone());
        if (work.isDone()) {
            work.get();
        }
    }

    /** Stops, and returns the first unused number. Fails unless each record is acknowledged. */
    int finish() throws ExecutionException, InterruptedException {
        close();
        int end = work.get();
        for (Future<RecordMetadata> answer : answers) {
            answer.get();
        }
        return end;
    }

    @Override
    public void close() {
        isEnding = true;
    }
}
