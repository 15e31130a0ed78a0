package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.Sender;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;

/**
 * The commands of a transaction coordinator: requests of clients and partition leaders, answers to the coordinator's
 * own requests, and changes of the cluster's {@code transaction.version}.
 */
public sealed interface TransactionCommand {

    /** A request about one transactional id. */
    sealed interface Request extends TransactionCommand {
        String transactionalId();
    }

    /**
     * A request that may need a fresh producer id. If the answer is {@link TransactionAnswer.ProducerIdNeeded}, the
     * request is repeated with a fresh id.
     */
    sealed interface NeedingProducerId extends Request {
        NeedingProducerId with(long freshProducerId);
    }

    /**
     * InitProducerId.
     *
     * @param expected the producer's old id and epoch, when it continues after an error (KIP-360)
     * @param client is charged for a new transactional id
     */
    record InitialiseProducer(
            String transactionalId,
            int timeoutMs,
            Optional<ProducerIdAndEpoch> expected,
            OptionalLong freshProducerId,
            Optional<Sender.Source> client)
            implements NeedingProducerId {
        /** A request that no client is charged for. */
        public InitialiseProducer(
                String transactionalId,
                int timeoutMs,
                Optional<ProducerIdAndEpoch> expected,
                OptionalLong freshProducerId) {
            this(transactionalId, timeoutMs, expected, freshProducerId, Optional.empty());
        }

        @Override
        public NeedingProducerId with(long fresh) {
            return new InitialiseProducer(transactionalId, timeoutMs, expected, OptionalLong.of(fresh), client);
        }
    }

    /**
     * AddPartitionsToTxn and AddOffsetsToTxn.
     *
     * @param clientVersion the {@code TransactionVersion} of the client
     * @param waiterKey identifies this request while it waits for the markers of the producer's last transaction. A
     *     request without a key does not wait: it is refused until the markers are written
     */
    record AddPartitions(
            TransactionalProducer producer,
            SortedSet<TopicPartition> partitions,
            short clientVersion,
            Optional<String> waiterKey)
            implements Request {
        public AddPartitions(
                TransactionalProducer producer, SortedSet<TopicPartition> partitions, short clientVersion) {
            this(producer, partitions, clientVersion, Optional.empty());
        }

        @Override
        public String transactionalId() {
            return producer.transactionalId();
        }
    }

    /** A partition leader asks if the partitions belong to the producer's open transaction (KIP-890). */
    record VerifyPartitions(TransactionalProducer producer, SortedSet<TopicPartition> partitions) implements Request {
        @Override
        public String transactionalId() {
            return producer.transactionalId();
        }
    }

    /**
     * EndTxn.
     *
     * @param clientVersion the {@code TransactionVersion} of the client
     */
    record EndTransaction(
            TransactionalProducer producer, boolean commit, short clientVersion, OptionalLong freshProducerId)
            implements NeedingProducerId {
        @Override
        public String transactionalId() {
            return producer.transactionalId();
        }

        @Override
        public NeedingProducerId with(long fresh) {
            return new EndTransaction(producer, commit, clientVersion, OptionalLong.of(fresh));
        }
    }

    record Describe(String transactionalId) implements Request {}

    /** Looks at {@code count} transactional ids from {@code firstId} on, and lists those that pass the filter. */
    record ListFrom(String firstId, int count, TransactionFilter filter) implements TransactionCommand {}

    /** Looks for the transactional ids of these producers. */
    record FindProducers(Set<Long> producerIds) implements TransactionCommand {}

    /**
     * A leader asks to end a transaction that is open in its partition, and for which no marker will come. If the
     * request succeeds, the producer is fenced.
     */
    record Disown(String transactionalId, ProducerIdAndEpoch producer, TopicPartition partition) implements Request {}

    /**
     * Tells if a partition has stored the transaction's marker.
     *
     * @param round from the {@link TransactionEffect.WriteMarkers} that this answers
     */
    record MarkerAnswered(String transactionalId, long round, TopicPartition partition, ErrorCode error)
            implements TransactionCommand {}

    /**
     * Aborts a transaction whose timeout has passed, and whose producer id has no epochs left. The fresh id replaces
     * the old one.
     */
    record AbortWith(String transactionalId, ProducerIdAndEpoch producer, long freshProducerId)
            implements TransactionCommand {}

    /** Tells the coordinator the cluster's {@code TransactionVersion}, which may be the same as before. */
    record VersionChanged(short version) implements TransactionCommand {}
}
