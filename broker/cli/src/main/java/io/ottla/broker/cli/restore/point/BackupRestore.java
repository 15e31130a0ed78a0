package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.restore.Restore;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.mirror.transfer.LiveTopic;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.registry.topic.SchemaTopic;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One run of {@code ottla backup restore}. It changes nothing unless the cluster can take all wanted topics. */
public record BackupRestore(BrokerCalls brokers, BackupStore store, Wish wish) {
    /** @param restored the topics that take records now; after a dry run, those that would */
    public record Result(long pointMs, List<String> restored, long bytes, List<Gap> gaps) {
        public JsonObject toJson() {
            return new JsonObject()
                    .put("time", Shown.time(pointMs))
                    .put("timeMs", pointMs)
                    .putTexts("restored", restored)
                    .put("bytes", bytes)
                    .put("missing", gaps, Gap::toJson);
        }
    }

    public Result run() throws IOException, InterruptedException {
        // These first requests are not repeated, so that a wrong address or login shows at once.
        String clusterId = new Damage(store, wish).openStore();
        Topics.none(brokers);
        Map<String, LiveTopic> live = job().ask(() -> LiveTopic.read(brokers, Topics.all(brokers), wish::mayCreate));
        Map<String, Long> begunMs = new TreeMap<>();
        live.forEach((name, topic) -> topic.unfinished()
                .filter(source -> source.clusterId().equals(clusterId))
                .ifPresent(source -> begunMs.put(name, source.createdMs())));
        Point point = new PointChoice(store, wish).find(begunMs);
        long pointMs = point.outline().timeMs();
        job().say("The point " + Shown.time(pointMs) + " is "
                + Words.span(Math.max(0, job().clock().nowMs() - pointMs)) + " old.");
        point.outline().problems().forEach(problem -> job().say("It is INCOMPLETE: " + problem));
        Map<String, SavedTopic> chosen = chosenIn(point);
        new RestoreStock(brokers, wish, point, chosen).checkFormerTopics(job()::say);
        var limits = new RaisedLimits(store, point.outline().indexes(), chosen.values());
        var topics = new PointTopics(brokers, job(), clusterId, pointMs, limits);
        List<Target> begun = topics.begunAmong(chosen, live);
        new Damage(store, wish).check(point, chosen, begun);

        var source = new PointSource(brokers, store, wish, point, chosen, topics);
        var restore = new Restore(brokers, job(), source);
        var report = new PointReport(job(), chosen, begun.size());
        begun.forEach(restore::resume);
        for (String name : chosen.keySet()) {
            if (!live.containsKey(name)) {
                report.topicPlanned(name, restore.plan(topics.named(name, chosen.get(name))));
            }
        }
        List<Gap> gaps = restore.check(wish.accepted());
        report.tellAdjustments();
        var access = new AccessReturn(brokers, job(), wish);
        access.run(point.access());
        if (wish.has(Wish.Option.DRY_RUN)) {
            access.addTeams(point.access().teams());
            report.tellDryRun();
            return new Result(pointMs, List.copyOf(chosen.keySet()), 0, gaps);
        }
        List<Target> restored = restore.run(Restore.OnRefusal.STOP, report);
        access.addTeams(point.access().teams());
        report.tellResult(restored);
        return new Result(pointMs, restored.stream().map(Target::name).toList(), source.sentBytes(), gaps);
    }

    private Job job() {
        return store.job();
    }

    /** Returns the topics by their new names. The schemas come first, before a registry makes their topic anew. */
    private Map<String, SavedTopic> chosenIn(Point point) {
        Map<String, SavedTopic> saved =
                point.topics().stream().collect(Collectors.toMap(SavedTopic::name, topic -> topic));
        Map<String, SavedTopic> chosen =
                new TreeMap<>(Comparator.comparing((String name) -> !name.equals(SchemaTopic.NAME))
                        .thenComparing(Comparator.naturalOrder()));
        wish.namesIn(point.outline()).forEach((name, savedName) -> chosen.put(name, saved.get(savedName)));
        return chosen;
    }
}
