package io.ottla.broker.config;

import io.ottla.controller.configdef.RackRanges;

/** Checks the keys that tell the racks of the node and of its clients. */
final class RackKeys {
    private static final String RACK = "broker.rack";

    private RackKeys() {}

    /** Drops an empty rack. Otherwise, all nodes whose variable or label is missing would share the rack "". */
    static void dropEmpty(NodeKeys keys) {
        if (keys.values().containsKey(RACK) && !keys.has(RACK)) {
            keys.values().remove(RACK);
            keys.warnings()
                    .add(RACK + " is empty, so this node is in no rack. If a variable or a pod's label should"
                            + " name the zone, check that it is set");
        }
    }

    /** @throws SettingsException if the ranges of the racks are wrong */
    static void checkRanges(NodeKeys keys, NodeSettings node) {
        if (!keys.has(RackRanges.KEY)) {
            return;
        }
        try {
            RackRanges unused = RackRanges.parse(keys.get(RackRanges.KEY));
        } catch (IllegalArgumentException wrong) {
            throw new SettingsException(RackRanges.KEY + ": " + wrong.getMessage() + "; use " + RackRanges.ALLOWED);
        }
        if (node.isBroker() && node.rack().isEmpty()) {
            keys.warnings().add(RackRanges.KEY + " is ignored, since this broker has no " + RACK);
        }
    }
}
