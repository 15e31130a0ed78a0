package io.ottla.broker.node;

import io.ottla.broker.api.group.GroupHandlers;
import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.streams.StreamsHandlers;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.coordinator.group.GroupCoordinatorKind;
import io.ottla.broker.coordinator.group.consumer.change.TopicSearch;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.RightsCheck;
import io.ottla.broker.coordinator.group.share.StateCalls;
import io.ottla.broker.coordinator.group.share.StateJob;
import io.ottla.broker.coordinator.group.streams.CreateInternalTopics;
import io.ottla.broker.coordinator.regex.RegexQueue;
import io.ottla.broker.coordinator.runtime.CoordinatorMetrics;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.EffectOrigin;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.machine.Threads;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.io.ApiMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The group coordinators and their APIs. */
final class GroupWiring implements BrokerPart {
    private final Node node;
    private final ShareStateWiring shareStates;
    private final Coordinators<GroupCommand, GroupEvent, ApiMessage> coordinators;
    private final RegexQueue regexes;

    /** Set before the coordinators begin. */
    private volatile ControllerAccess cluster;

    GroupWiring(Node node, PartitionService partitions, ShareStateWiring shareStates) {
        this.node = node;
        this.shareStates = shareStates;
        // The thread begins with its first task.
        Threads.Worker matching = node.threads().startWorker("regex");
        node.parts().add("The matching of regular expressions", matching.end()::run);
        regexes = new RegexQueue(matching.tasks());
        NodeConfig settings = node.settings();
        coordinators = new Coordinators<>(
                new GroupCoordinatorKind(
                        settings.groups(),
                        image -> settings.configs().at(image, node.id()),
                        node.random(),
                        this::carryOut),
                partitions,
                new CoordinatorMetrics(node.metrics(), "group_coordinator"));
        node.parts().addAwaited("The group coordinators", coordinators::stop);
    }

    private void carryOut(Effect effect, EffectOrigin<GroupCommand> origin) {
        switch (effect) {
            case StateJob job -> StateCalls.start(job, shareStates.states(), origin::tell);
            case CreateInternalTopics creation -> creation.carryOut(cluster.commands()::createTopics, origin);
            case RightsCheck check -> check.carryOut(origin);
            case TopicSearch search -> search.carryOut(regexes, origin::tell);
            default -> throw new IllegalArgumentException("group coordinators cannot carry out the effect " + effect);
        }
    }

    Coordinators<GroupCommand, GroupEvent, ApiMessage> coordinators() {
        return coordinators;
    }

    RegexQueue regexes() {
        return regexes;
    }

    @Override
    public void follow(ControllerAccess cluster) {
        this.cluster = cluster;
        cluster.controller().addListener((before, after, delta) -> coordinators.clusterChanged(after, delta));
    }

    @Override
    public List<ApiHandler<?, ?>> handlers(ControllerAccess cluster) {
        GroupRequests groups = new GroupRequests(coordinators);
        BrokerConfigs configs = node.settings().configs();
        Supplier<ClusterImage> images = cluster.controller()::image;
        List<ApiHandler<?, ?>> all = new ArrayList<>(GroupHandlers.of(groups, configs, images, regexes));
        all.addAll(StreamsHandlers.of(groups, configs, images));
        return all;
    }

    @Override
    public void afterJoin() {
        // Otherwise, a stopping broker would wait for JoinGroup requests, which may take minutes.
        node.parts().addAwaited("The responses to waiting group members", coordinators::stop);
    }

    @Override
    public List<Sign> signs() {
        long stranded = coordinators.strandedKeys();
        return stranded == 0 ? List.of() : List.of(Sign.ofBroker(Sign.Type.OFFSETS_STRANDED, stranded, ""));
    }

    @Override
    public void begin() {
        coordinators.begin();
    }
}
