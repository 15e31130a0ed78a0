package io.ottla.broker.part;

import io.ottla.broker.part.machine.Server;
import io.ottla.storage.dirs.LogDirs;
import java.util.Optional;

/**
 * A node whose log directories and parts are open.
 *
 * @param broker empty if the node is only a controller
 * @param quorumServer has the controller listeners; empty if no other node can join this one
 */
public record OpenNode(LogDirs dirs, Optional<Broker> broker, Optional<Server> quorumServer, FeatureParts parts) {}
