package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.broker.console.LightCluster.Trouble;
import io.ottla.broker.console.share.Copies;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.rule.Status;
import io.ottla.broker.status.survey.Survey;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts the work of the console and of {@code ottla status} in two clusters, of which one has ten times the size. */
@Timeout(120)
class WideConsoleTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private static Snapshot census(LightBrokers brokers) throws IOException {
        try (Census census = new Census(brokers.home(), new Copies(Long.MAX_VALUE, () -> 0).newCopy())) {
            return census.take(0);
        }
    }

    private static String clusterPage(LightBrokers brokers) {
        try (ClusterClient client = new ClusterClient(brokers.home())) {
            return Inquiries.addTo(new JsonObject(), client).toString();
        }
    }

    private static <T> T count(String job, LightBrokers brokers, Map<String, Long> work, Callable<T> task)
            throws Exception {
        T result = task.call();
        work.put("requests of " + job, brokers.requests.sumThenReset());
        work.put("bytes of " + job, brokers.bytes.sumThenReset());
        return result;
    }

    private static Map<String, Long> workAt(int brokerCount, int partitions, Trouble trouble) throws Exception {
        Map<String, Long> work = new LinkedHashMap<>();
        try (LightBrokers brokers = new LightBrokers(brokerCount, partitions, trouble)) {
            Snapshot seen = count("a census", brokers, work, () -> census(brokers));
            assertThat(seen.partitionCount()).isEqualTo(partitions);
            count("the cluster's page", brokers, work, () -> clusterPage(brokers));
            count("--may-stop", brokers, work, () -> Checkups.survey(brokers.home(), seen, Survey.Purpose.STOP));
            ClusterState state =
                    count("status", brokers, work, () -> Checkups.survey(brokers.home(), seen, Survey.Purpose.STATUS));
            assertThat(state.partitions()).hasSize(partitions);
            assertThat(Status.of(state).problems()).hasSizeLessThan(3);
            long beforeBytes = THREADS.getCurrentThreadAllocatedBytes();
            assertThat(Condition.of(state, seen, Findings.NONE, 0)).isNotEmpty();
            work.put("allocations of the rules", THREADS.getCurrentThreadAllocatedBytes() - beforeBytes);
        }
        return work;
    }

    @ParameterizedTest
    @EnumSource
    void workGrowsNoFasterThanTheCluster(Trouble trouble) throws Exception {
        Map<String, Long> small = workAt(6, 500, trouble);
        workAt(60, 5_000, trouble)
                .forEach((name, work) -> assertThat(work).as(name).isLessThan(20 * small.get(name)));
    }

    /** With their replicas, they are more than the million elements that a request may have. */
    @Test
    void aClientReadsTheListOfManyPartitions() throws IOException {
        try (LightBrokers brokers = new LightBrokers(3, 160_000, Trouble.NONE);
                ClusterClient client = new ClusterClient(brokers.home(), 100_000)) {
            assertThat(Topics.all(client).topics()).hasSize(160_000 / LightCluster.TOPIC_PARTITIONS);
        }
    }

    @Test
    void theListOfMovesIsBounded() throws IOException {
        try (LightBrokers brokers = new LightBrokers(3, 1_500, Trouble.FILLING_ZONE)) {
            String page = clusterPage(brokers);
            assertThat(page).contains("\"moveCount\":1500");
            assertThat(page.split("\"copiedBytes\":1000000", -1)).hasSize(1_000 + 1);
        }
    }

    /** One after the other, each of them would cost a timeout. */
    @Test
    void aCensusWaitsForAllBrokersOfASilentZoneAtOnce() throws IOException {
        try (LightBrokers brokers = new LightBrokers(12, 100, Trouble.NONE)) {
            CountDownLatch allWait = new CountDownLatch(4);
            AtomicInteger waitedAlone = new AtomicInteger();
            brokers.delay = broker -> {
                if (LightCluster.isInLastZone(broker)) {
                    allWait.countDown();
                    waitedAlone.addAndGet(allWait.await(10, TimeUnit.SECONDS) ? 0 : 1);
                    throw new IOException("silent");
                }
            };
            assertThat(census(brokers).unreachable()).containsOnlyKeys(2, 5, 8, 11);
            assertThat(waitedAlone).hasValue(0);
        }
    }

    @Test
    void theStartPageOfAWideClusterIsNotJudgedAtEachRendering() throws Exception {
        try (LightBrokers brokers = new LightBrokers(3, 5_000, Trouble.NONE)) {
            AtomicLong clockMs = new AtomicLong();
            var findings = new Findings.Source(() -> false, List::of, List::of, Optional.empty(), List::of);
            StartPage page =
                    new StartPage(brokers.home(), findings, topic -> true, () -> false, Runnable::run, clockMs::get);
            Snapshot seen = census(brokers);
            allocatedBy(page, seen);
            clockMs.addAndGet(99);
            long keptBytes = allocatedBy(page, seen);
            clockMs.addAndGet(1);
            assertThat(allocatedBy(page, seen)).isGreaterThan(5 * keptBytes);
        }
    }

    private static long allocatedBy(StartPage page, Snapshot seen) throws Exception {
        long beforeBytes = THREADS.getCurrentThreadAllocatedBytes();
        assertThat(page.render(new View(seen, List.of(), List.of(), ""), "now"))
                .asString()
                .contains("All is well");
        return THREADS.getCurrentThreadAllocatedBytes() - beforeBytes;
    }
}
