package io.ottla.broker.node;

import io.ottla.broker.api.share.ShareHandlers;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.share.SharePartitions;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.shard.Lazy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The delivery of records to share groups. Its parts are made at the first request. */
final class ShareWiring implements BrokerPart {
    private final Node node;
    private final ClientQuotas quotas;
    private final Lazy<DeadLetters> letters;
    private final Lazy<SharePartitions> shares;

    /** Set by {@link #follow}, and read on other threads. */
    private volatile ControllerAccess cluster;

    ShareWiring(
            Node node,
            PartitionService service,
            ShareStateWiring states,
            DeadLetterWiring deadLetters,
            ClientQuotas quotas) {
        this.node = node;
        this.quotas = quotas;
        this.letters = new Lazy<>(() -> deadLetters.letters(cluster));
        this.shares = new Lazy<>(() ->
                new SharePartitions(service.partitions(), service.views(), states.states(), letters, node.budget()));
        node.metrics()
                .gauge(
                        MetricName.of("share_sessions"),
                        () -> partitions().map(SharePartitions::sessionCount).orElse(0));
    }

    /** Empty until a share consumer has come. For any thread. */
    Optional<SharePartitions> partitions() {
        return shares.ifMade();
    }

    @Override
    public List<Sign> signs() {
        return Stream.concat(
                        partitions().stream()
                                .flatMap(used -> used.holdUps().stream())
                                .map(Signs::of),
                        letters.ifMade().stream()
                                .flatMap(used -> used.waits().stream())
                                .map(Signs::of))
                .toList();
    }

    @Override
    public void follow(ControllerAccess access) {
        cluster = access;
    }

    @Override
    public List<ApiHandler<?, ?>> handlers(ControllerAccess access) {
        return ShareHandlers.of(shares, quotas, node.settings().broker().fetchMaxBytes());
    }
}
