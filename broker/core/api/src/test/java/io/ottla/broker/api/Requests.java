package io.ottla.broker.api;

import io.ottla.broker.api.fetch.FetchHandler;
import io.ottla.broker.api.produce.ProduceHandler;
import io.ottla.broker.api.produce.ProduceHooks;
import io.ottla.broker.api.produce.RecordValidator;
import io.ottla.broker.coordinator.guard.GuardSettings;
import io.ottla.broker.coordinator.guard.LostMarkers;
import io.ottla.broker.coordinator.guard.ScriptedTransactions;
import io.ottla.broker.coordinator.guard.TransactionGuards;
import io.ottla.broker.data.fetchsession.FetchSessionCache;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.CompressionCheck;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.broker.net.dispatch.quota.QuotaWindow;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.io.Records;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.ProduceResponse.PartitionProduceResponse;
import io.ottla.wire.record.metadata.ClientQuotaRecord;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** For tests: produces to a simulated broker and fetches from it, by topic name. */
public final class Requests {
    /** The last version of Produce with topic names. Later versions have topic ids. */
    public static final int PRODUCE = 12;
    /** The last version of Fetch with topic names. Later versions have topic ids. */
    public static final int FETCH = 12;

    public final SimulatedBroker broker;
    public final ScriptedTransactions transactions;
    public final TransactionGuards guards;
    public final ClientQuotas quotas;
    public final ProduceHandler produce;
    public final FetchHandler fetch;

    public Requests(SimulatedBroker broker) {
        this(broker, CompressionCheck.ALL);
    }

    public Requests(SimulatedBroker broker, CompressionCheck check) {
        this(broker, check, Optional.empty());
    }

    public Requests(SimulatedBroker broker, CompressionCheck check, Optional<RecordValidator> validator) {
        this.broker = broker;
        this.transactions = new ScriptedTransactions();
        this.guards = new TransactionGuards(
                broker.service.partitions(),
                transactions,
                new LostMarkers(),
                GuardSettings.DEFAULTS,
                new MetricsRegistry());
        this.quotas = new ClientQuotas(broker.shards.all(), new QuotaWindow(11, 1_000), StateBudget.unlimited());
        broker.follow((image, delta) -> quotas.onImage(image, image, delta));
        ProduceHooks builtIn = ProduceHooks.builtIn(broker.service.partitions(), broker.service.views());
        ProduceHooks hooks = new ProduceHooks(builtIn.interceptors(), validator);
        this.produce =
                new ProduceHandler(broker.service.partitions(), broker.service.views(), guards, quotas, check, hooks);
        this.fetch = new FetchHandler(
                broker.service.partitions(),
                broker.service.views(),
                quotas,
                55 * 1024 * 1024,
                FetchSessionCache.ofShards(broker.shards.all().size(), 100, new Random(5), StateBudget.unlimited()));
    }

    /** Sets a limit for all clients of the simulated broker. */
    public void setQuota(String key, double limit) {
        quota(new ClientQuotaRecord().key(key).value(limit));
    }

    public void removeQuota(String key) {
        quota(new ClientQuotaRecord().key(key).remove(true));
    }

    private void quota(ClientQuotaRecord record) {
        broker.apply(record.entity(List.of(
                new ClientQuotaRecord.EntityData().entityType("client-id").entityName(null))));
        broker.publishWithoutSettling();
        broker.settle();
    }

    public static ProduceRequest produceRequest(int acks, String topic, int partition, Records records) {
        return new ProduceRequest()
                .acks((short) acks)
                .timeoutMs(30_000)
                .topicData(List.of(new ProduceRequest.TopicProduceData()
                        .name(topic)
                        .partitionData(List.of(new ProduceRequest.PartitionProduceData()
                                .index(partition)
                                .records(records)))));
    }

    /** Produces with acks=all and returns the answer for the one partition. */
    public PartitionProduceResponse append(String topic, int partition, Records records) {
        return append(PRODUCE, topic, partition, records);
    }

    public PartitionProduceResponse append(int version, String topic, int partition, Records records) {
        ProduceResponse response = broker.call(produce, version, produceRequest(-1, topic, partition, records));
        return response.responses().getFirst().partitionResponses().getFirst();
    }

    /** Appends one batch for each value. */
    public void appendAll(String topic, int partition, String... values) {
        for (String value : values) {
            append(topic, partition, io.ottla.broker.api.Records.batch(broker.nowMs(), value));
        }
    }

    public static FetchRequest.FetchPartition at(int partition, long offset) {
        return new FetchRequest.FetchPartition()
                .partition(partition)
                .fetchOffset(offset)
                .partitionMaxBytes(1 << 20);
    }

    /** A fetch without a session. It does not wait for records. */
    public static FetchRequest fetchRequest(String topic, FetchRequest.FetchPartition... partitions) {
        return new FetchRequest()
                .maxWaitMs(0)
                .minBytes(1)
                .maxBytes(50 * 1024 * 1024)
                .topics(List.of(new FetchRequest.FetchTopic().topic(topic).partitions(List.of(partitions))));
    }

    public FetchResponse.PartitionData read(String topic, int partition, long offset) {
        return only(broker.call(fetch, FETCH, fetchRequest(topic, at(partition, offset))));
    }

    public static FetchResponse.PartitionData only(FetchResponse response) {
        return response.responses().getFirst().partitions().getFirst();
    }

    public Answered<FetchResponse> sendFetch(FetchRequest request) {
        return broker.send(fetch, FETCH, request);
    }
}
