package io.ottla.bench.greedy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Runs one {@link CostlyCase}: 200 clients repeat its requests, while the {@link Neighbour} writes. */
final class Onslaught {
    private static final int CLIENTS = 200;

    private final AtomicLong responses = new AtomicLong();
    private final AtomicInteger largestBytes = new AtomicInteger();
    private final AtomicInteger disconnected = new AtomicInteger();

    /**
     * @param responses the responses to the 200 clients
     * @param disconnected the clients whose connections the node has closed
     */
    record Outcome(Neighbour.Writes writes, long responses, int largestBytes, int disconnected) {}

    private Onslaught() {}

    static Outcome run(CostlyCase costly, FullNode node, Neighbour neighbour, Duration time)
            throws IOException, InterruptedException {
        List<Frame> frames = costly.frames().get();
        Onslaught counts = new Onslaught();
        List<RawClient> clients = new ArrayList<>();
        Outcome outcome;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                while (clients.size() < CLIENTS) {
                    clients.add(node.connectGreedy());
                }
                for (int index = 0; index < CLIENTS; index++) {
                    RawClient client = clients.get(index);
                    Frame frame = frames.get(index % frames.size());
                    threads.execute(() -> counts.repeat(client, frame, costly.readsResponses()));
                }
                Neighbour.Writes writes = neighbour.writeFor(time);
                outcome = new Outcome(
                        writes, counts.responses.get(), counts.largestBytes.get(), counts.disconnected.get());
            } finally {
                for (RawClient client : clients) {
                    client.close();
                }
            }
        }
        awaitCalm(node);
        return outcome;
    }

    private void repeat(RawClient client, Frame frame, boolean readsResponses) {
        try {
            client.send(frame);
            if (!readsResponses) {
                return;
            }
            while (true) {
                largestBytes.accumulateAndGet(client.skipResponse(), Math::max);
                responses.incrementAndGet();
                client.send(frame);
            }
        } catch (IOException e) {
            disconnected.incrementAndGet();
        }
    }

    /** Waits until the node has worked off the requests that it has read, so that they do not count for the next case. */
    private static void awaitCalm(FullNode node) throws InterruptedException {
        Duration period = Duration.ofMillis(250);
        Duration before = cpuTime(node);
        for (int periods = 0; periods < 240; periods++) {
            Thread.sleep(period);
            Duration after = cpuTime(node);
            if (after.minus(before).compareTo(period.dividedBy(5)) < 0) {
                return;
            }
            before = after;
        }
    }

    private static Duration cpuTime(FullNode node) {
        return ProcessHandle.of(node.target().pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElse(Duration.ZERO);
    }
}
