package io.ottla.broker.coordinator.guard;

import io.ottla.broker.coordinator.transaction.OngoingTransactions;
import io.ottla.broker.coordinator.transaction.TransactionalProducer;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A fake of the transaction coordinators, for tests of {@link TransactionGuards}. Answers as scripted, and records the
 * requests.
 */
public final class ScriptedTransactions implements OngoingTransactions {
    /**
     * The requests so far. In {@code verify tx 9/4 [topic-0]}, {@code tx} is the transactional id, and the producer has
     * id 9 and epoch 4.
     */
    public final List<String> asked = new ArrayList<>();

    private final Deque<Runnable> held = new ArrayDeque<>();
    private final Deque<ErrorCode> script = new ArrayDeque<>();
    private ErrorCode otherwise = ErrorCode.NONE;
    private boolean holding;

    /** Sets the answer to each request for which {@link #sayInTurn} has set none. */
    public void say(ErrorCode error) {
        otherwise = error;
    }

    /** Sets the answers to the next requests, in order. */
    public void sayInTurn(ErrorCode... errors) {
        script.addAll(List.of(errors));
    }

    /** Keeps back all answers until {@link #release}. */
    public void hold() {
        holding = true;
    }

    public void release() {
        holding = false;
        for (Runnable answer = held.poll(); answer != null; answer = held.poll()) {
            answer.run();
        }
    }

    @Override
    public void verify(
            TransactionalProducer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, ErrorCode>> answer) {
        answer("verify", producer, partitions, answer);
    }

    @Override
    public void add(
            TransactionalProducer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, ErrorCode>> answer) {
        answer("add", producer, partitions, answer);
    }

    private void answer(
            String what,
            TransactionalProducer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, ErrorCode>> answer) {
        asked.add(what + " " + producer.transactionalId() + " " + producer.producerId() + "/" + producer.producerEpoch()
                + " " + partitions);
        ErrorCode error = script.isEmpty() ? otherwise : script.remove();
        Map<TopicPartition, ErrorCode> codes = new LinkedHashMap<>();
        partitions.forEach(partition -> codes.put(partition, error));
        held.add(() -> answer.accept(codes));
        if (!holding) {
            release();
        }
    }
}
