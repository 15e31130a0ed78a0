package io.ottla.bench.growth;

import java.util.List;

/** The commands of the bin. Each case first deletes a batch of topics, so that the bin grows with the cluster. */
final class BinCases {

    private BinCases() {}

    static List<Case> all() {
        return List.of(
                new Case("bin list", site -> {
                    deleteBatch(site);
                    return site.ottla("bin list");
                }),
                new Case("bin purge", site -> site.ottla("bin purge --force " + deleteBatch(site))),
                new Case(
                        "topics undelete",
                        site -> site.ottla(
                                "topics undelete --force " + deleteBatch(site).split(" ", 2)[0])));
    }

    /** Returns the names. */
    private static String deleteBatch(Site site) throws Exception {
        String names = site.each(Stock.BATCH, " ", site.stock().addBatch() + "-#");
        site.ottla("topics delete --force " + names).run();
        return names;
    }
}
