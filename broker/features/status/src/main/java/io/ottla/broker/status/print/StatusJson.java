package io.ottla.broker.status.print;

import io.ottla.broker.api.sign.Work;
import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.refusal.Tally;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Folder;
import io.ottla.broker.status.Durability;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.rule.Status;
import io.ottla.broker.status.rule.StopCheck;
import io.ottla.broker.text.json.JsonObject;
import java.util.Locale;
import java.util.Optional;

/** Writes a status for scripts. {@code docs/status.md} describes the fields. */
public record StatusJson(CommandLines commands) {
    public JsonObject of(Status status) {
        ClusterState state = status.state();
        JsonObject json = new JsonObject()
                .put("level", status.level().id())
                .put("verdict", status.verdict())
                .put("time", state.takenAtMs())
                .put("cluster", state.clusterId())
                .put("findings", status.findings(), this::finding)
                .put("notSeen", state.gaps(), StatusJson::gap)
                .put("brokers", state.brokers(), StatusJson::broker);
        state.quorum()
                .ifPresentOrElse(
                        quorum -> json.put(
                                "quorum",
                                quorum(quorum).put("refusals", state.refusalsOfController(), StatusJson::refusal)),
                        () -> json.putNull("quorum"));
        return json.put("topics", state.topics().size())
                .put("partitions", state.partitions().count())
                .put("groups", state.groups().size())
                .put("openTransactions", state.transactions().size())
                .put("durability", durability(state.durability()));
    }

    private static JsonObject durability(Durability durability) {
        return new JsonObject()
                .put("atRisk", id(durability.atRisk()))
                .put("unflushedTopics", durability.unflushedTopics().size())
                .putNumbers("unflushedBrokers", durability.unflushedBrokers());
    }

    public JsonObject of(StopCheck check) {
        return new JsonObject()
                .put("node", check.nodeIds().getFirst())
                .putNumbers("nodes", check.nodeIds())
                .put("mayStop", check.answer() == StopCheck.Answer.YES)
                .put("verdict", check.verdict())
                .put("findings", check.obstacles(), this::finding)
                .put("notSeen", check.gaps(), StatusJson::gap);
    }

    public JsonObject finding(Finding finding) {
        return new JsonObject()
                .put("kind", finding.kind().id())
                .put("level", finding.kind().level().id())
                .put("sentence", finding.sentence())
                .put("cause", finding.cause())
                .put("remedy", finding.remedy())
                .put("command", commands.of(finding.command()).orElse(null))
                .put("manual", finding.kind().manual())
                .putKnown("node", finding.subject().node())
                .put("topic", finding.subject().topic())
                .put("group", finding.subject().group())
                .put("rack", finding.subject().rack())
                .put("owner", finding.owner().orElse(null));
    }

    private static JsonObject gap(Gap gap) {
        return new JsonObject().put("part", id(gap.part())).put("sentence", gap.sentence());
    }

    private static JsonObject broker(Broker broker) {
        return new JsonObject()
                .put("id", broker.id())
                .put("address", broker.address())
                .put("rack", broker.rack().orElse(null))
                .put("state", id(broker.presence()))
                .put("folders", broker.folders(), folder -> folder(broker, folder))
                .put("work", broker.work(), StatusJson::work)
                .put("refusals", broker.refusals(), StatusJson::refusal);
    }

    private static JsonObject refusal(Tally tally) {
        Client client = tally.client();
        Optional<Refusal.Resource> resource = tally.latest().resource();
        return new JsonObject()
                .put("cause", tally.latest().cause().id())
                .put("clientId", client.clientId())
                .put("user", client.user())
                .put("address", client.address())
                .put("listener", client.listener())
                .put("software", client.software())
                .put("resourceType", resource.map(named -> id(named.kind())).orElse(null))
                .put("resource", resource.map(Refusal.Resource::name).orElse(null))
                .put("detail", tally.latest().detail())
                .put("count", tally.count())
                .put("ageMs", tally.ageMs());
    }

    private static JsonObject work(Work work) {
        return new JsonObject()
                .put("kind", work.kind())
                .put("topic", work.partition().topic())
                .put("partition", work.partition().partition())
                .put("logs", work.logs())
                .put("doneBytes", work.doneBytes())
                .put("totalBytes", work.totalBytes())
                .put("waitsFor", work.runs() ? null : work.waitsFor());
    }

    private static JsonObject folder(Broker broker, Folder folder) {
        return new JsonObject()
                .put("path", folder.path())
                .put("online", folder.isOnline())
                .putKnown("totalBytes", folder.totalBytes())
                .putKnown("usableBytes", folder.usableBytes())
                .putKnown("fullInMs", broker.fullInMs(folder).orElse(-1));
    }

    private static JsonObject quorum(Quorum quorum) {
        return new JsonObject()
                .putKnown("active", quorum.activeId())
                .put(
                        "voters",
                        quorum.voters(),
                        voter -> new JsonObject().put("id", voter.id()).put("state", id(voter.state())));
    }

    private static String id(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
