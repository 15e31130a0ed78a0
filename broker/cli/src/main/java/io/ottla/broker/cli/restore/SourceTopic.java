package io.ottla.broker.cli.restore;

import io.ottla.broker.mirror.transfer.Adjustment;
import io.ottla.broker.mirror.transfer.CarriedTopic;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A topic of a {@link Source} that the cluster is to get. */
public interface SourceTopic {
    /**
     * The form in which the source wants its topic created.
     *
     * @param topic has 0 replicas if the source does not know their number
     * @param adjustments the settings that the source itself has changed
     * @param isOpen false if producers have to wait for {@link Source#open}
     */
    record Blueprint(CarriedTopic topic, List<Adjustment> adjustments, boolean isOpen) {}

    /** The name that the topic gets in the cluster. */
    String name();

    Blueprint blueprint();

    /**
     * Asks the cluster for the topic that an attempt of this restore has created. Empty if the name is free.
     *
     * @throws LastingException if another topic has the name
     */
    Optional<Target> findCreated() throws IOException;
}
