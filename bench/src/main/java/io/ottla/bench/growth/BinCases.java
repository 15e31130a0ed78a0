package io.ottla.bench.growth;

import java.util.List;

/** The commands and the routes of the bin. Each case first deletes a batch of topics, so that the bin grows with the cluster. */
final class BinCases {

    private BinCases() {}

    static List<Case> all() {
        return List.of(
                new Case("bin list", site -> {
                    deleteBatch(site);
                    return site.ottla("bin list");
                }),
                new Case("bin purge", site -> site.ottla("bin purge --force " + deleteBatch(site))),
                new Case("topics undelete", site -> site.ottla("topics undelete --force " + firstOfDeletedBatch(site))),
                new Case("GET bin", site -> {
                    deleteBatch(site);
                    String url = RouteCases.url(site, "bin?limit=1000&n=" + site.newName());
                    return () -> Http.get(url);
                }),
                change("bin/NAME/undelete"),
                change("bin/NAME/purge"));
    }

    private static Case change(String route) {
        return new Case(
                "POST " + route,
                site -> RouteCases.change(site, route.replace("NAME", firstOfDeletedBatch(site)), "{}"));
    }

    private static String firstOfDeletedBatch(Site site) throws Exception {
        return deleteBatch(site).split(" ", 2)[0];
    }

    /** Returns the names. */
    private static String deleteBatch(Site site) throws Exception {
        String names = site.each(Stock.BATCH, " ", site.stock().addBatch() + "-#");
        site.ottla("topics delete --force " + names).run();
        return names;
    }
}
