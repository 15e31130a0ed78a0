package io.ottla.broker.status.hot;

import io.ottla.broker.data.traffic.ClientTraffic;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.LogText;
import io.ottla.wire.message.DescribeProducersResponse.PartitionResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the clients of a partition, as the difference between two answers of its leader.
 *
 * @param atStart the first answer
 */
record ClientWatch(Inquiry inquiry, LedPartition source, ClientTraffic atStart) {
    /** Returns empty if the leader does not count for this user. */
    static Optional<ClientWatch> begin(Inquiry inquiry, LedPartition source) {
        return ask(inquiry, source).map(traffic -> new ClientWatch(inquiry, source, traffic));
    }

    /** The largest clients since the start. */
    List<HotReport.Client> clients() {
        ClientTraffic traffic = ask(inquiry, source).orElse(atStart).since(atStart);
        return Share.largest(traffic.clients(), traffic.total())
                .sorted(Comparator.comparingDouble(client -> -client.getValue().records()))
                .map(client -> new HotReport.Client(
                        client.getKey().clientId(),
                        LogText.printable(client.getKey().user()),
                        client.getValue()))
                .toList();
    }

    private static Optional<ClientTraffic> ask(Inquiry inquiry, LedPartition source) {
        Optional<PartitionResponse> answer = inquiry.ask(
                        source.leader(), brokers -> PartitionReads.producers(brokers, source, ClientTraffic.WANTED))
                .filter(Reply::isOk)
                .map(Reply::value);
        Optional<ClientTraffic> traffic =
                answer.flatMap(partition -> ClientTraffic.in(partition.unknownTaggedFields()));
        if (answer.isPresent() && traffic.isEmpty()) {
            inquiry.note(
                    "Some clients are unknown: their broker is Kafka or an older Ottla, or too many users ask at once.");
        }
        return traffic;
    }
}
