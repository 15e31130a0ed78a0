package io.ottla.bench.crowd;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.SocketFactory;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Those who may suffer from a crowd. A Java producer writes 100 records a second to all nodes, with {@code acks=all}.
 * Another client connects to the active controller twice a second, as a node does that has lost its connection.
 */
final class Bystanders implements AutoCloseable {
    private static final String TOPIC = "bystander";
    private static final int PARTITIONS = 6;
    private static final int WRITE_EVERY_MS = 10;
    private static final int CONNECT_EVERY_MS = 500;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final Recorder writesMs = new Recorder(3);
    private final AtomicInteger failedWrites = new AtomicInteger();
    private final AtomicLong slowestConnectMs = new AtomicLong();
    private final Admin admin;
    private final Producer<byte[], byte[]> producer;
    private int written;
    private int controllerEpoch;
    private int leaderEpochs;

    Bystanders(ProcessCluster cluster) {
        admin = Admin.create(cluster.connection());
        producer = new KafkaProducer<>(cluster.connection(), new ByteArraySerializer(), new ByteArraySerializer());
    }

    void start(Target controller, SocketFactory sockets) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3)))
                .all()
                .get();
        var address = new InetSocketAddress(
                controller.settings().host(), controller.settings().controllerPort());
        var unusedWrites = threads.scheduleAtFixedRate(this::write, 0, WRITE_EVERY_MS, TimeUnit.MILLISECONDS);
        var unusedConnects = threads.scheduleWithFixedDelay(
                () -> connect(sockets, address), 0, CONNECT_EVERY_MS, TimeUnit.MILLISECONDS);
    }

    private void write() {
        long startNs = System.nanoTime();
        var record = new ProducerRecord<byte[], byte[]>(TOPIC, written++ % PARTITIONS, null, new byte[100]);
        var unused = producer.send(record, (at, failure) -> {
            writesMs.recordValue(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
            if (failure != null) {
                failedWrites.incrementAndGet();
            }
        });
    }

    /** The time of a connection includes its failed attempts. */
    private void connect(SocketFactory sockets, InetSocketAddress controller) {
        long startNs = System.nanoTime();
        while (!threads.isShutdown() && !connects(sockets, controller)) {
            Thread.onSpinWait();
        }
        slowestConnectMs.accumulateAndGet(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs), Math::max);
    }

    private static boolean connects(SocketFactory sockets, InetSocketAddress node) {
        try {
            Line.open(sockets, node).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Forgets what has happened so far. */
    void begin() throws ExecutionException, InterruptedException {
        controllerEpoch = controllerEpoch();
        leaderEpochs = leaderEpochs();
        writesMs.reset();
        failedWrites.set(0);
        slowestConnectMs.set(0);
    }

    /** Reports what has happened since {@link #begin}. Returns true if no write failed and no leader changed. */
    boolean report(Report report) throws ExecutionException, InterruptedException {
        producer.flush();
        Histogram writes = writesMs.getIntervalHistogram();
        int elections = controllerEpoch() - controllerEpoch;
        int leaderChanges = leaderEpochs() - leaderEpochs;
        report.add("p99 of a producer's writes, ms", (double) writes.getValueAtPercentile(99));
        report.add("slowest write, ms", (double) writes.getMaxValue());
        report.add("failed writes", failedWrites.get());
        report.add("slowest new connection to the controller, ms", (double) slowestConnectMs.get());
        report.add("elections of a controller", elections);
        report.add("changes of partitions' leaders", leaderChanges);
        return failedWrites.get() == 0 && elections == 0 && leaderChanges == 0;
    }

    private int controllerEpoch() throws ExecutionException, InterruptedException {
        return (int) admin.describeMetadataQuorum().quorumInfo().get().leaderEpoch();
    }

    /** The sum rises when a broker is fenced, since each broker leads some of the partitions. */
    private int leaderEpochs() throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            ends.put(new TopicPartition(TOPIC, partition), OffsetSpec.latest());
        }
        return admin.listOffsets(ends).all().get().values().stream()
                .mapToInt(end -> end.leaderEpoch().orElseThrow())
                .sum();
    }

    @Override
    public void close() {
        threads.close();
        producer.close();
        admin.close();
    }
}
