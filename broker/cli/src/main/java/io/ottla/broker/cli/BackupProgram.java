package io.ottla.broker.cli;

import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Limits;
import io.ottla.broker.cli.backup.save.Backup;
import io.ottla.broker.cli.backup.store.BackupPlace;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.upkeep.Listing;
import io.ottla.broker.cli.backup.upkeep.RemovedPoints;
import io.ottla.broker.cli.backup.upkeep.Validation;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.mirror.ReportedDelays;
import io.ottla.broker.cli.restore.point.BackupRestore;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.GapLines;
import io.ottla.broker.node.machine.ObjectStores;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.ShellWord;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Highlight;
import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoreSettings;
import java.io.IOException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The commands {@code ottla backup create}, {@code list}, {@code validate}, {@code undelete} and {@code restore}. */
final class BackupProgram extends ClientCommand {
    private final RandomGenerator random = new SecureRandom();

    /** One run of a step. It returns its result for programs. */
    private interface Work {
        JsonObject on(BackupStore store) throws IOException, InterruptedException;
    }

    BackupProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    int run(String... args) {
        if (args.length > 1
                && args[1].equals("restore")
                && hasOption(args, "--config", "--environment", "--take-over")) {
            return fail(
                    ExitCode.WRONG_USE,
                    "a backup is named by --path; for tiered storage, run 'ottla remote restore' with these options");
        }
        return super.run(args);
    }

    @Override
    Usage usage(String name) {
        return new Usage(
                        "Saves the topics of a running cluster in a folder or a bucket, and restores them at the same offsets.")
                .step("create", BackupOptions.create())
                .step("list", BackupOptions.list())
                .step("validate", BackupOptions.validate())
                .step("undelete", BackupOptions.undelete())
                .step("restore", BackupOptions.restore());
    }

    @Override
    int execute(Arguments parsed) throws InterruptedException {
        BackupPlace place = BackupOptions.place(parsed);
        Optional<BackupFolder> folder = place.store() instanceof StoreSettings.Folder named
                ? Optional.of(new BackupFolder(named.root()))
                : Optional.empty();
        Work work = switch (parsed.step()) {
            case "create" -> {
                place.checkOutsideDataFolders(RunId.PACKS);
                folder.flatMap(BackupFolder::warning).ifPresent(this::say);
                yield store -> create(store, parsed);
            }
            case "restore" -> store -> restore(store, parsed);
            case "undelete" -> store -> new RemovedPoints(store).bringBack();
            case "validate" -> store -> new Validation(store, parsed.has(BackupOptions.DEEP)).run();
            default -> store -> list(store, parsed);
        };
        try (ObjectStore objects =
                        folder.map(own -> own.open(random)).orElseGet(() -> ObjectStores.open(place.store(), random));
                ExecutorService background = Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().name("backup-store").daemon().factory())) {
            Supplier<BackupStore> fresh = () -> new BackupStore(objects, place.prefix(), job(background));
            return repeat(work, fresh, place, parsed.value(BackupOptions.EVERY));
        }
    }

    private Job job(ExecutorService background) {
        Job job = new Job(ClientClock.REAL, random, Limits.USUAL, background, this::say);
        output.progressBar().ifPresent(bar -> job.use(now -> bar.show(now.done(), now.total(), now::text)));
        return job;
    }

    /** With an interval, only a first run that leaves no point ends the command. Its settings are probably wrong. */
    private int repeat(Work work, Supplier<BackupStore> fresh, BackupPlace place, Optional<Long> everyMs)
            throws InterruptedException {
        for (boolean isFirst = true; ; isFirst = false) {
            long beganMs = ClientClock.REAL.steadyMs();
            BackupStore store = fresh.get();
            boolean hasEnded = runOnce(work, store, place);
            if (everyMs.isEmpty() || (isFirst && !hasEnded)) {
                return store.job().problems().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
            }
            ClientClock.REAL.sleep(beganMs + everyMs.get() - ClientClock.REAL.steadyMs());
        }
    }

    /** Returns false if a failure has stopped the work. */
    private boolean runOnce(Work work, BackupStore store, BackupPlace place) throws InterruptedException {
        Optional<JsonObject> result = Optional.empty();
        try {
            result = Optional.of(work.on(store));
        } catch (LastingException | BoundedPattern.Unusable refusal) {
            store.job().problem(refusal.getMessage());
        } catch (IOException failure) {
            store.job()
                    .problem(
                            "the work on " + place + " has stopped, and can be repeated: " + RefusalReason.of(failure));
        }
        output.clearBar();
        JsonObject json = result.orElseGet(JsonObject::new);
        List<String> problems =
                store.job().problems().stream().map(BackupPlace::inTermsOfPath).toList();
        problems.forEach(this::complain);
        output.json(() -> json.putTexts("problems", problems));
        return result.isPresent();
    }

    private static JsonObject create(BackupStore store, Arguments parsed) throws IOException, InterruptedException {
        try (CommandClient brokers = connect(parsed)) {
            Backup.Order order = BackupOptions.order(parsed);
            Backup.Result result = new Backup(brokers, store, order, ReportedDelays::at).run();
            List<Gap> gaps = result.failingGaps(order.selection().accepted());
            if (!gaps.isEmpty()) {
                store.job()
                        .problem("the point is saved, but " + gaps.getFirst().sentence()
                                + ". Follow the advice above. If that is intended, add: --accept "
                                + ShellWord.of(GapLines.acceptance(gaps)));
            }
            return result.toJson();
        }
    }

    private static JsonObject restore(BackupStore store, Arguments parsed) throws IOException, InterruptedException {
        try (CommandClient brokers = connect(parsed)) {
            return new BackupRestore(brokers, store, BackupOptions.wish(parsed))
                    .run()
                    .toJson();
        }
    }

    private JsonObject list(BackupStore store, Arguments parsed) throws IOException, InterruptedException {
        Listing listing = Listing.of(store, parsed.value(BackupOptions.MAX_AGE));
        output.text(
                listing.lines(),
                List.of(
                        Highlight.of(Colour.BOLD, "^(FIRST )?POINT .*"),
                        Highlight.of(Colour.RED, "(?<=  )INCOMPLETE: .*"),
                        Highlight.of(Colour.YELLOW, "(?<=  )complete, with gaps: .*")));
        return output.isJson() ? listing.toJson() : new JsonObject();
    }
}
