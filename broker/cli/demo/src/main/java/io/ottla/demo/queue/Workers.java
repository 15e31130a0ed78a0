package io.ottla.demo.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Runs workers, each on its own thread. Used by the thread that runs the demo. */
public final class Workers implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration WORK = Duration.ofMillis(50);

    private final Shop shop;
    private final Queue<Attempt> reports;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new ArrayList<>();
    private volatile boolean isClosing;

    /** @param reports must be safe for several threads */
    public Workers(Shop shop, Queue<Attempt> reports) {
        this.shop = shop;
        this.reports = reports;
    }

    /** Starts a worker for each number. */
    public void hire(Stage stage, int... numbers) {
        for (int number : numbers) {
            running.add(threads.submit(() -> {
                work(stage, stage.group + "-" + number);
                return null;
            }));
        }
    }

    private void work(Stage stage, String name) throws ExecutionException, InterruptedException {
        try (ShareConsumer<String, String> consumer = shop.consumer(stage);
                Producer<String, String> producer = shop.producer()) {
            while (!isClosing) {
                for (ConsumerRecord<String, String> order : consumer.poll(POLL)) {
                    Thread.sleep(WORK);
                    int attempt = order.deliveryCount().orElseThrow();
                    boolean isDone = stage != Stage.PAYMENT || !Orders.isDeclined(order.value(), attempt);
                    if (isDone) {
                        producer.send(new ProducerRecord<>(shop.output(stage), order.value()))
                                .get();
                    }
                    // The next poll takes the acknowledgement along.
                    consumer.acknowledge(order, isDone ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                    reports.add(new Attempt(stage, name, order.value(), attempt, isDone));
                }
            }
        }
    }

    /** Throws the exception that has ended a worker, if there is one. */
    public void check() throws ExecutionException, InterruptedException {
        for (Future<?> worker : running) {
            if (worker.isDone()) {
                worker.get();
            }
        }
    }

    /** Waits until all workers have left their groups. */
    @Override
    public void close() {
        isClosing = true;
        threads.close();
    }
}
