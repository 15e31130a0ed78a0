package io.ottla.bench.growth;

import io.ottla.compat.process.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that work on files, and ask no cluster. */
final class FileCases {
    private static final String SEGMENT = "00000000000000000000.log";

    private FileCases() {}

    static List<Case> all() {
        return List.of(
                new Case(
                        "init",
                        site -> site.offline("init --name " + site.newName() + site.scaled(1) + " --out "
                                + site.newPath() + " --hosts " + site.each(3, ",", "h#.test"))),
                new Case(
                        "certificates",
                        site -> site.offline(
                                "certificates --output " + site.newPath() + " " + site.each(3, " ", "--client c#"))),
                new Case("salvage", site -> site.offline("salvage " + withCutFiles(site))),
                new Case("salvage", "--records", site -> site.offline("salvage --records " + withCutFiles(site))),
                new Case("repair rolled-back", site -> site.offline("repair rolled-back " + stopped(site))),
                new Case("repair restored", site -> onLogs(site, "restored", stopped(site))),
                new Case("repair reindex", site -> onLogs(site, "reindex", stopped(site))),
                new Case("repair set-aside", site -> onLogs(site, "set-aside", stopped(site))),
                new Case("repair adopt", site -> onStrays(site, "adopt")),
                new Case("repair discard", site -> onStrays(site, "discard")));
    }

    /** Returns a new copy of the log directory of a stopped node. */
    private static Path stopped(Site site) throws Exception {
        Path original = site.once("stopped", Path.class, () -> {
            Target node = site.startNew();
            new Stock(site, node).addWide("wide");
            node.stop();
            return node.dataFolder();
        });
        Path copy = site.newPath();
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(original.relativize(file)));
            }
        }
        return copy;
    }

    private static List<Path> logs(Path data) throws Exception {
        try (Stream<Path> folders = Files.list(data)) {
            return folders.filter(folder -> folder.getFileName().toString().startsWith("wide-"))
                    .toList();
        }
    }

    private static Path withCutFiles(Site site) throws Exception {
        Path data = stopped(site);
        for (Path log : logs(data)) {
            Files.copy(log.resolve(SEGMENT), log.resolve(SEGMENT + ".cut-1798369764000-10-5-0.diverged"));
        }
        return data;
    }

    private static Case.Job onLogs(Site site, String step, Path data) throws Exception {
        String folders = logs(data).stream().map(Path::toString).collect(Collectors.joining(" "));
        return site.offline("repair " + step + " " + folders);
    }

    private static Case.Job onStrays(Site site, String step) throws Exception {
        Path data = stopped(site);
        onLogs(site, "set-aside", data).run();
        return onLogs(site, step, data);
    }
}
