package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.data.logs.PartitionHost;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.node.machine.RealMachine;
import io.ottla.broker.part.machine.Machine;
import io.ottla.storage.dirs.CleanShutdownMarker;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.ProduceResponse;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A single node with very many logs starts, serves and stops while the recovery of one log takes long. */
@Tag("full")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EarlyServiceTest {
    private static final String TOPIC = "many";
    private static final int PARTITIONS = 1_000;
    private static final int METADATA_BY_NAME = 12;

    /** The first log in the folder. */
    private static final String SLOW_LOG = TOPIC + "-0";

    private final CompletableFuture<Void> slowLogAnswers = new CompletableFuture<>();
    private final List<Throwable> fatal = new CopyOnWriteArrayList<>();

    @TempDir
    private Path data;

    @Test
    void clientsAreServedMeanwhileAndTheStopIsClean() throws Exception {
        try (RunningBroker first = start(new RealMachine(false, fatal::add))) {
            createTopic(first);
            assertThat(produce(first, PARTITIONS - 1)).isZero();
        }

        RunningBroker second = start(machineWithSlowLog());
        Thread stop = new Thread(second::close);
        try (LogLines log = new LogLines(PartitionHost.class.getName())) {
            assertThat(produce(second, PARTITIONS - 1)).isEqualTo(1);
            stop.start();
            while (stop.isAlive() && log.lines().isEmpty()) {
                stop.join(10);
            }
        } finally {
            slowLogAnswers.complete(null);
            second.close();
            stop.join();
        }

        assertThat(data.resolve(CleanShutdownMarker.FILE_NAME)).exists();
        assertThat(fatal).isEmpty();
    }

    private RunningBroker start(Machine machine) {
        NodeConfig settings = NodeConfigs.builder()
                .listen("localhost", 0)
                .set("log.dirs", data.toString())
                .set("num.partitions", Integer.toString(PARTITIONS))
                .set("num.recovery.threads.per.data.dir", "2")
                .build();
        return new InspectedNode(settings, machine, fatal::add).start();
    }

    private Machine machineWithSlowLog() {
        Machine real = new RealMachine(false, fatal::add);
        Object disk = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("list") && ((Path) arguments[0]).endsWith(SLOW_LOG)) {
                        slowLogAnswers.join();
                    }
                    return call(real.disk(), method, arguments);
                });
        return (Machine) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Machine.class},
                (proxy, method, arguments) -> method.getName().equals("disk") ? disk : call(real, method, arguments));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private static void createTopic(RunningBroker broker) throws IOException {
        try (FrameClient client = connect(broker)) {
            MetadataRequest create = new MetadataRequest().topics(List.of(new MetadataRequestTopic().name(TOPIC)));
            client.send(Calls.request(ApiKey.METADATA, METADATA_BY_NAME, 1, create));
            client.read();
        }
    }

    /** Returns the offset of the record, and tries again while the broker refuses it. */
    private static long produce(RunningBroker broker, int partition) throws IOException {
        try (FrameClient client = connect(broker)) {
            client.socket().setSoTimeout(0);
            ProduceResponse.PartitionProduceResponse answer;
            do {
                var request = Requests.produceRequest(
                        -1, TOPIC, partition, Records.batch(System.currentTimeMillis(), "record"));
                client.send(Calls.request(ApiKey.PRODUCE, Requests.PRODUCE, 1, request));
                answer = Calls.response(client.read(), ApiKey.PRODUCE, Requests.PRODUCE, 1, ProduceResponse::read)
                        .responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst();
            } while (answer.errorCode() != 0);
            return answer.baseOffset();
        }
    }

    private static FrameClient connect(RunningBroker broker) throws IOException {
        return new FrameClient(
                new InetSocketAddress("localhost", broker.endpoints().getFirst().port()));
    }
}
