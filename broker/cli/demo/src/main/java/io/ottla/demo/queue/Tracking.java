package io.ottla.demo.queue;

import io.ottla.demo.plot.Check;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Workers tell customers about the steps of their orders. The order is a step's key, and their group keeps each key's
 * order. One message fails once, and only the later steps of its order wait for it.
 */
public final class Tracking implements AutoCloseable {
    private static final List<String> ORDERS = Orders.ALL.subList(0, 4);
    private static final List<String> STEPS = List.of("placed", "paid", "packed", "sent");
    private static final Step FAILS_ONCE = new Step("order-2", "paid");
    private static final int WORKERS = 3;
    private static final Duration POLL = Duration.ofMillis(100);

    private final Shop shop;
    private final PrintStream out;
    private final Queue<Step> told = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new ArrayList<>();
    private volatile boolean isClosing;

    record Step(String order, String name) {}

    public Tracking(Shop shop, PrintStream out) {
        this.shop = shop;
        this.out = out;
    }

    /** Writes all steps, order by order, and starts the workers. */
    public void begin() throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer = shop.producer()) {
            for (String order : ORDERS) {
                for (String step : STEPS) {
                    producer.send(new ProducerRecord<>(shop.steps(), order, step))
                            .get();
                }
            }
        }
        for (int number = 1; number <= WORKERS; number++) {
            String name = "tracking-" + number;
            running.add(threads.submit(() -> work(name)));
        }
    }

    private void work(String name) {
        try (ShareConsumer<String, String> consumer = shop.tracker()) {
            while (!isClosing) {
                for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                    Step step = new Step(record.key(), record.value());
                    boolean fails =
                            step.equals(FAILS_ONCE) && record.deliveryCount().orElseThrow() == 1;
                    out.printf(
                            "%-11s %s: step \"%s\" %s%n",
                            name, step.order(), step.name(), fails ? "fails, and is released" : "is done");
                    if (!fails) {
                        told.add(step);
                    }
                    consumer.acknowledge(record, fails ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                }
            }
        }
    }

    /** Throws the exception that has ended a worker, if there is one. */
    public boolean isComplete() throws ExecutionException, InterruptedException {
        for (Future<?> worker : running) {
            if (worker.isDone()) {
                worker.get();
            }
        }
        return told.size() >= ORDERS.size() * STEPS.size();
    }

    public Check judge() {
        return judge(List.copyOf(told));
    }

    static Check judge(List<Step> told) {
        List<String> mixed = ORDERS.stream()
                .filter(order -> !told.stream()
                        .filter(step -> step.order().equals(order))
                        .map(Step::name)
                        .toList()
                        .equals(STEPS))
                .toList();
        return new Check(
                "the steps of each order came in sequence",
                mixed.isEmpty(),
                mixed.isEmpty() ? "" : "not those of " + String.join(", ", mixed));
    }

    /** Waits until all workers have left their group. */
    @Override
    public void close() {
        isClosing = true;
        threads.close();
    }
}
