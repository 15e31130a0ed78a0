package io.ottla.bench.mirror;

import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** Counts the bytes that two sites fetch from each other in a drill to the second site and back. */
public final class Drill {
    private static final int RECORDS = 300_000;
    /** Each site takes a hundredth of the data while it is the active one. */
    private static final int NEWS_SHARE = 100;
    /** A forgotten producer writes these at the old site, after each promotion. */
    private static final int LEFT_RECORDS = 60;

    private static final double COPIED_SHARE_MAX = 0.05;
    private static final String SOURCE = "other";
    private static final String METRICS = "ottla.metrics.listener";

    private Drill() {}

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        int records = arguments.length == 0 ? RECORDS : Integer.parseInt(arguments[0]);
        Path folder = Files.createTempDirectory("ottla-bench");
        TargetSettings one = TargetSettings.in(Files.createDirectory(folder.resolve("first")));
        TargetSettings two = TargetSettings.in(Files.createDirectory(folder.resolve("second")));
        double share;
        try (Target first = site(one, two);
                Target second = site(two, one)) {
            first.start();
            second.start();
            share = measure(first, second, records);
        }
        TemporaryFolders.delete(List.of(folder));
        if (share > COPIED_SHARE_MAX) {
            throw new IllegalStateException("the drill has copied over a twentieth of the data");
        }
    }

    private static Target site(TargetSettings own, TargetSettings other) {
        return TargetKind.OTTLA.create(
                own.with("ottla.mirror." + SOURCE + ".bootstrap.servers", other.host() + ":" + other.port())
                        .with(METRICS, own.host() + ":" + FreePorts.pick()));
    }

    /** Returns the bytes of the drill as a share of those of the first copy. */
    private static double measure(Target first, Target second, int records)
            throws IOException, InterruptedException, ExecutionException {
        Backlog.createAt(first);
        Backlog.write(first, records);
        copy(second, "start", first);
        double data = fetchedBytes(second);
        turn(first, second, records / NEWS_SHARE);
        turn(second, first, records / NEWS_SHARE);
        double drill = fetchedBytes(first) + fetchedBytes(second) - data;
        System.out.printf(
                Locale.ROOT,
                "first copy: %.1f MB%ndrill: %.1f MB, or %.2f%%; new records are %.2f%%%n",
                data / 1e6,
                drill / 1e6,
                100 * drill / data,
                200.0 / NEWS_SHARE);
        return drill / data;
    }

    private static void turn(Target old, Target next, int news) throws IOException, InterruptedException {
        MirrorCosts.succeed(MirrorCosts.mirror(next, "promote", SOURCE, "--quiet-seconds", "1"));
        Backlog.write(old, LEFT_RECORDS);
        Backlog.write(next, news);
        copy(old, "reverse", next);
    }

    private static void copy(Target mirror, String command, Target source) throws IOException, InterruptedException {
        MirrorCosts.succeed(MirrorCosts.mirror(mirror, command, SOURCE, "--topics", Backlog.TOPIC));
        try (Admin here = Backlog.admin(mirror);
                Admin there = Backlog.admin(source)) {
            long records = Backlog.recordsAt(there);
            if (MirrorCosts.await(here, records) != records) {
                throw new IllegalStateException("the mirror has more records than its source");
            }
        }
    }

    private static double fetchedBytes(Target site) throws IOException {
        URI page = URI.create("http://" + site.settings().properties().get(METRICS) + "/metrics");
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("ottla_mirror_bytes_total"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
