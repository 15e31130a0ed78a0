package io.ottla.demo.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.demo.client.JavaProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;

/** A worker in its own process. It takes one order, and never finishes it. */
public final class StuckPacker implements AutoCloseable {
    private static final Duration ORDER_WITHIN = Duration.ofSeconds(60);

    private final Process process;

    public StuckPacker(Shop shop) {
        process = JavaProcess.start(StuckPacker.class, List.of(shop.bootstrap(), shop.prefix()));
    }

    /** Takes an order from the shop that the arguments name, and prints it. */
    public static void main(String[] args) throws InterruptedException {
        try (ShareConsumer<String, String> consumer = new Shop(args[0], args[1]).consumer(Stage.PACKING)) {
            for (ConsumerRecord<String, String> order : consumer.poll(ORDER_WITHIN)) {
                System.out.println(order.value());
                Thread.currentThread().join();
            }
        }
    }

    /** The order that the worker has taken, without waiting for it. It is returned once. */
    public Optional<String> takenOrder() throws IOException {
        BufferedReader output = process.inputReader(UTF_8);
        // The JVM may print warnings before it.
        return output.ready() ? Optional.ofNullable(output.readLine()).filter(Orders.ALL::contains) : Optional.empty();
    }

    public long pid() {
        return process.pid();
    }

    /** Kills the process, so that it has no chance to leave its group. */
    @Override
    public void close() {
        process.toHandle().destroyForcibly();
    }
}
