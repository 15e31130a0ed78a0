package io.ottla.compat.budget;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Repeats the requests of a careful client beside a flood, on a thread of its own. */
final class Witness {
    private static final long PAUSE_MS = 100;

    private final CompletableFuture<Boolean> end = new CompletableFuture<>();
    private final CompletableFuture<Seen> seen;

    /** @param failures the responses whose status was not 200 */
    record Seen(int requests, long slowestMs, List<String> failures) {}

    /** @param requests each returns a text that begins with the status */
    Witness(List<Supplier<String>> requests) {
        seen = CompletableFuture.supplyAsync(() -> repeat(requests), task -> new Thread(task).start());
    }

    private Seen repeat(List<Supplier<String>> requests) {
        List<String> failures = new ArrayList<>();
        long slowestNs = 0;
        int count = 0;
        do {
            for (Supplier<String> request : requests) {
                long begunNs = System.nanoTime();
                String response = request.get();
                slowestNs = Math.max(slowestNs, System.nanoTime() - begunNs);
                count++;
                if (!response.startsWith("200")) {
                    failures.add(response);
                }
            }
        } while (!end.copy()
                .completeOnTimeout(false, PAUSE_MS, TimeUnit.MILLISECONDS)
                .join());
        return new Seen(count, TimeUnit.NANOSECONDS.toMillis(slowestNs), failures);
    }

    /** Ends after the present round of requests. */
    Seen end() {
        end.complete(true);
        return seen.join();
    }
}
