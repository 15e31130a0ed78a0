package io.ottla.broker.config;

import io.ottla.controller.configdef.BrokerConfigs;
import java.util.function.Consumer;

/**
 * The checked settings of the core, on which the settings of features depend.
 *
 * @param warnings takes one line for each oddity that does not stop the start
 */
public record CoreSettings(
        BrokerConfigs configs,
        NodeSettings node,
        NetworkSettings network,
        QuorumSettings quorum,
        Consumer<String> warnings) {}
