package io.ottla.broker.config;

import io.ottla.controller.ControllerSettings;
import java.util.List;

/**
 * The metadata quorum, as the settings of this node describe it.
 *
 * @param voters the static voters ({@code controller.quorum.voters}); empty for a dynamic quorum
 * @param listenerName the listener by which the members reach each other: the first of {@code
 *     controller.listener.names}
 * @param hasOthers whether the settings name another node
 * @param isOpen whether this node connects to other nodes, or lets them connect to its controller. For example, a
 *     combined broker and controller without a controller listener is not open
 * @param joining how this node finds and joins the quorum
 */
public record QuorumSettings(
        List<Voter> voters, String listenerName, boolean hasOthers, boolean isOpen, ControllerSettings.Quorum joining) {

    public record Voter(int nodeId, Endpoint endpoint) {}
}
