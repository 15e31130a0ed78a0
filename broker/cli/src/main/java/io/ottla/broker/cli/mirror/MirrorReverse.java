package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.MirrorField;
import io.ottla.broker.mirror.report.MirrorPlan;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The command {@code ottla mirror reverse}: a {@link MirrorStart} that also takes topics which the source once copied
 * from here. It only makes them read-only. The brokers do the rest, also after the command was killed.
 */
public record MirrorReverse(MirrorCluster cluster, String source, Consumer<String> say) {
    private static final long SILENT_WAIT_MS = 10_000;

    /** @param choice without a cluster id */
    public JsonObject run(MirrorChoice choice, boolean isDryRun) throws IOException, InterruptedException {
        MirrorStart start = new MirrorStart(cluster, source, say);
        MirrorPlan plan = start.plan(choice, true);
        start.warn(plan.warnings());
        ForkReport report = new ForkReport();
        if (isDryRun) {
            plan.reversals().forEach(reversal -> report.add(reversal.topic(), reversal.forks()));
            report.lines().forEach(say);
            say.accept("Nothing was changed. These numbers go by offsets; the reversal also compares records.");
        } else {
            start.store(choice, plan);
            for (MirrorPlan.Reversal reversal : plan.reversals()) {
                cluster.patiently(() -> begin(reversal));
            }
            awaitEnd(plan)
                    .forEach(topic -> report.add(topic.name(), topic.mirror().forks()));
            report.lines().forEach(say);
            report.advice().ifPresent(say);
            start.awaitMirrors(plan);
        }
        return report.addTo(plan.toJson());
    }

    private void begin(MirrorPlan.Reversal reversal) throws IOException {
        var edits = List.of(
                Configs.Edit.SET.of(OttlaConfigKeys.MIRROR_SOURCE, reversal.source()),
                Configs.Edit.SET.of(OttlaConfigKeys.MIRROR_STATE, TopicMirror.State.REVERSING.id()),
                Configs.Edit.DELETE.of(OttlaConfigKeys.MIRROR_FORKS, null),
                Configs.Edit.DELETE.of(OttlaConfigKeys.MIRROR_STOPPED, null));
        Reply<Void> reply = Configs.change(cluster.calls(), ConfigResource.topic(reversal.topic()), edits, false);
        if (reply.error() == ErrorCode.INVALID_CONFIG) {
            // The words of an older controller advise to delete the topic.
            throw new LastingException("the controller refuses to reverse " + reversal.topic()
                    + "; upgrade it if it has release 1.0.0, and repeat the command. It says: " + reply.reason());
        }
        // An earlier request may have arrived.
        if (reply.error() != ErrorCode.TOPIC_ALREADY_EXISTS) {
            MirrorCluster.check("reverse the topic " + reversal.topic(), reply);
        }
    }

    /** Waits as long as it takes until all leaders have cut their logs. Returns the reversed topics, also those of earlier runs. */
    private List<MirrorCluster.Topic> awaitEnd(MirrorPlan plan) throws IOException, InterruptedException {
        Set<String> told = new TreeSet<>();
        long tellsFromMs = cluster.clock().steadyMs() + SILENT_WAIT_MS;
        return new Patience(cluster.clock(), Long.MAX_VALUE).ask(() -> reversed(plan), notYet -> {
            if (cluster.clock().steadyMs() >= tellsFromMs && told.add(String.valueOf(notYet.getMessage()))) {
                say.accept("Waiting: " + notYet.getMessage());
            }
        });
    }

    /** @throws IOException with the cause, while a reversal is under way */
    private List<MirrorCluster.Topic> reversed(MirrorPlan plan) throws IOException {
        List<MirrorCluster.Topic> mirrors = cluster.topics().stream()
                .filter(topic -> plan.topics().containsKey(topic.name())
                        && !topic.mirror().isPromoted())
                .toList();
        Set<String> unseen = plan.reversals().stream()
                .map(MirrorPlan.Reversal::topic)
                .collect(Collectors.toCollection(TreeSet::new));
        mirrors.forEach(topic -> unseen.remove(topic.name()));
        if (!unseen.isEmpty()) {
            throw new IOException("these topics do not show as mirrors: " + Names.shown(unseen)
                    + ". If they were promoted meanwhile, end this command");
        }
        if (mirrors.stream().anyMatch(topic -> topic.mirror().isReversing())) {
            throw new IOException(cluster.survey(MirrorField.Extras.renewing(source))
                    .keeper(source)
                    .flatMap(keeper -> keeper.problems().stream().findFirst())
                    .orElse("the brokers compare the logs"));
        }
        List<MirrorCluster.Topic> reversed = mirrors.stream()
                .filter(topic -> !topic.mirror().forks().isEmpty())
                .toList();
        Survey survey = cluster.survey();
        Set<TopicPartition> copying = survey.partitions().keySet();
        for (TopicPartition name : survey.partitionsOf(
                reversed.stream().map(MirrorCluster.Topic::name).collect(Collectors.toSet()))) {
            if (!copying.contains(name)) {
                throw new IOException(
                        name + " has no leader, or its leader still saves records, for which it needs room");
            }
        }
        return reversed;
    }
}
