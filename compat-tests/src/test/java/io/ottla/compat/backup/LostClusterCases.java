package io.ottla.compat.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The {@link Shop} is saved while it works, and goes on in a new cluster. */
class LostClusterCases extends WithBucket {
    private static final String LISTENER = "ottla.schemas.listener";
    private static final String REGISTRY = "127.0.0.1:8081";
    private static final int ORDERS_OF_STEP = 100;
    private static final int FIRST_AFTER_RESTORE = 1_000_000;

    @Test
    void fromOttlaWithItsSchemas() throws Exception {
        List<Integer> booked =
                saveAndLose(start(TargetKind.OTTLA, settings("lost").with(LISTENER, REGISTRY)));
        restoreAndGoOn(start(TargetKind.OTTLA, settings("fresh").with(LISTENER, REGISTRY)), booked);
    }

    /** Kafka has no registry, so the new cluster is the registry from the start. */
    @Test
    void fromKafka() throws Exception {
        Target fresh = start(TargetKind.OTTLA, settings("fresh").with(LISTENER, REGISTRY));
        restoreAndGoOn(fresh, saveAndLose(start(TargetKind.REFERENCE, settings("lost"))));
    }

    /** Returns orders that were booked before the last point. */
    private List<Integer> saveAndLose(Target node) throws Exception {
        Clients.createTopic(node, Shop.ORDERS, Shop.PARTITIONS, Map.of());
        Clients.createTopic(node, Shop.ACCOUNTS, Shop.PARTITIONS, Map.of());
        List<Integer> booked;
        try (Shop shop = new Shop(node, REGISTRY);
                var writer = new SteadyWriter(0, shop::order)) {
            writer.awaitMore(ORDERS_OF_STEP);
            shop.awaitBooked(shop.ordered());
            backup(node, "create");
            booked = shop.awaitBooked(shop.ordered());
            backup(node, "create");
            writer.finish();
        }
        node.kill();
        return booked;
    }

    private void restoreAndGoOn(Target node, List<Integer> bookedBefore) throws Exception {
        backup(node, "restore");
        try (Shop shop = new Shop(node, REGISTRY)) {
            assertThat(shop.ordered()).containsAll(bookedBefore).doesNotHaveDuplicates();
            for (int i = 0; i < ORDERS_OF_STEP; i++) {
                shop.order(FIRST_AFTER_RESTORE + i).get();
            }

            List<Integer> booked = shop.awaitBooked(shop.ordered());

            // Only the orders of transactions that ended during the last run may come again.
            assertThat(booked)
                    .filteredOn(number -> number >= FIRST_AFTER_RESTORE || bookedBefore.contains(number))
                    .doesNotHaveDuplicates()
                    .hasSize(bookedBefore.size() + ORDERS_OF_STEP);
        }
    }
}
