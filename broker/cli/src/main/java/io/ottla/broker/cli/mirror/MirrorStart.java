package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.KeeperReport;
import io.ottla.broker.mirror.report.MirrorField;
import io.ottla.broker.mirror.report.MirrorPlan;
import io.ottla.broker.mirror.report.SourceReport;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The command {@code ottla mirror start}. It checks the brokers and the source, and stores the user's choice. */
public record MirrorStart(MirrorCluster cluster, String source, Consumer<String> say) {
    private static final int WARNINGS_MAX = 20;

    /** @param choice without a cluster id */
    public MirrorPlan run(MirrorChoice choice, boolean isDryRun) throws IOException, InterruptedException {
        MirrorPlan plan = plan(choice, false);
        tellPromoted(plan);
        warn(plan.warnings());
        if (isDryRun) {
            say.accept("Nothing was changed.");
            return plan;
        }
        store(choice, plan);
        awaitMirrors(plan);
        return plan;
    }

    /** Lets a broker try the source, and tells what it has found. */
    MirrorPlan plan(MirrorChoice choice, boolean reverses) throws IOException {
        int brokerId = checkBrokers(reverses);
        var wish = new MirrorPlan.Wish(source, choice.topics().orElseThrow(), choice.groups(), choice.acls(), reverses);
        MirrorPlan plan = MirrorField.plan(cluster.calls().preferring(brokerId), wish)
                .orElseThrow(() -> new IOException("the user needs AlterConfigs on the cluster"));
        if (!plan.problems().isEmpty()) {
            throw new IOException(
                    "cannot mirror " + source + ", and nothing was changed: " + String.join("; ", plan.problems()));
        }
        describe(plan, wish);
        return plan;
    }

    void store(MirrorChoice choice, MirrorPlan plan) throws IOException, InterruptedException {
        var pinned = new MirrorChoice(
                choice.topics(),
                choice.groups(),
                choice.acls(),
                choice.bytesPerSecond(),
                Optional.of(plan.clusterId()));
        cluster.patiently(() -> cluster.configure(pinned.edits(source)));
    }

    void awaitMirrors(MirrorPlan plan) throws IOException, InterruptedException {
        cluster.patiently(() -> awaitTopics(plan.topics().keySet()));
        say.accept(
                "The brokers copy now, and add new topics that match. 'ottla mirror status' shows the lag, and what stays behind.");
    }

    /** Returns any broker. One that knew no mirrors would let clients write, and one without the source would copy nothing. */
    private int checkBrokers(boolean reverses) throws IOException {
        var registered = MirrorCluster.check("describe the cluster", Nodes.registered(cluster.calls(), false))
                .brokers();
        Survey survey = cluster.survey();
        for (var broker : registered) {
            List<SourceReport> sources = survey.byBroker().get(broker.brokerId());
            if (sources == null) {
                throw new IOException("broker " + broker.brokerId() + " does not respond; start all brokers first");
            }
            if (sources.stream().noneMatch(report -> report.name().equals(source))) {
                String others = sources.stream().map(SourceReport::name).collect(Collectors.joining(", "));
                throw new IOException("broker " + broker.brokerId() + " knows no source named " + source
                        + (others.isEmpty() ? ". It needs" : ", only " + others + ". A new source needs") + " "
                        + MirrorChoice.key(source, "bootstrap.servers")
                        + " in the settings of each broker, and a restart"
                        + (others.isEmpty()
                                ? " with a release that has mirrors. The user needs Describe on the cluster"
                                : ""));
            }
            if (reverses && !MirrorField.canReverse(cluster.calls().preferring(broker.brokerId()))) {
                throw new IOException(
                        "broker " + broker.brokerId() + " has a release that cannot reverse; upgrade all nodes first");
            }
        }
        return registered.getFirst().brokerId();
    }

    private void describe(MirrorPlan plan, MirrorPlan.Wish wish) {
        long partitions =
                plan.topics().values().stream().mapToLong(Long::longValue).sum();
        if (plan.topics().isEmpty()) {
            say.accept("No topic of " + source + " matches yet. '" + wish.topics()
                    + "' must match a whole name, as 'orders.*' does,"
                    + " and the brokers' user there needs Describe on the topics.");
        } else {
            say.accept("The source " + source + " is the cluster " + plan.clusterId() + ". It has "
                    + Words.some(plan.topics().size(), "matching topic") + " with "
                    + Words.some(partitions, "partition") + ": "
                    + Names.shown(plan.topics().keySet()));
        }
        if (!plan.users().isEmpty()) {
            say.accept("Passwords cannot be copied. The ACLs name these users, who need a login here: "
                    + String.join(", ", plan.users()));
        }
    }

    void warn(List<String> warnings) {
        warnings.stream().limit(WARNINGS_MAX).forEach(warning -> say.accept("Warning: " + warning));
        if (warnings.size() > WARNINGS_MAX) {
            say.accept(
                    "There are " + Words.some(warnings.size() - WARNINGS_MAX, "more warning") + "; --json lists all.");
        }
    }

    private void tellPromoted(MirrorPlan plan) throws IOException {
        List<String> promoted = cluster.topics().stream()
                .filter(topic -> topic.mirror().isPromoted() && plan.topics().containsKey(topic.name()))
                .map(MirrorCluster.Topic::name)
                .toList();
        if (!promoted.isEmpty()) {
            say.accept("These are promoted, and get no more records unless you delete them here: "
                    + Names.shown(promoted));
        }
    }

    private void awaitTopics(Set<String> wanted) throws IOException {
        Survey survey = cluster.survey();
        Set<String> missing = new TreeSet<>(wanted);
        survey.metadata().topics().forEach(topic -> missing.remove(topic.name()));
        if (!missing.isEmpty()) {
            List<String> problems =
                    survey.keeper(source).map(KeeperReport::problems).orElse(List.of());
            throw new IOException("the choice is stored, and the brokers go on trying, but these topics are missing: "
                    + Names.shown(missing)
                    + problems.stream()
                            .findFirst()
                            .map(first -> ". They say: " + first)
                            .orElse(""));
        }
    }
}
