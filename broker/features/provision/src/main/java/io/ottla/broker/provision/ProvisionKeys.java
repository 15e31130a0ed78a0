package io.ottla.broker.provision;

import io.ottla.broker.config.CoreSettings;
import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.NodeSettings;
import io.ottla.broker.config.OttlaKeys;
import java.util.Map;

/** Checks the keys that declare topics, users and groups, and the files that they name. */
public final class ProvisionKeys implements FeatureKeys {

    /** True if this node adds topics, users or groups at its start. */
    public static boolean declaresResources(NodeConfig config) {
        return declaresResources(config.node(), config.configs().given());
    }

    private static boolean declaresResources(NodeSettings node, Map<String, String> given) {
        return node.isBroker()
                && (given.containsKey(OttlaKeys.PROVISION_TOPICS)
                        || given.containsKey(OttlaKeys.PROVISION_FILES)
                        || given.containsKey(OttlaKeys.CREATE_TOPICS));
    }

    @Override
    public void check(CoreSettings core) {
        Map<String, String> given = core.configs().given();
        if (declaresResources(core.node(), given)) {
            var _ = ProvisionSettings.read(given, core.quorum(), core.warnings());
        }
    }
}
