package io.ottla.broker.api.discovery;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.peer.client.TeamReport;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.KnownConfigRules;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.TeamUse;
import io.ottla.controller.team.Teams;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tells any user the teams that its rights show. DescribeConfigs on the cluster shows all, as it shows the settings that
 * hold them. Without it, a user sees a team's limits and use if it may describe all the team's topics, and a topic that
 * is named as the prefix. A user who may describe only some of the topics learns the owner.
 *
 * @param file this broker's settings, which give the defaults of topics
 */
public record TeamsQuestion(Supplier<ClusterImage> images, BrokerConfigs file, int nodeId) implements OwnQuestion {
    @Override
    public boolean isIn(List<RawTaggedField> ofRequest) {
        return ofRequest.stream().anyMatch(field -> field.tag() == PrivateTags.TEAMS);
    }

    @Override
    public Optional<OwnQuestion> askedBy(RequestContext client) {
        return Optional.of(this);
    }

    @Override
    public CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access) {
        return CompletableFuture.completedFuture(
                TeamReport.Detail.in(ofRequest)
                        .map(detail -> report(detail, access).toField())
                        .stream()
                        .toList());
    }

    private TeamReport report(TeamReport.Detail detail, Access access) {
        ClusterImage image = images.get();
        Teams all = Teams.in(image);
        boolean seesAll = access.sees(Operation.DESCRIBE_CONFIGS);
        Predicate<String> describes = topic -> access.sees(Operation.DESCRIBE, ResourceKind.TOPIC, topic);
        List<Team> shown = new ArrayList<>();
        List<Team> others = new ArrayList<>();
        Map<String, TeamUse> uses = new TreeMap<>();
        for (Team team : all.all()) {
            List<TopicImage> topics = all.topicsOf(team, image.topics());
            if (seesAll
                    || (describes.test(team.prefix())
                            && topics.stream().map(TopicImage::name).allMatch(describes))) {
                shown.add(team);
                if (detail == TeamReport.Detail.USE) {
                    uses.put(team.prefix(), TeamUse.of(team, topics, image, new KnownConfigRules(file), nodeId));
                }
            } else if (topics.stream().map(TopicImage::name).anyMatch(describes)) {
                others.add(Team.owning(team.prefix(), team.owner()));
            }
        }
        return new TeamReport(shown, uses, others, shown.size() == all.all().size());
    }
}
