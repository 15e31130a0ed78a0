package io.ottla.broker.cli.manage;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.GroupRight;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.offset.IdleGroup;
import io.ottla.broker.provision.offset.OffsetStep;
import io.ottla.broker.provision.offset.RefusedChangeException;
import io.ottla.broker.provision.offset.Reset;
import io.ottla.broker.provision.offset.ResetRisks;
import io.ottla.broker.provision.offset.ResetTarget;
import io.ottla.broker.text.Times;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.terminal.Table;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Resets and deletes groups without members, by the rules of the console. */
public record GroupChanges(CommandClient client, ClientClock clock, Outcome outcome) {
    private static final long COORDINATOR_TIMEOUT_MS = 15_000;
    private static final int NAMED_PARTITIONS_MAX = 5;

    public void reset(String groupId, Reset.Scope scope, ResetTarget target) throws IOException, InterruptedException {
        Reset reset = checkReset(groupId, scope, target);
        if (reset.steps().isEmpty()) {
            outcome.problem("the group " + groupId
                    + " has no offsets here; name a topic by --topic, and a place other than --shift");
        }
        if (!outcome.isSuccess()) {
            return;
        }
        if (!outcome.isDryRun()) {
            Reset.apply(client, groupId, reset.steps());
            confirm(reset);
        }
        outcome.show(reset.toJson(), tableOf(reset));
        outcome.done(
                "reset-offsets",
                groupId,
                (outcome.isDryRun() ? "Would reset" : "Reset") + " the group " + groupId + " in "
                        + Words.some(reset.steps().size(), "partition") + effectOf(reset.steps()));
    }

    /** Plans a reset, and notes its harms. */
    public Reset checkReset(String groupId, Reset.Scope scope, ResetTarget target)
            throws IOException, InterruptedException {
        Reset reset = patiently(() -> Reset.plan(client, groupId, scope, target));
        if (!reset.steps().isEmpty()) {
            require(reset.group(), GroupRight.READ, "a reset");
            ResetRisks risks = ResetRisks.of(reset, scope, target, clock.nowMs());
            explain(reset, target, risks);
            named(risks.rewoundRepartitions())
                    .map(names -> "without --topic, the application also rereads its own output in " + names
                            + ", and so processes those records twice")
                    .ifPresent(outcome::harm);
        }
        return reset;
    }

    /** @throws IOException also if the group has members */
    public boolean existsWithoutMembers(String groupId) throws IOException, InterruptedException {
        return patiently(() -> {
            try {
                IdleGroup.find(client, groupId);
                return true;
            } catch (RefusedChangeException e) {
                if (e.kind() == RefusedChangeException.Kind.NOT_FOUND) {
                    return false;
                }
                throw e;
            }
        });
    }

    /** Checks the right beforehand, so that a dry run fails where the change would fail. */
    private void require(IdleGroup idle, GroupRight right, String change) throws IOException {
        GroupOffsets group = idle.group();
        if (right.isDenied(client, group.coordinator(), idle.type(), group.groupId())) {
            outcome.problem(change + " needs the right " + right.aclName() + " on the group " + group.groupId());
        }
    }

    /** Says where the reset does not give what its user may expect. */
    private void explain(Reset reset, ResetTarget target, ResetRisks risks) {
        List<TopicPartition> outside = List.copyOf(reset.outside());
        switch (target.kind()) {
            case EARLIEST, LATEST -> {}
            case OFFSET ->
                named(risks.lackingOffset())
                        .map(names -> "the offset " + target.value() + " is outside " + names
                                + ", where the group goes to the nearest end of the log")
                        .ifPresent(outcome::harm);
            case SHIFT ->
                named(outside)
                        .map(names -> "the shift stops at an end of the log in " + names)
                        .ifPresent(outcome::note);
            case TIME -> {
                String time = Times.shown(target.value(), ZoneId.systemDefault());
                if (risks.isToFutureTime()) {
                    outcome.harm("the time " + time + " is in the future, so the group skips all records before it");
                } else {
                    outcome.note("the time is " + time);
                }
                named(outside)
                        .map(names -> "no record is that new in " + names + ", where the group goes to the end")
                        .ifPresent(outcome::note);
                named(atTrimmedStart(reset))
                        .map(names -> "records since then may have been deleted from " + names)
                        .ifPresent(outcome::note);
            }
        }
        if (reset.group().type().equals("streams")) {
            outcome.note("the application's state stays as it is. To clear the state, run"
                    + " 'ottla kafka-streams-application-reset', and KafkaStreams.cleanUp() on each instance");
        }
    }

    private static List<TopicPartition> atTrimmedStart(Reset reset) {
        return reset.steps().stream()
                .filter(step -> step.to() > 0 && step.to() == reset.starts().get(step.partition()))
                .map(OffsetStep::partition)
                .toList();
    }

    private static Optional<String> named(List<TopicPartition> partitions) {
        String first = partitions.stream()
                .limit(NAMED_PARTITIONS_MAX)
                .map(TopicPartition::toString)
                .collect(Collectors.joining(", "));
        int more = partitions.size() - NAMED_PARTITIONS_MAX;
        return partitions.isEmpty()
                ? Optional.empty()
                : Optional.of(more > 0 ? first + " and " + more + " more" : first);
    }

    /** A consumer that assigns partitions to itself is no member, and may overwrite the offsets at once. */
    private void confirm(Reset reset) throws InterruptedException {
        try {
            Map<TopicPartition, Long> stored = patiently(reset.group()::offsets);
            named(reset.steps().stream()
                            .filter(step -> step.to() != stored.getOrDefault(step.partition(), OffsetStep.NO_OFFSET))
                            .map(OffsetStep::partition)
                            .toList())
                    .ifPresent(names -> outcome.problem(
                            "a consumer has moved the offsets again in " + names + "; stop it, and repeat the reset"));
        } catch (IOException e) {
            outcome.note("could not read the new offsets back: " + e.getMessage());
        }
    }

    private static Table tableOf(Reset reset) {
        Table table = new Table("TOPIC", "PARTITION", "FROM", "TO", "LAG");
        for (OffsetStep step : reset.steps()) {
            TopicPartition name = step.partition();
            table.add(
                    Optional.empty(),
                    List.of(
                            name.topic(),
                            name.partition(),
                            step.from() == OffsetStep.NO_OFFSET ? "-" : Long.toString(step.from()),
                            step.to(),
                            reset.ends().get(name) - step.to()));
        }
        return table;
    }

    /** Compaction and transactions leave fewer records than offsets. */
    private static String effectOf(List<OffsetStep> steps) {
        long skipped = 0;
        long repeated = 0;
        for (OffsetStep step : steps) {
            if (step.from() != OffsetStep.NO_OFFSET) {
                skipped += Math.max(0, step.to() - step.from());
                repeated += Math.max(0, step.from() - step.to());
            }
        }
        return (skipped > 0 ? "; it skips up to " + Words.some(skipped, "record") : "")
                + (repeated > 0 ? "; it reads up to " + Words.some(repeated, "record") + " again" : "");
    }

    /**
     * Notes the harms of a deletion. A coordinator gives no sign of the offsets in topics that the user may not describe,
     * so only the messages can mention those offsets.
     */
    public List<IdleGroup> checkDeletion(List<String> groupIds) throws IOException, InterruptedException {
        List<IdleGroup> groups = new ArrayList<>();
        for (String id : groupIds) {
            IdleGroup group = patiently(() -> IdleGroup.find(client, id));
            require(group, GroupRight.DELETE, "a deletion");
            int partitions = patiently(group::offsets).size();
            if (partitions > 0) {
                outcome.harm(lossOfOffsets(
                        id, Words.some(partitions, "partition") + " and in any topics that you may not describe"));
            } else {
                outcome.note("the group " + id + " shows no offsets, but a deletion also removes any offsets in topics"
                        + " that you may not describe");
            }
            groups.add(group);
        }
        return groups;
    }

    public static String lossOfOffsets(String groupId, String where) {
        return "the group " + groupId + " loses its offsets in " + where
                + ", so its next consumers skip records or read them again";
    }

    /** All groups are checked before the first is deleted. */
    public void delete(List<String> groupIds) throws IOException, InterruptedException {
        List<IdleGroup> groups = checkDeletion(groupIds);
        if (!outcome.isSuccess()) {
            return;
        }
        for (IdleGroup group : groups) {
            String id = group.group().groupId();
            if (!outcome.isDryRun()) {
                group.delete();
            }
            outcome.done("delete-group", id, (outcome.isDryRun() ? "Would delete" : "Deleted") + " the group " + id);
        }
    }

    /** Repeats a question while a coordinator or a leader starts or moves. */
    private <T> T patiently(Patience.Step<T> question) throws IOException, InterruptedException {
        Topics.none(client);
        return new Patience(clock, COORDINATOR_TIMEOUT_MS).askBeyondTimeout(() -> {
            try {
                return question.run();
            } catch (RefusedChangeException e) {
                throw e.kind() == RefusedChangeException.Kind.UNAVAILABLE ? e : new LastingException(e.getMessage());
            }
        });
    }
}
