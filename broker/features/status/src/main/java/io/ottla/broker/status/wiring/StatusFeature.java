package io.ottla.broker.status.wiring;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import io.ottla.broker.status.StatusKeys;
import java.util.List;
import java.util.Optional;

/** A broker's reports on its traffic and its groups, for {@code ottla hot} and the history of consoles. */
public final class StatusFeature implements Feature {
    @Override
    public FeatureKeys keys() {
        return new StatusKeys();
    }

    @Override
    public List<BrokerPart> partsOf(Node node) {
        if (!StatusKeys.accountsTraffic(node.settings())) {
            return List.of(new ActivityPart(node, Optional.empty()));
        }
        AccountingPart accounting = new AccountingPart(node);
        return List.of(accounting, new ActivityPart(node, Optional.of(accounting)));
    }
}
