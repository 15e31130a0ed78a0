package io.ottla.broker.observe.hot;

import io.ottla.broker.data.traffic.ClientTraffic;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.text.LogText;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeProducersRequest;
import io.ottla.wire.message.DescribeProducersRequest.TopicRequest;
import io.ottla.wire.message.DescribeProducersResponse;
import io.ottla.wire.message.DescribeProducersResponse.PartitionResponse;
import java.io.IOException;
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
                        LogText.printable(client.getKey().clientId()),
                        LogText.printable(client.getKey().user()),
                        client.getValue()))
                .toList();
    }

    private static Optional<ClientTraffic> ask(Inquiry inquiry, LedPartition source) {
        Optional<PartitionResponse> answer = inquiry.ask(source.leader(), brokers -> describe(brokers, source))
                .filter(partition -> partition.errorCode() == ErrorCode.NONE.code());
        Optional<ClientTraffic> traffic =
                answer.flatMap(partition -> ClientTraffic.in(partition.unknownTaggedFields()));
        if (answer.isPresent() && traffic.isEmpty()) {
            inquiry.note(
                    "Some clients are unknown: their broker is Kafka or an older Ottla, or too many users ask at once.");
        }
        return traffic;
    }

    private static PartitionResponse describe(BrokerCalls brokers, LedPartition source) throws IOException {
        TopicPartition name = source.partition();
        DescribeProducersRequest request = new DescribeProducersRequest()
                .topics(List.of(new TopicRequest().name(name.topic()).partitionIndexes(List.of(name.partition()))))
                .unknownTaggedFields(ClientTraffic.WANTED);
        DescribeProducersResponse answer =
                brokers.ask(source.leader(), ApiKey.DESCRIBE_PRODUCERS, request, DescribeProducersResponse::read);
        return answer.topics().getFirst().partitions().getFirst();
    }
}
