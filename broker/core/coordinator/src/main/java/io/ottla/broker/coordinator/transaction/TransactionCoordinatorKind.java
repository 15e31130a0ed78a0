package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorKind;
import io.ottla.broker.coordinator.runtime.CoordinatorMachine;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.EffectOrigin;
import io.ottla.broker.coordinator.transaction.TransactionEffect.FetchProducerId;
import io.ottla.broker.coordinator.transaction.TransactionEffect.WriteMarkers;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionRecords;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.metrics.MetricName;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.Sender;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Compression;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Describes transaction coordinators to the coordinator runtime. Also carries out the work that they ask for, such as
 * writing markers.
 */
final class TransactionCoordinatorKind
        implements CoordinatorKind<TransactionCommand, TransactionEvent, TransactionAnswer> {
    static final String TOPIC = "__transaction_state";

    private final TransactionCoordinatorSettings settings;
    private final Supplier<ClusterView> cluster;
    private final MarkerWriter markers;
    private final ProducerIdSource producerIds;

    TransactionCoordinatorKind(
            TransactionCoordinatorSettings settings,
            Supplier<ClusterView> cluster,
            MarkerWriter markers,
            ProducerIdSource producerIds) {
        this.settings = settings;
        this.cluster = cluster;
        this.markers = markers;
        this.producerIds = producerIds;
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public int partitionsByDefault() {
        return settings.topicPartitions();
    }

    @Override
    public StateKind stateKind() {
        return StateKind.TRANSACTIONS;
    }

    @Override
    public Optional<Sender.Source> senderOf(TransactionCommand command) {
        return command instanceof TransactionCommand.InitialiseProducer request ? request.client() : Optional.empty();
    }

    /** The topic is not compressed, as in Kafka. */
    @Override
    public Compression compression() {
        return Compression.NONE;
    }

    @Override
    public int commitTimeoutMs() {
        return settings.commitTimeoutMs();
    }

    @Override
    public CoordinatorMachine<TransactionCommand, TransactionEvent, TransactionAnswer> newMachine(int partition) {
        return new TransactionMachine(settings.transactions());
    }

    @Override
    public Optional<TransactionEvent> read(ByteBuffer key, ByteBuffer value) {
        return TransactionRecords.read(key, value);
    }

    @Override
    public TransactionCommand clusterChanged(ClusterImage image, Optional<ImageDelta> delta) {
        short finalised = image.features().level(FeaturePolicy.TRANSACTION_VERSION);
        return new TransactionCommand.VersionChanged(
                FeaturePolicy.CURRENT.effectiveLevel(FeaturePolicy.TRANSACTION_VERSION, finalised));
    }

    @Override
    public Optional<MetricName> counted(TransactionEvent event) {
        return TransactionCensus.counted(event);
    }

    @Override
    public void carryOut(Effect effect, EffectOrigin<TransactionCommand> origin) {
        switch ((TransactionEffect) effect) {
            case WriteMarkers write -> writeMarkers(write, origin);
            case FetchProducerId fetch ->
                producerIds.next(id -> id.ifPresent(fresh -> origin.tell(
                        new TransactionCommand.AbortWith(fetch.transactionalId(), fetch.producer(), fresh))));
        }
    }

    /** Lets the partitions' leaders write the transaction's markers. Deleted partitions need none and count as done. */
    private void writeMarkers(WriteMarkers write, EffectOrigin<TransactionCommand> origin) {
        MarkerWriter.Answer answer = (partition, error) -> origin.tell(
                new TransactionCommand.MarkerAnswered(write.transactionalId(), write.round(), partition, error));
        ClusterView now = cluster.get();
        List<TopicPartition> there = new ArrayList<>();
        for (TopicPartition partition : write.partitions()) {
            if (now.has(partition.topic(), partition.partition())) {
                there.add(partition);
            } else {
                answer.written(partition, ErrorCode.NONE);
            }
        }
        if (!there.isEmpty()) {
            MarkerWriter.Marker marker = new MarkerWriter.Marker(
                    write.producer().id(),
                    write.producer().epoch(),
                    write.commit(),
                    origin.leaderEpoch(),
                    write.version());
            markers.write(marker, there, answer);
        }
    }
}
