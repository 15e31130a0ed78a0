package io.ottla.broker.mirror;

import io.ottla.broker.config.CoreSettings;
import io.ottla.broker.config.FeatureKeys;

/** Checks the keys of the clusters that mirrors copy from. */
public final class MirrorKeys implements FeatureKeys {
    @Override
    public void check(CoreSettings core) {
        if (core.configs().namesSources()) {
            var _ = MirrorSettings.of(core.configs().given());
        }
    }
}
