package io.ottla.broker.data.deadletter;

import io.ottla.broker.data.append.BatchSender;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Creates and configures dead-letter topics, and appends batches at their leaders. Any thread may use it, and answers come on any thread. */
public final class LetterSender {
    private final BatchSender batches;
    private final BiConsumer<CreateTopics, CommandReply<List<CreateTopics.Outcome>>> creations;
    private final BiConsumer<IncrementalAlterConfigs, CommandReply<Map<ConfigResource, Optional<ApiError>>>> changes;

    public LetterSender(
            BatchSender batches,
            BiConsumer<CreateTopics, CommandReply<List<CreateTopics.Outcome>>> creations,
            BiConsumer<IncrementalAlterConfigs, CommandReply<Map<ConfigResource, Optional<ApiError>>>> changes) {
        this.batches = batches;
        this.creations = creations;
        this.changes = changes;
    }

    void create(Destination.Missing missing, Consumer<ErrorCode> then) {
        var wanted = new CreateTopics.NewTopic(
                missing.topic(), CreateTopics.DEFAULT, (short) CreateTopics.DEFAULT, List.of(), missing.configs());
        creations.accept(
                new CreateTopics(List.of(wanted), false),
                reply(
                        outcomes -> outcomes.getFirst() instanceof CreateTopics.Failed failed
                                ? failed.error().code()
                                : ErrorCode.NONE,
                        then));
    }

    void prepare(Destination.Unprepared unprepared, Consumer<ErrorCode> then) {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, unprepared.topic());
        Map<String, IncrementalAlterConfigs.Change> values = new TreeMap<>();
        unprepared.configs().forEach((key, value) -> values.put(key, new IncrementalAlterConfigs.Set(value)));
        changes.accept(
                new IncrementalAlterConfigs(Map.of(topic, values), false),
                reply(
                        errors -> errors.getOrDefault(topic, Optional.empty())
                                .map(ApiError::code)
                                .orElse(ErrorCode.NONE),
                        then));
    }

    private static <T> CommandReply<T> reply(Function<T, ErrorCode> errorOf, Consumer<ErrorCode> then) {
        return new CommandReply<>() {
            @Override
            public void done(T outcome) {
                then.accept(errorOf.apply(outcome));
            }

            @Override
            public void refused(ApiError error) {
                then.accept(error.code());
            }
        };
    }

    void send(Destination.Found to, ByteBuffer batch, Consumer<ErrorCode> then) {
        batches.send(new BatchSender.Target(to.partition(), to.topicId(), to.leaderId()), batch, then);
    }
}
