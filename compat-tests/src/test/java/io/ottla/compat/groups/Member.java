package io.ottla.compat.groups;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.common.TopicPartition;

/** A Java consumer that polls on its own thread, except while it is stalled. */
final class Member implements AutoCloseable {
    private static final Duration CLOSED_WITHIN = Duration.ofSeconds(30);

    private final String name;
    private final Consumer<String, String> consumer;
    private final MemberLoop loop;
    private final Thread thread;
    private final Semaphore mayPoll = new Semaphore(1);
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean ending;
    private volatile Set<TopicPartition> assignment = Set.of();
    private volatile ConsumerGroupMetadata metadata;

    Member(String name, Consumer<String, String> consumer, History history, Subscription subscription) {
        this.name = name;
        this.consumer = consumer;
        this.loop = new MemberLoop(name, consumer, history::add);
        this.thread = new Thread(() -> run(subscription), "member-" + name);
        this.thread.setDaemon(true);
    }

    Member start() {
        thread.start();
        return this;
    }

    private void run(Subscription subscription) {
        try {
            subscription.subscribe(consumer, loop);
            while (!ending) {
                mayPoll.acquire();
                try {
                    loop.pollOnce();
                    assignment = Set.copyOf(consumer.assignment());
                    metadata = consumer.groupMetadata();
                } finally {
                    mayPoll.release();
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            failures.add(e);
        } finally {
            closeConsumer();
        }
    }

    private void closeConsumer() {
        try {
            consumer.close(CloseOptions.timeout(CLOSED_WITHIN));
        } catch (RuntimeException e) {
            failures.add(e);
        }
        assignment = Set.of();
    }

    String name() {
        return name;
    }

    /** The partitions that the consumer owned after its last poll. */
    Set<TopicPartition> assignment() {
        return assignment;
    }

    /** The member's id and its generation or epoch after its last poll. */
    ConsumerGroupMetadata metadata() {
        return metadata;
    }

    /** The exceptions that ended the member, or that its close threw. */
    List<Throwable> failures() {
        return List.copyOf(failures);
    }

    /** Stops the member between two polls. It polls again after {@link #resume}. */
    void stall() {
        mayPoll.acquireUninterruptibly();
    }

    void resume() {
        mayPoll.release();
    }

    /** Waits until the consumer has failed, and returns the exception. */
    Throwable awaitFailure(Duration atMost) {
        Await.until(atMost, () -> name + " to fail", () -> !failures.isEmpty());
        return failures.peek();
    }

    /** Closes the consumer, which commits, gives its partitions back and leaves the group. */
    @Override
    public void close() {
        ending = true;
        try {
            if (!thread.join(CLOSED_WITHIN)) {
                thread.interrupt();
                throw new AssertionError(name + " does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
