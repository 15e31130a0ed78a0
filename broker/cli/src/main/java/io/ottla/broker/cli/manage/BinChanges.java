package io.ottla.broker.cli.manage;

import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Bypass;
import io.ottla.broker.bin.undelete.Entry;
import io.ottla.broker.bin.undelete.Plan;
import io.ottla.broker.bin.undelete.Undelete;
import io.ottla.broker.bin.undelete.Wish;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Brings records back from the bin, deletes them for good, or keeps them out of it. */
public record BinChanges(CommandClient client, ClientClock clock, Outcome outcome) {
    private static final long ERASURE_PATIENCE_MS = 60_000;

    /** @param progress gets a line before the undelete, which may take a while */
    public void undelete(Wish wish, Consumer<String> progress) throws IOException, InterruptedException {
        var undelete = new Undelete(client, clock, new SecureRandom(), Undelete.USUAL_PATIENCE_MS);
        Plan plan = undelete.plan(wish);
        outcome.show(new JsonObject().put("undelete", plan.toJson()));
        plan.remarks().losses().forEach(outcome::harm);
        plan.remarks().notes().forEach(outcome::note);
        if (outcome.isSuccess() && outcome.isDryRun()) {
            outcome.done("undelete", plan.name(), "Would bring back " + plan.summary());
        } else if (outcome.isSuccess()) {
            Confirmation confirmation = new Confirmation(client, clock, outcome);
            progress.accept("Bringing back " + plan.summary() + "…");
            undelete.run(plan).forEach(outcome::note);
            outcome.done("undelete", plan.name(), "Brought back the topic " + plan.name());
            confirmation.await("the topic as open", (broker, _) -> isOpen(broker, plan.name()));
        }
    }

    /** Also true if the user may not see the topic's settings. */
    private static boolean isOpen(BrokerCalls broker, String topic) throws IOException {
        String key = OttlaConfigKeys.MIRROR_STATE;
        var reply = Configs.describe(broker, List.of(ConfigResource.topic(topic)), List.of(key))
                .getFirst();
        return reply.isForbidden()
                || TopicMirror.State.PROMOTED.id().equals(reply.value().values().get(key));
    }

    /** @param names none for all that the user may see */
    public void purge(List<String> names, Optional<Uuid> topicId) throws IOException {
        Bins bins = Bins.of(client).required();
        List<Entry> entries = new ArrayList<>(names.isEmpty() ? bins.entries() : List.of());
        for (String name : names) {
            if (!entries.addAll(bins.named(name, topicId))) {
                outcome.problem("the bin has nothing of a topic " + name + " that you may see; see 'ottla bin list'");
            }
        }
        for (Entry entry : entries) {
            // A count of 0 proves nothing, since a broker that was killed may not know its last offsets.
            String records = entry.records() > 0 ? "up to " + Words.some(entry.records(), "record") : "any records";
            outcome.harm(records + " of the topic " + entry.origin().topic() + " can never be brought back");
        }
        List<Entry> purged = outcome.isSuccess() ? entries : List.of();
        if (!outcome.isDryRun()) {
            bins.purge(purged.stream().map(Entry::origin).toList());
        }
        for (Entry entry : purged) {
            outcome.done(
                    "purge",
                    entry.origin().topic(),
                    (outcome.isDryRun() ? "Would purge " : "Purged ")
                            + entry.origin().subject());
        }
        if (!bins.unreached().isEmpty()) {
            outcome.problem("no answer came from " + Words.numbered("broker", bins.unreached())
                    + ", whose bin may have records. Repeat the purge when all brokers run");
        }
    }

    void erase(List<String> names, Set<Uuid> deleted) throws InterruptedException {
        try {
            new Bypass(client).erase(names, deleted, new Patience(clock, ERASURE_PATIENCE_MS));
        } catch (IOException unfinished) {
            outcome.problem("the deleted records may still be on a disk: " + unfinished.getMessage());
        }
    }

    /** Turns the bin off for topics that are about to be deleted, and returns those that had it on. */
    List<String> turnOffFor(List<String> names) throws IOException, InterruptedException {
        Bypass bypass = new Bypass(client);
        Confirmation confirmation = new Confirmation(client, clock, outcome);
        List<String> wasOn = bypass.neededFor(names);
        bypass.turnOffFor(wasOn, false).forEach((topic, reply) -> {
            if (!reply.isOk()) {
                outcome.problem("cannot turn the bin off for the topic " + topic.name() + ": " + reply.reason()
                        + ". Delete it as usual, and then run 'ottla bin purge'");
            }
        });
        if (outcome.isSuccess()) {
            confirmation.await("that the bin is off", (broker, _) -> Bypass.isOffAt(broker, wasOn));
        }
        return wasOn;
    }
}
