package io.ottla.broker.node.format;

import java.util.List;

/**
 * The choice of a new cluster's voters: by an option of {@code ottla format}, or by {@code controller.quorum.voters}.
 */
public sealed interface FirstVoters {

    /** No option was given. Either the voters are static, or this node is no controller. */
    record BySettings() implements FirstVoters {}

    /** {@code --standalone}: this node is the only voter. */
    record ThisNode() implements FirstVoters {}

    /** {@code --no-initial-controllers}: this node joins a cluster that other nodes begin. */
    record Unknown() implements FirstVoters {}

    /** {@code --initial-controllers}: these nodes are the voters. All of them are formatted with the same list. */
    record Listed(List<InitialController> controllers) implements FirstVoters {}
}
