package io.ottla.broker.status.wiring;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import io.ottla.broker.status.StatusKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A broker's reports on its traffic and its groups, for the commands, the metrics and the history of consoles. */
public final class StatusFeature implements Feature {
    @Override
    public FeatureKeys keys() {
        return new StatusKeys();
    }

    @Override
    public List<BrokerPart> partsOf(Node node) {
        Optional<AccountingPart> accounting =
                StatusKeys.accountsTraffic(node.settings()) ? Optional.of(new AccountingPart(node)) : Optional.empty();
        List<BrokerPart> parts = new ArrayList<>(accounting.stream().toList());
        parts.add(new ActivityPart(node, accounting));
        parts.add(new FindingsPart(node));
        parts.add(new UsePart(node));
        return parts;
    }
}
