package io.ottla.broker.data.deadletter;

import io.ottla.broker.data.append.BatchSender;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Creates dead-letter topics, and appends batches at their leaders. Any thread may use it, and answers come on any thread. */
public final class LetterSender {
    private final BatchSender batches;
    private final BiConsumer<CreateTopics, CommandReply<List<CreateTopics.Outcome>>> controller;

    public LetterSender(
            BatchSender batches, BiConsumer<CreateTopics, CommandReply<List<CreateTopics.Outcome>>> controller) {
        this.batches = batches;
        this.controller = controller;
    }

    void create(String topic, Consumer<ErrorCode> then) {
        Map<String, String> configs = Map.of(Destination.TOPIC_ENABLE, "true", "message.timestamp.type", "CreateTime");
        var wanted = new CreateTopics.NewTopic(
                topic, CreateTopics.DEFAULT, (short) CreateTopics.DEFAULT, List.of(), configs);
        controller.accept(new CreateTopics(List.of(wanted), false), new CommandReply<>() {
            @Override
            public void done(List<CreateTopics.Outcome> outcomes) {
                then.accept(
                        outcomes.getFirst() instanceof CreateTopics.Failed failed
                                ? failed.error().code()
                                : ErrorCode.NONE);
            }

            @Override
            public void refused(ApiError error) {
                then.accept(error.code());
            }
        });
    }

    void send(Destination.Found to, ByteBuffer batch, Consumer<ErrorCode> then) {
        batches.send(new BatchSender.Target(to.partition(), to.topicId(), to.leaderId()), batch, then);
    }
}
