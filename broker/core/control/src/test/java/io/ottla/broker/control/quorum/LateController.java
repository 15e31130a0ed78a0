package io.ottla.broker.control.quorum;

import io.ottla.controller.CommandReply;
import io.ottla.controller.Controller;
import io.ottla.controller.ImageListener;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.decide.Command;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;

/**
 * For {@link ControllerNode}: passes calls on to a controller that opens later. The node creates its request handlers
 * before the controller opens. Until then, only {@link #quorum} may be called.
 */
final class LateController implements Controller {
    private volatile Controller opened;

    void opened(Controller controller) {
        opened = controller;
    }

    @Override
    public <R> void submit(Command<R> command, CommandReply<R> reply) {
        opened.submit(command, reply);
    }

    @Override
    public ClusterImage image() {
        return opened.image();
    }

    @Override
    public void addListener(ImageListener listener) {
        opened.addListener(listener);
    }

    @Override
    public Map<Uuid, Integer> epochsOfDeletedTopics() {
        return opened.epochsOfDeletedTopics();
    }

    @Override
    public Set<Uuid> deletedTopics() {
        return opened.deletedTopics();
    }

    @Override
    public QuorumInfo quorum() {
        return opened == null
                ? new QuorumInfo(OptionalInt.empty(), 0, OptionalLong.empty(), List.of(), List.of())
                : opened.quorum();
    }

    @Override
    public SortedMap<String, Short> finalizedFeatures() {
        return opened.finalizedFeatures();
    }

    @Override
    public void close() {
        opened.close();
    }
}
