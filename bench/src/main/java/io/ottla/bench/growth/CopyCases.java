package io.ottla.bench.growth;

import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The commands that copy topics: to a backup, from tiered storage, or between the main node and the spare one. */
final class CopyCases {
    /** A case copies only some topics. */
    private static final String ACCEPT = " --accept topic,group,acls,user,quotas,passwords,unmatched-groups";

    private CopyCases() {}

    static List<Case> all() {
        return List.of(
                new Case("backup create", site -> site.ottla("backup create --path " + site.newPath())),
                new Case("backup create", "a further point", site -> site.ottla("backup create --path " + whole(site))),
                new Case("backup list", site -> onBackup(site, "list", points(site))),
                new Case("backup validate", "--deep", site -> onBackup(site, "validate --deep", whole(site))),
                new Case("backup validate", "many points", site -> onBackup(site, "validate", points(site))),
                new Case("backup undelete", site -> onBackup(site, "undelete", withRemovedPoints(site))),
                new Case("backup restore", site -> {
                    String topics = site.each(Stock.BATCH, " ", "--topic topic-#=" + site.newName() + "-#");
                    return site.ottla(
                            site.spare(), "backup restore" + ACCEPT + " --path " + whole(site) + " " + topics);
                }),
                new Case("remote restore", site -> {
                    String topics = site.each(Stock.BATCH, ",", addTiered(site) + "-#");
                    return site.ottla(
                            site.heir(),
                            "remote restore" + ACCEPT + " --config " + site.config() + " --topic " + topics);
                }),
                new Case("remote export", site -> {
                    site.once("tiered", String.class, () -> addTiered(site));
                    return site.ottla("remote export --config " + site.config());
                }),
                new Case("mirror start", site -> start(site, site.stock().addBatch())),
                new Case("mirror status", site -> {
                    site.once("mirrored", String.class, () -> addMirrored(site));
                    return site.ottla(site.spare(), "mirror status");
                }),
                new Case("mirror promote", site -> promote(site, addMirrored(site))),
                new Case("mirror reverse", site -> {
                    String name = addMirrored(site);
                    promote(site, name).run();
                    return site.ottla("mirror reverse spare --topics " + name + ".* --groups " + name + ".*");
                }));
    }

    /** A backup of all that the main node has. */
    private static Path whole(Site site) throws Exception {
        return site.once("whole backup", Path.class, () -> {
            Path path = site.newPath();
            site.ottla("backup create --path " + path).run();
            return path;
        });
    }

    /** A backup of a small node, with many points. */
    private static Path points(Site site) throws Exception {
        return site.once("backup with points", Path.class, () -> {
            Path path = site.newPath();
            String topic = site.newName();
            Stock stock = new Stock(site, site.spare());
            stock.create(List.of(Requests.topic(topic, 1)));
            for (int point = 0; point < site.scaled(3); point++) {
                stock.send(9, List.of(Requests.produce(topic, 0, 10, System.currentTimeMillis())));
                site.ottla(site.spare(), "backup create --path " + path + " --topics " + topic)
                        .run();
            }
            return path;
        });
    }

    /** Moves all points but the newest to the place where a run with {@code --keep-within} puts them. */
    private static Path withRemovedPoints(Site site) throws Exception {
        Path backup = points(site);
        Path removed = Files.createDirectories(backup.resolve("removed"));
        try (Stream<Path> points = Files.list(backup.resolve("points"))) {
            for (Path point : points.sorted(Comparator.reverseOrder()).skip(1).toList()) {
                String name = point.getFileName().toString().replace(".json.gz", "-00000000.json.gz");
                Files.move(point, removed.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return backup;
    }

    private static Case.Job onBackup(Site site, String step, Path path) {
        return site.offline("backup " + step + " --path " + path);
    }

    /** Returns the name of a new batch of topics, each with a segment in the bucket. */
    private static String addTiered(Site site) throws Exception {
        String name = site.stock().addBatch("remote.storage.enable=true", "segment.ms=1000");
        Thread.sleep(1_000);
        site.stock().writeToBatch(name, System.currentTimeMillis());
        Await.until(
                Duration.ofMillis(Requests.TIMEOUT_MS),
                () -> "the uploads of " + name,
                () -> uploaded(site, name) >= site.scaled(Stock.BATCH));
        return name;
    }

    private static long uploaded(Site site, String name) {
        try (Stream<Path> files = Files.walk(site.bucket())) {
            return files.map(Path::toString)
                    .filter(file -> file.contains("/" + name) && file.endsWith(".rsm-manifest"))
                    .count();
        } catch (IOException | UncheckedIOException renamedMeanwhile) {
            return 0;
        }
    }

    private static Case.Job start(Site site, String name) throws Exception {
        return site.ottla(site.spare(), "mirror start main --topics " + name + ".* --groups " + name + ".*");
    }

    private static String addMirrored(Site site) throws Exception {
        String name = site.stock().addBatch();
        start(site, name).run();
        return name;
    }

    private static Case.Job promote(Site site, String name) throws Exception {
        String topics = site.each(Stock.BATCH, ",", name + "-#");
        return site.ottla(site.spare(), "mirror promote main" + ACCEPT + " --quiet-seconds 1 --topic " + topics);
    }
}
