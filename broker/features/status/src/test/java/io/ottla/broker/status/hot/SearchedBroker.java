package io.ottla.broker.status.hot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.api.log.DescribeProducersHandler;
import io.ottla.broker.api.log.ListOffsetsHandler;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeProducersRequest;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** For tests: lets a finder ask the handlers of a simulated broker, in virtual time. */
final class SearchedBroker implements BrokerCalls, ClientClock {
    /** The broker also answers under this id, as if it were another leader. */
    static final int SECOND_ID = SimulatedBroker.NODE_ID + 1;

    final SimulatedBroker broker = SimulatedBroker.start(2);
    final Requests requests = new Requests(broker);
    final List<MetadataResponseTopic> topics = new ArrayList<>();

    Compression compression = Compression.NONE;
    String clientId = "shop";
    long clockErrorMs;
    long fetchMs;
    boolean knowsOwnFields = true;

    /** Runs before each question, with the id of the broker that is asked. */
    IntConsumer beforeAnswer = brokerId -> {};

    private Runnable traffic;

    void create(String name, int partitions) {
        topics.add(new MetadataResponseTopic()
                .name(name)
                .topicId(broker.createTopic(name, partitions))
                .partitions(IntStream.range(0, partitions)
                        .mapToObj(index -> new MetadataResponsePartition()
                                .partitionIndex(index)
                                .leaderId(SimulatedBroker.NODE_ID))
                        .toList()));
    }

    /** Writes one batch, without idempotence. */
    void write(String topic, int partition, int records, int valueBytes, IntFunction<String> keys) {
        BatchBuilder batch = new BatchBuilder().compression(compression);
        for (int i = 0; i < records; i++) {
            String key = keys.apply(i);
            batch.append(nowMs() + clockErrorMs, key == null ? null : key.getBytes(UTF_8), new byte[valueBytes]);
        }
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        ConnectionInfo connection = new ConnectionInfo(2, SimulatedBroker.LISTENER, address, address);
        requests.produce.handle(
                new RequestContext(
                        connection,
                        Principal.parse("alice"),
                        (short) Requests.PRODUCE,
                        0,
                        clientId,
                        0,
                        nowMs(),
                        Access.UNLIMITED),
                Requests.produceRequest(1, topic, partition, Records.records(batch)),
                new Answered<>(Requests.PRODUCE));
        broker.settle();
    }

    /** @param whileWaiting runs each time that the finder waits */
    HotReport search(Runnable whileWaiting) throws InterruptedException {
        traffic = whileWaiting;
        return new HotFinder(this, this).inCluster(new MetadataResponse().topics(topics));
    }

    @Override
    public ApiMessage send(int brokerId, Call call) throws IOException {
        beforeAnswer.accept(brokerId);
        if (brokerId != SimulatedBroker.NODE_ID && brokerId != SECOND_ID) {
            throw new IOException("Connection refused");
        }
        int version = call.api().versions().highest();
        Partitions partitions = broker.service.partitions();
        ApiMessage answer = switch (call.newest()) {
            case ListOffsetsRequest offsets -> broker.call(new ListOffsetsHandler(partitions), version, offsets);
            case FetchRequest fetch -> {
                broker.advanceShardsOnly(fetchMs);
                FetchResponse fetched = broker.call(requests.fetch, version, fetch);
                fetched.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .forEach(data -> data.records(new BufferRecords(Records.content(data.records()))));
                yield fetched;
            }
            case DescribeProducersRequest describe ->
                broker.call(
                        new DescribeProducersHandler(partitions),
                        version,
                        knowsOwnFields ? describe : describe.unknownTaggedFields(List.of()));
            default -> new DescribeConfigsResponse();
        };
        return call.readAnswer(new WireReader(Encoder.encode(answer, version)), version);
    }

    @Override
    public long nowMs() {
        return broker.nowMs();
    }

    @Override
    public long steadyMs() {
        return broker.nowMs();
    }

    @Override
    public void sleep(long ms) {
        long endMs = steadyMs() + ms;
        traffic.run();
        broker.advanceShardsOnly(Math.max(0, endMs - steadyMs()));
    }
}
