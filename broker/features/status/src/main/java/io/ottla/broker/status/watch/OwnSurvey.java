package io.ottla.broker.status.watch;

import io.ottla.broker.part.Broker;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.rule.Status;
import io.ottla.broker.status.survey.Entry;
import io.ottla.broker.status.survey.Survey;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.budget.StateKind;
import java.io.IOException;

/** Takes the survey of {@code ottla status} inside a broker, in the name of the node. */
public final class OwnSurvey implements KeptSurvey.Source, AutoCloseable {
    /** What a survey keeps of a partition, with the responses that name it. */
    private static final long PARTITION_BYTES = 1_000;

    /** The partitions may take this part of the heap, and so may the groups. */
    private static final int PART_OF_HEAP = 4;

    private final Node node;
    private final Broker broker;
    private final NodeDialer dialer;

    public OwnSurvey(Node node, Broker broker) {
        this.node = node;
        this.broker = broker;
        this.dialer = new NodeDialer(node, broker);
    }

    @Override
    public FindingCounts survey() throws IOException, InterruptedException {
        ClusterImage image = broker.partitions().views().current().image();
        long roomBytes = Runtime.getRuntime().maxMemory() / PART_OF_HEAP;
        long partitions = image.topics().all().stream()
                .mapToLong(topic -> topic.partitions().size())
                .sum();
        if (partitions * PARTITION_BYTES > roomBytes) {
            throw new IOException(
                    "the heap is too small for a survey of " + partitions + " partitions; raise OTTLA_HEAP");
        }
        // Each broker coordinates about as many groups as this one.
        boolean hasGroups = node.budget().usedBytes(StateKind.GROUPS)
                        * image.nodes().allBrokers().size()
                <= roomBytes;
        Entry entry = dialer.entry();
        var purpose = hasGroups ? Survey.Purpose.STATUS : Survey.Purpose.STATUS_WITHOUT_GROUPS;
        ClusterState state =
                new Survey(address -> dialer.connect(entry, address), entry, purpose, ClientClock.REAL).take();
        return FindingCounts.of(
                Status.of(state.withRefusals(node.id(), node.refusals().recent())), hasGroups);
    }

    @Override
    public void close() {
        dialer.close();
    }
}
