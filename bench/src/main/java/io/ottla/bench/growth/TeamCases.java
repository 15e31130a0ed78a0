package io.ottla.bench.growth;

import java.nio.file.Path;
import java.util.List;

/** The commands and the route of teams. The teams have no limits, so the other cases work as they do without them. */
final class TeamCases {
    private static final String TEAM =
            "--- {apiVersion: ottla.io/v1, kind: KafkaTeam, metadata: {name: team}, spec: {topicPrefix: NAME}}\n";

    private TeamCases() {}

    static List<Case> all() {
        return List.of(
                new Case("teams list", site -> {
                    declareMany(site);
                    return site.ottla("teams list");
                }),
                new Case("teams delete", site -> {
                    String prefix = site.newName();
                    declareMany(site);
                    declare(site, TEAM.replace("NAME", prefix));
                    return site.ottla("teams delete " + prefix);
                }),
                new Case("GET teams", site -> {
                    declareMany(site);
                    // The console keeps its last answer for a while.
                    Thread.sleep(RouteCases.KEPT_MS);
                    return () -> Http.get(site.console() + "/api/teams");
                }));
    }

    private static void declareMany(Site site) throws Exception {
        declare(site, site.each(Stock.BATCH, "", TEAM.replace("NAME", "topic-#")));
    }

    private static void declare(Site site, String teams) throws Exception {
        Path file = site.file(teams);
        site.ottla("apply -f " + file).run();
    }
}
