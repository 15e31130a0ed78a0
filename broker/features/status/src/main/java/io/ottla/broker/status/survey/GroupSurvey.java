package io.ottla.broker.status.survey;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.SignsField;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.TeamReport;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.Durability;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Owners;
import io.ottla.controller.team.Teams;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The part of a {@link Survey} that judges groups, for a command that has asked their coordinators itself. */
public final class GroupSurvey {
    private GroupSurvey() {}

    /** Returns a state with only these groups, and the signs of the brokers that lead their partitions. */
    public static ClusterState take(BrokerCalls brokers, MetadataResponse metadata, List<Commits> groups, long nowMs)
            throws IOException {
        Set<Gap> gaps = new LinkedHashSet<>();
        LagSurvey survey = new LagSurvey(groups, metadata, nowMs, gaps::add);
        List<LagSurvey.Lag> lags = new ArrayList<>();
        List<Broker> leaders = new ArrayList<>();
        for (var broker : metadata.brokers()) {
            int id = broker.nodeId();
            if (survey.needs(id)) {
                lags.addAll(survey.at(id, brokers.preferring(id)));
                leaders.add(new Broker(
                        id, "", Presence.RUNNING, Optional.empty(), List.of(), signsOf(brokers.preferring(id))));
            }
        }
        return new ClusterState(
                nowMs,
                metadata.clusterId(),
                leaders,
                Optional.empty(),
                List.of(),
                survey.groups(lags),
                List.of(),
                Durability.UNKNOWN,
                List.copyOf(gaps),
                owners(teams(brokers), groups, metadata));
    }

    /** Returns no teams if the broker does not tell them, since findings and lists matter more than their owners. */
    public static Teams teams(BrokerCalls broker) {
        try {
            return TeamReport.ask(broker, TeamReport.Detail.LIMITS)
                    .orElse(TeamReport.EMPTY)
                    .owners();
        } catch (IOException | MalformedMessage untold) {
            return Teams.NONE;
        }
    }

    static Owners owners(Teams teams, List<Commits> groups, MetadataResponse metadata) {
        if (teams.all().isEmpty()) {
            return Owners.NONE;
        }
        Map<Uuid, String> names = new HashMap<>();
        metadata.topics().forEach(topic -> names.put(topic.topicId(), topic.name()));
        Map<String, Set<String>> topics = new HashMap<>();
        groups.forEach(group -> topics.put(group.group().id(), group.topics(names)));
        return new Owners(teams, topics);
    }

    private static List<Sign> signsOf(BrokerCalls broker) {
        try {
            return SignsField.in(Nodes.ownFields(broker, SignsField.WANTED)).orElse(List.of());
        } catch (IOException oldKafka) {
            return List.of();
        }
    }
}
