package io.ottla.broker.bin.wiring;

import io.ottla.broker.config.CoreSettings;
import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.OttlaKeys;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import io.ottla.controller.configdef.OttlaConfigKeys;
import java.util.List;
import java.util.Map;

/** The bin, which keeps deleted records for a while. */
public final class BinFeature implements Feature, FeatureKeys {
    @Override
    public FeatureKeys keys() {
        return this;
    }

    @Override
    public void check(CoreSettings core) {
        retentionMs(core.configs().given());
    }

    @Override
    public List<BrokerPart> partsOf(Node node) {
        long retentionMs = retentionMs(node.settings().configs().given());
        return node.settings().node().isBroker() && retentionMs > 0
                ? List.of(new BinPart(node, retentionMs))
                : List.of();
    }

    private static long retentionMs(Map<String, String> given) {
        return OttlaKeys.number(
                        given, OttlaConfigKeys.BIN_RETENTION_MS, "a whole number of milliseconds, or 0 for no bin")
                .orElse(0);
    }
}
