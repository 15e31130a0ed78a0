package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the controllers' work follows the change. Each event runs at two sizes, a factor of ten apart. The test
 * counts the work in allocated bytes, which do not depend on the machine's load.
 *
 * <p>In virtual time, the controllers are so slow that a record for each partition of the larger cluster takes them three
 * seconds. A voter waits two seconds for its leader.
 */
final class WidthTest {
    private static final double ALL_RECORDS_MS = 3_000;

    @Test
    void workGrowsNoFasterThanTheCluster() throws IOException {
        compareWidths(60, 3_000);
    }

    @Test
    void partitionsOfOtherBrokersAddNoWork() throws IOException {
        compareUntouched(5_000);
    }

    @Test
    void aBrokerWithAllPartitionsLeavesTimeForOthers() throws IOException {
        WideEvents events = new WideEvents(3, 3_000, 0, ALL_RECORDS_MS / 3_000).ofOneBroker();

        assertThat(events.faults).isEmpty();
        assertThat(events.turnRecordsMax()).isLessThan(3_000);
    }

    /** Creates and deletes 10,000 topics. */
    @Test
    @Tag("long")
    void workGrowsNoFasterThanALargeCluster() throws IOException {
        compareWidths(90, 50_000);
    }

    @Test
    @Tag("long")
    void manyPartitionsOfOtherBrokersAddNoWork() throws IOException {
        compareUntouched(100_000);
    }

    private static void compareWidths(int brokers, int partitions) throws IOException {
        WideEvents small = new WideEvents(brokers / 10, partitions / 10, 0, ALL_RECORDS_MS / partitions).all();
        WideEvents large = new WideEvents(brokers, partitions, 0, ALL_RECORDS_MS / partitions).all();

        assertThat(faults(small, large, 25)).isEmpty();
    }

    private static void compareUntouched(int partitions) throws IOException {
        WideEvents small = new WideEvents(9, 90, partitions / 10, 0).all();
        WideEvents large = new WideEvents(9, 90, partitions, 0).all();
        // The other brokers' partitions cross this link too.
        large.work.remove(WideEvents.LINK_BREAKS);

        assertThat(faults(small, large, 2)).isEmpty();
    }

    private static List<String> faults(WideEvents small, WideEvents large, int factorMax) {
        List<String> faults = new ArrayList<>(small.faults);
        faults.addAll(large.faults);
        large.work.forEach((event, work) -> {
            double factor = (double) work / small.work.get(event);
            if (factor > factorMax) {
                faults.add("%s: %.1f times the work".formatted(event, factor));
            }
        });
        return faults;
    }
}
