package io.ottla.demo;

import io.ottla.demo.client.ClientSettings;
import io.ottla.demo.client.Replay;
import io.ottla.demo.plot.Check;
import io.ottla.demo.plot.LoggedEvent;
import io.ottla.demo.queue.Attempt;
import io.ottla.demo.queue.OrderBook;
import io.ottla.demo.queue.Shop;
import io.ottla.demo.queue.Stage;
import io.ottla.demo.queue.StuckPacker;
import io.ottla.demo.queue.Tracking;
import io.ottla.demo.queue.Workers;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;

/** The demo of share groups: workers pay, pack and send orders, and one of them is killed with an order in its hands. */
final class QueueShow implements Show {
    /** Longer than a share group's session, which is at most a minute by default. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration SLOW_TICK = Duration.ofSeconds(1);

    private final ClientSettings settings;
    private final PrintStream out;
    private final Shop shop;
    private final Queue<Attempt> reports = new ConcurrentLinkedQueue<>();
    private final OrderBook book = new OrderBook();

    QueueShow(ClientSettings settings, PrintStream out) {
        this.settings = settings;
        this.out = out;
        this.shop = new Shop(settings.bootstrap(), settings.names().prefix());
    }

    @Override
    public Set<String> existing() throws ExecutionException, InterruptedException {
        return shop.existing();
    }

    @Override
    public boolean play() throws DemoException, IOException, ExecutionException, InterruptedException {
        if (!shop.canOpen()) {
            throw new DemoException(
                    "this cluster lacks share groups with dead letters. On Ottla or Kafka 4.4, run: ottla kafka-features"
                            + " --bootstrap-server " + settings.bootstrap() + " upgrade --feature share.version=2");
        }
        out.println(
                shop.open()
                        ? "a released order comes again after a pause, which doubles with each attempt"
                        : "this broker has no back-off, so a released order comes again at once");
        List<Check> checks = new ArrayList<>(processOrders());
        if (shop.keepOrder()) {
            checks.add(trackOrders());
        } else {
            out.println("this broker cannot keep each key's order, so no orders are tracked");
        }
        checks.forEach(out::println);
        return checks.stream().allMatch(Check::holds);
    }

    private List<Check> processOrders() throws DemoException, IOException, ExecutionException, InterruptedException {
        try (Workers workers = new Workers(shop, reports)) {
            String orphan = beginAndKillAPacker(workers);
            long sinceNanos = System.nanoTime();
            while (!book.isComplete() || ordersIn(shop.deadLetters()).isEmpty()) {
                follow(workers, sinceNanos, "all orders to be sent or given up");
            }
            List<String> dead = ordersIn(shop.deadLetters());
            out.println("the broker has put " + String.join(", ", dead) + " into " + shop.deadLetters());
            return book.judge(orphan, ordersIn(shop.output(Stage.SHIPPING)), dead);
        }
    }

    private Check trackOrders() throws DemoException, ExecutionException, InterruptedException {
        out.println("with ottla.share.order=key, workers share one partition, and each order's steps stay in sequence");
        try (Tracking tracking = new Tracking(shop, out)) {
            tracking.begin();
            long sinceNanos = System.nanoTime();
            while (!tracking.isComplete()) {
                pause(TICK, sinceNanos, "all steps to be done");
            }
            return tracking.judge();
        }
    }

    /** Returns the order that the killed packer had taken. */
    private String beginAndKillAPacker(Workers workers)
            throws DemoException, IOException, ExecutionException, InterruptedException {
        try (StuckPacker packer = new StuckPacker(shop)) {
            workers.hire(Stage.PAYMENT, 1, 2);
            workers.hire(Stage.SHIPPING, 1, 2);
            shop.placeOrders();
            long sinceNanos = System.nanoTime();
            Optional<String> order = Optional.empty();
            while (order.isEmpty()) {
                follow(workers, sinceNanos, "the first packer to take an order");
                order = packer.takenOrder();
            }
            // The other packers come only now, or they might leave no order to the first.
            workers.hire(Stage.PACKING, 2, 3);
            out.println("packing-1   (process " + packer.pid() + ") is killed while it packs " + order.get());
            return order.get();
        }
    }

    /** Lets the workers go on for a moment, and shows their reports. */
    private void follow(Workers workers, long sinceNanos, String awaited)
            throws DemoException, ExecutionException, InterruptedException {
        pause(TICK, sinceNanos, awaited);
        for (Attempt attempt = reports.poll(); attempt != null; attempt = reports.poll()) {
            book.add(attempt);
            out.println(attempt);
        }
        workers.check();
    }

    private static void pause(Duration tick, long sinceNanos, String awaited)
            throws DemoException, InterruptedException {
        if (System.nanoTime() - sinceNanos > PATIENCE.toNanos()) {
            throw new DemoException("timed out while waiting for " + awaited);
        }
        Thread.sleep(tick);
    }

    private List<String> ordersIn(String topic) {
        return Replay.of(topic, settings).stream().map(LoggedEvent::value).toList();
    }

    @Override
    public void clear() throws DemoException, ExecutionException, InterruptedException {
        out.println("the groups are deleted when the killed worker's session has timed out, by default after 45 s");
        long sinceNanos = System.nanoTime();
        while (shop.hasWorkers()) {
            pause(SLOW_TICK, sinceNanos, "the groups to be empty");
        }
        shop.delete();
    }
}
