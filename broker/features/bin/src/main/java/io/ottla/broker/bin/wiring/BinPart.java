package io.ottla.broker.bin.wiring;

import io.ottla.broker.bin.answer.BinQuestion;
import io.ottla.broker.bin.answer.EndingAnswers;
import io.ottla.broker.bin.answer.OffsetAnswers;
import io.ottla.broker.bin.answer.Purges;
import io.ottla.broker.bin.shelf.Bin;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.Replication;
import io.ottla.broker.security.audit.Actor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A broker's bin, and its answers to tools. */
final class BinPart implements BrokerPart {
    private final Node node;
    private final long retentionMs;
    private Bin bin;

    BinPart(Node node, long retentionMs) {
        this.node = node;
        this.retentionMs = retentionMs;
    }

    @Override
    public void extendLogs(PartitionService partitions, Replication replication) {
        LongSupplier expiryMs =
                () -> partitions.partitions().clock().expiryMs(node.machine().nowMs());
        bin = new Bin(partitions.roomForBin(), partitions.views()::current, retentionMs, expiryMs);
        partitions.useBin(bin, bin);
        node.parts().add("The bin", bin::stop);
    }

    @Override
    public void open(Broker broker) {
        Supplier<ClusterView> views = broker.partitions().views()::current;
        var offsets = new OffsetAnswers(broker.groups(), views);
        var endings = new EndingAnswers(broker.transactions(), views);
        var purges = new Purges(bin, broker.partitions());
        node.hooks().answer(new BinQuestion(bin, purges, offsets, endings, Actor.THIS_NODE));
    }
}
