package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Set;

/**
 * Gets a message past a change of its partition's leader. A message without a producer id cannot be sent twice, since
 * both might be stored. So it first waits for a leader that responds, and is then sent once.
 */
record LeaderChanges(BrokerCalls brokers, ClientClock clock) {
    private static final long PATIENCE_MS = 20_000;

    /** A leader may give these errors for a batch that it has appended, and that the next leader has too. */
    private static final Set<ErrorCode> AFTER_APPEND = Set.of(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            ErrorCode.KAFKA_STORAGE_ERROR);

    /** Returns the id of the partition's leader, once that broker says that it leads. */
    int awaitLeader(MetadataResponse.MetadataResponseTopic topic, int partition) throws IOException, Refusal {
        if (partition < 0 || partition >= topic.partitions().size()) {
            throw Refusal.notFound(topic.name() + " has no partition " + partition);
        }
        Patience patience = new Patience(clock, PATIENCE_MS);
        for (var known = topic; ; known = Fetches.topic(brokers, topic.name())) {
            try {
                return confirmedLeader(known, partition);
            } catch (RefusedLoginException | LastingException lasting) {
                throw lasting;
            } catch (IOException passing) {
                if (patience.isOver()) {
                    throw Refusal.unavailable("Nothing was sent: " + passing.getMessage());
                }
                pause(patience);
            }
        }
    }

    private int confirmedLeader(MetadataResponse.MetadataResponseTopic topic, int partition) throws IOException {
        var name = new TopicPartition(topic.name(), partition);
        int leader = LedPartition.allOf(topic).stream()
                .filter(each -> each.partition().equals(name))
                .mapToInt(LedPartition::leader)
                .findFirst()
                .orElse(-1);
        if (leader < 0) {
            throw new IOException(name + " has no leader");
        }
        var offsets = PartitionReads.offsetsAt(brokers, leader, List.of(name), PartitionReads.EARLIEST);
        if (offsets.found().isEmpty() && offsets.refusedTopics().isEmpty()) {
            throw new IOException("broker " + leader + " does not serve " + name + " at the moment");
        }
        return leader;
    }

    private static void pause(Patience patience) throws InterruptedIOException {
        try {
            patience.pause();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the broker stops");
        }
    }

    /** Sends a request with one batch. A failure that may have left the batch in the log says so. */
    ProduceResponse.PartitionProduceResponse sendOnce(int leader, ProduceRequest request) throws Refusal {
        String cause;
        try {
            var answer = brokers.askOnce(leader, request, ProduceResponse.class)
                    .responses()
                    .getFirst()
                    .partitionResponses()
                    .getFirst();
            Reply<Void> outcome = Reply.of(answer.errorCode(), answer.errorMessage());
            if (!AFTER_APPEND.contains(outcome.error())) {
                return answer;
            }
            cause = outcome.reason();
        } catch (IOException silent) {
            cause = silent.getMessage();
        }
        throw Refusal.unavailable("The message may have been stored: look before you send it again. Broker " + leader
                + " has not confirmed it: " + cause);
    }
}
