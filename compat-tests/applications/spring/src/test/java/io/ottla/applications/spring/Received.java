package io.ottla.applications.spring;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The values that a listener has received, for the test to check. */
public final class Received {
    private static final Duration WITHIN = Duration.ofSeconds(30);

    private final Queue<String> values = new ConcurrentLinkedQueue<>();

    void add(String value) {
        values.add(value);
    }

    /** Waits for {@code count} values, and returns all. */
    List<String> await(int count) {
        Await.until(WITHIN, () -> count + " records; received " + values, () -> values.size() >= count);
        return List.copyOf(values);
    }
}
