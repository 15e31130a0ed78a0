package io.ottla.broker.coordinator;

import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.CreateTopics;
import java.util.List;

/** Creates topics by a command to the controller. The reply may come on another thread. */
@FunctionalInterface
public interface TopicCreator {
    void create(CreateTopics command, CommandReply<List<CreateTopics.Outcome>> reply);
}
