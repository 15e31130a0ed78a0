package io.ottla.broker.peer.client;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.TeamUse;
import io.ottla.controller.team.Teams;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The teams that a broker shows to a user, in a tagged field of DescribeCluster. The question has one byte, which asks
 * for the use too, and the answer is a JSON object.
 *
 * @param teams those whose limits the user may see, by their prefixes
 * @param uses of these teams, by their prefixes; empty unless they were asked for
 * @param others the further teams of which the user may describe a topic, without their limits
 * @param isComplete false if the cluster has more than {@code teams}
 */
public record TeamReport(List<Team> teams, Map<String, TeamUse> uses, List<Team> others, boolean isComplete) {
    public static final TeamReport EMPTY = new TeamReport(List.of(), Map.of(), List.of(), true);

    private static final int TAG = PrivateTags.TEAMS;

    /** What a question asks for. */
    public enum Detail {
        LIMITS(0),
        USE(1);

        private final RawTaggedField question;

        Detail(int code) {
            this.question = new RawTaggedField(TAG, new byte[] {(byte) code});
        }

        public static Optional<Detail> in(List<RawTaggedField> ofRequest) {
            return Stream.of(values())
                    .filter(detail -> ofRequest.contains(detail.question))
                    .findFirst();
        }
    }

    /** Returns empty for Kafka, and for releases up to 1.4.0. */
    public static Optional<TeamReport> ask(BrokerCalls brokers, Detail detail) throws IOException {
        for (RawTaggedField field : Nodes.ownFields(brokers, List.of(detail.question))) {
            if (field.tag() == TAG) {
                return Optional.of(read(field));
            }
        }
        return Optional.empty();
    }

    /** Like {@link #ask}, but fails at a broker that knows no teams. It would store a team, and hold nobody to it. */
    public static TeamReport require(BrokerCalls brokers, Detail detail) throws IOException {
        return ask(brokers, detail)
                .orElseThrow(
                        () -> new LastingException("teams need Ottla 2.0.0 or later, which the broker does not run"));
    }

    private static TeamReport read(RawTaggedField field) throws IOException {
        try {
            JsonFields json = new JsonFields(Json.object(new String(field.data(), StandardCharsets.UTF_8)));
            Map<String, TeamUse> uses = new TreeMap<>();
            for (JsonFields team : json.objects("teams", each -> each)) {
                if (team.has("use")) {
                    uses.put(team.text("prefix"), TeamUse.of(team.object("use")));
                }
            }
            return new TeamReport(
                    json.objects("teams", Team::of),
                    uses,
                    json.objects("others", Team::of),
                    json.get("complete", Boolean.class));
        } catch (Json.InvalidJsonException | IllegalArgumentException unreadable) {
            throw new IOException("cannot read the broker's list of teams", unreadable);
        }
    }

    /** Finds the owner of each topic that the user may describe. */
    public Teams owners() {
        return Teams.of(Stream.concat(teams.stream(), others.stream()).toList());
    }

    public RawTaggedField toField() {
        return new RawTaggedField(
                TAG, toJson().put("others", others, Team::toJson).toBytes());
    }

    /** The form in which the command and the console show the report. */
    public JsonObject toJson() {
        return new JsonObject().put("teams", teams, this::jsonOf).put("complete", isComplete);
    }

    private JsonObject jsonOf(Team team) {
        TeamUse use = uses.get(team.prefix());
        return use == null
                ? team.toJson()
                : team.toJson().put("use", use.toJson()).putTexts("excesses", use.excesses(team));
    }
}
