package io.ottla.broker.mirror.keep;

import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.configdef.Fork;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leads topics from the state {@code reversing} to {@code copying}: finds their forks, sets the groups back, and stores
 * the forks. Any broker can repeat the steps until the last one has succeeded.
 */
record Reversals(Round round, long nowMs) {
    private static final Logger LOG = LoggerFactory.getLogger(Reversals.class);

    void finish() {
        Map<String, List<Fork>> forks = new TreeMap<>();
        round.mirrors.forEach((name, mirror) -> {
            try {
                if (mirror.isReversing()) {
                    forks.put(name, forksOf(name, mirror));
                }
            } catch (IOException e) {
                round.problem(describeFailure(name, e));
            }
        });
        if (forks.isEmpty()) {
            return;
        }
        try {
            forks.keySet().removeAll(new GroupRewind(round, forks).run());
            forks.forEach(this::store);
        } catch (IOException e) {
            round.problem("cannot set the groups back for a reversal: " + e.getMessage());
        }
    }

    static String describeFailure(String topic, IOException cause) {
        return "cannot reverse " + topic + ": " + cause.getMessage();
    }

    private List<Fork> forksOf(String name, TopicMirror mirror) throws IOException {
        var topic = round.counterpartOf(name).orElseThrow(() -> new IOException("the source lacks the topic"));
        Map<String, String> settings = new TreeMap<>();
        round.reader()
                .topics(
                        List.of(name),
                        reply -> settings.putAll(reply.orThrow(Reply::reason).values()));
        return new ForkSearch(round, TopicLogs.atSource(round, topic), settings, mirror.source(), nowMs).find();
    }

    /** The request repeats the source, so that the controller refuses it for any later reversal. */
    private void store(String name, List<Fork> forks) {
        Map<String, String> keys = round.mirrors.get(name).source().keysFor(TopicMirror.State.COPYING);
        keys.put(OttlaConfigKeys.MIRROR_FORKS, Fork.textOf(forks));
        try {
            Configs.change(round.own, ConfigResource.topic(name), Configs.setting(keys), false)
                    .orThrow(Reply::reason);
            LOG.info(
                    "Reversed {} into a mirror of {}, which lacks {} of its offsets",
                    name,
                    round.sourceName,
                    forks.stream().mapToLong(Fork::ownOffsets).sum());
        } catch (IOException e) {
            round.problem(describeFailure(name, e));
        }
    }
}
