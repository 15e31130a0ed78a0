package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.report.MirrorPlan;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Names;
import io.ottla.controller.configdef.Fork;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.remote.Era;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checks that topics of this cluster can become mirrors of the source, and changes nothing. */
record ReversalPlanner(Round round, long nowMs) {

    /** Plans the chosen topics that clients can write to here. Notes a problem for each that cannot be reversed. */
    List<MirrorPlan.Reversal> plan(Set<String> chosen) throws IOException {
        Map<String, TopicLogs> atSource = new TreeMap<>();
        round.sourceTopics().stream()
                .filter(topic -> chosen.contains(topic.name()) && round.topic(topic.name()) != null)
                .filter(topic -> !round.view.settingsOf(topic.name()).isReadOnly())
                .forEach(topic -> atSource.put(topic.name(), TopicLogs.atSource(round, topic)));
        List<MirrorPlan.Reversal> reversals = new ArrayList<>();
        round.reader().topics(atSource.keySet(), reply -> {
            String name = reply.value().name();
            try {
                Map<String, String> settings = reply.orThrow(Reply::reason).values();
                TopicMirror.Source source = sourceFor(atSource.get(name), settings);
                List<Fork> forks = new ForkSearch(round, atSource.get(name), settings, source, nowMs).estimate();
                reversals.add(new MirrorPlan.Reversal(name, source.text(), forks));
            } catch (IOException e) {
                round.problem(Reversals.describeFailure(name, e));
            }
        });
        findOwnTopics();
        return reversals;
    }

    /** Such a topic stays writable here, and the applications at the source lack its records. */
    private void findOwnTopics() throws IOException {
        List<String> own = Topics.all(round.own).topics().stream()
                .map(topic -> topic.name())
                .filter(name -> !name.startsWith("__")
                        && !round.sourceShows(name)
                        && !round.view.settingsOf(name).isReadOnly())
                .sorted()
                .toList();
        if (!own.isEmpty()) {
            round.findings.lack(
                    Gap.Kind.TOPIC.gap(
                            "",
                            List.of(),
                            "only this cluster has these topics, which stay as they are: " + Names.shown(own),
                            "If applications need them at the other site, copy them by 'ottla mirror start' and 'promote' there. Then repeat this command."));
        }
    }

    private TopicMirror.Source sourceFor(TopicLogs theirs, Map<String, String> settings) throws IOException {
        TopicImage own = round.topic(theirs.topic());
        TopicMirror copy = TopicMirror.of(settings)
                .filter(keys ->
                        keys.source().clusterId().equals(round.view.image().clusterId())
                                && keys.source().topicId().equals(own.id()))
                .orElseThrow(() -> new IOException(
                        "the source's topic was not copied from this one, or has lost its keys ottla.mirror.*."
                                + " Leave it out of --topics. Or delete it here, unless its records are needed"));
        if (!copy.isPromoted()) {
            throw new IOException("the source still copies it from here. Promote it there first");
        }
        if (own.partition(0).leaderEpoch() >= copy.source().firstEpoch()) {
            throw new IOException("it was promoted here later than at the source. Run this command at the other site");
        }
        int firstEpoch = Era.startAfter(copy.source().promotedEpoch());
        return new TopicMirror.Source(
                round.sourceName, firstEpoch, nowMs, theirs.topicId(), round.metadata.clusterId());
    }
}
