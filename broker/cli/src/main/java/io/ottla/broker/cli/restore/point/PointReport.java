package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.restore.Listener;
import io.ottla.broker.cli.restore.Source;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.mirror.transfer.Adjustment;
import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Tells the user how the restore of a point goes. One line names all topics or groups with the same outcome. */
final class PointReport implements Listener {
    private final Job job;
    private final Map<String, SavedTopic> chosen;
    private final Map<Adjustment, Set<String>> adjustedTopics = new LinkedHashMap<>();
    private final List<String> restoredGroups = new ArrayList<>();
    private final Set<String> groupsWithOwnOffsets = new TreeSet<>();
    private int checkedTopics;
    private int existingTopics;

    /**
     * @param chosen the topics by their new names
     * @param begunTopics the number of topics that an earlier attempt has created
     */
    PointReport(Job job, Map<String, SavedTopic> chosen, int begunTopics) {
        this.job = job;
        this.chosen = chosen;
        this.existingTopics = begunTopics;
    }

    void topicPlanned(String name, List<Adjustment> adjustments) {
        adjustments.forEach(
                how -> adjustedTopics.computeIfAbsent(how, _ -> new TreeSet<>()).add(name));
        checkedTopics++;
        job.progress(() -> "checked " + checkedTopics + " of " + chosen.size() + " topics");
    }

    void tellAdjustments() {
        adjustedTopics.forEach((how, names) -> job.say(how.text() + " for: " + Names.shown(names) + "."));
    }

    void tellDryRun() {
        chosen.keySet().forEach(name -> job.say("Would restore " + describe(name) + "."));
    }

    @Override
    public void topicCreated(Topics.NewTopic topic) {
        existingTopics++;
        job.progress(() -> "created " + existingTopics + " of " + chosen.size() + " topics");
    }

    @Override
    public void groupRestored(Source.Group group, TargetWriter.Stored stored) {
        restoredGroups.add(group.id());
        if (group.positions().stream()
                .map(Source.Position::restored)
                .anyMatch(offset -> stored.own().get(offset.partition()) != offset.next())) {
            groupsWithOwnOffsets.add(group.id());
        }
        job.progress(() -> "restored " + Words.some(restoredGroups.size(), "group"));
    }

    @Override
    public void groupsFinished() {
        if (!restoredGroups.isEmpty()) {
            job.say("These groups have their offsets: " + Names.shown(restoredGroups) + ".");
        }
        if (!groupsWithOwnOffsets.isEmpty()) {
            job.say("These groups have committed other offsets meanwhile, and keep them: "
                    + Names.shown(groupsWithOwnOffsets) + ".");
        }
    }

    void tellResult(List<Target> restored) {
        Set<String> unfinished = new TreeSet<>(chosen.keySet());
        for (Target topic : restored) {
            unfinished.remove(topic.name());
            job.say(
                    topic.isOpen()
                            ? topic.name() + " was restored from this point before, and stays as it is."
                            : "Restored " + describe(topic.name()) + ".");
        }
        if (!unfinished.isEmpty()) {
            job.problem("these topics are unfinished, and take no records: " + Names.shown(unfinished)
                    + ". Repeat the command, or delete them and choose another point");
        }
    }

    private String describe(String name) {
        SavedTopic saved = chosen.get(name);
        long offsets = saved.logs().stream()
                .mapToLong(log -> log.endOffset() - log.startOffset())
                .sum();
        return saved.name() + (name.equals(saved.name()) ? "" : " as " + name) + ", with "
                + Words.some(offsets, "offset") + " in "
                + Words.some(saved.logs().size(), "partition");
    }
}
