package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.metrics.MetricName;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.budget.Sender;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.batch.Compression;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Describes one kind of coordinator to the runtime, for example the group coordinators. Each coordinator has a {@link
 * CoordinatorMachine}, which holds its state and its rules. Immutable, and called on any thread.
 *
 * @param <C> the commands that the coordinator takes
 * @param <E> the events that change its state
 * @param <R> its responses
 */
public interface CoordinatorKind<C, E extends CoordinatorEvent, R> {
    /** The internal topic that stores the state. */
    String topic();

    /**
     * The number of partitions that the topic is created with. Before the topic exists, this number already decides
     * which partition a key, such as a group id, belongs to.
     */
    int partitionsByDefault();

    /** The kind under which the machines' state counts against the node's budget. */
    StateKind stateKind();

    /** The client that is charged for the state that a command adds; empty for the broker's own commands. */
    default Optional<Sender.Source> senderOf(C command) {
        return Optional.empty();
    }

    /** The compression of the batches that the coordinator writes. */
    Compression compression();

    /**
     * The time limit for committing the records that the coordinator writes. After it, the clients that wait for these
     * records get {@code COORDINATOR_NOT_AVAILABLE}.
     */
    int commitTimeoutMs();

    /** Creates an empty machine for one partition of the topic. */
    CoordinatorMachine<C, E, R> newMachine(int partition);

    /**
     * Decodes a log record into its event; empty when the record's type is unknown.
     *
     * @param value null for a tombstone
     */
    Optional<E> read(ByteBuffer key, ByteBuffer value);

    /**
     * Tells if a coordinator skips damaged records, although its state may then be outdated. Otherwise, a damaged
     * record puts the coordinator out of service.
     */
    default boolean canLoseRecords() {
        return false;
    }

    /**
     * Makes the command that informs a machine of a new cluster image.
     *
     * @param delta the difference from the image before; empty for the first one
     */
    C clusterChanged(ClusterImage image, Optional<ImageDelta> delta);

    /** The counter to increment for an event, without the metrics' prefix; empty when the event is not counted. */
    default Optional<MetricName> counted(E event) {
        return Optional.empty();
    }

    /**
     * Carries out an effect that a machine has asked for. Called on the coordinator's shard, by one thread at a time.
     * Kinds whose machines have no effects need not override this method.
     */
    default void carryOut(Effect effect, EffectOrigin<C> origin) {
        throw new IllegalArgumentException("coordinators of " + topic() + " cannot carry out the effect " + effect);
    }
}
