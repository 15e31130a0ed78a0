package io.ottla.broker.cli;

import io.ottla.broker.cli.certificate.AppleRules;
import io.ottla.broker.cli.certificate.CertificateSource;
import io.ottla.broker.cli.certificate.ClusterAuthority;
import io.ottla.broker.cli.certificate.GivenCertificates;
import io.ottla.broker.cli.init.Roster;
import io.ottla.broker.cli.init.ServiceOptions;
import io.ottla.broker.cli.init.Setup;
import io.ottla.broker.cli.init.Setup.Member;
import io.ottla.broker.cli.profile.ProfileStore;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.net.tls.CoveredHosts;
import io.ottla.broker.text.FileText;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.broker.text.option.profile.Profile;
import io.ottla.controller.configdef.Secret;
import io.ottla.controller.decide.Ids;
import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The command {@code ottla init}: writes the files of a secured cluster, adds hosts, and renews certificates. */
final class InitProgram extends Command {
    private static final Option<List<String>> HOSTS = Option.text(
                    "--hosts", "HOST", "The names or addresses by which clients and nodes reach the hosts.")
            .commaSeparated();
    private static final Option<List<String>> RACKS = Option.text(
                    "--racks", "NAME", "The rack or zone of each host, in the order of --hosts or --add.")
            .commaSeparated();
    private static final Option<Path> OUT = Option.path("--out", "DIR", "The folder of the cluster's files.");
    private static final Option<List<String>> ADD = Option.text(
                    "--add", "HOST", "Writes the folders of further brokers.")
            .commaSeparated();
    private static final Option<Boolean> RENEW =
            Option.flag("--renew", "Renews the certificates of all hosts, or of those in --hosts.");
    private static final Option<List<Path>> CERTIFICATES = Option.path(
                    "--certificates", "FILE", "Files or folders with your own keys and certificates, up to the root.")
            .severalWords();
    private static final Option<Path> PASSWORD_FILE =
            Option.path("--password-file", "FILE", "Has the password of those keys.");
    private static final Option<Integer> DAYS =
            Option.integer("--days", "N", "The days for which certificates are valid; 365 by default.");
    private static final Option<Integer> PORT =
            Option.integer("--port", "PORT", "The port for clients; 9092 by default. Nodes use the next two.");
    private static final Option<String> NAME =
            Option.text("--name", "NAME", "The name of the profile; that of the folder by default.");
    private static final Option<String> SERVICE_USER =
            Option.text("--service-user", "NAME", "The user of the systemd units; your own by default.");
    private static final Option<String> SERVICE_DIR =
            Option.text("--service-dir", "DIR", "The node's directory on each host; /home/USER/ottla by default.");
    private static final Option<String> SERVICE_LAUNCHER = Option.text(
            "--service-launcher", "FILE", "The path of bin/ottla on each host; as on this machine by default.");

    /** Each option, followed by those that make no sense with it. */
    private static final List<List<Option<?>>> EXCLUSIONS = List.of(
            List.of(ADD, HOSTS, RENEW, PORT, NAME),
            List.of(RENEW, PORT, NAME, RACKS, SERVICE_USER, SERVICE_DIR, SERVICE_LAUNCHER),
            List.of(CERTIFICATES, DAYS));

    private static final int DAYS_DEFAULT = 365;
    private static final int DAYS_MAX = 3_650;
    private static final int PORT_DEFAULT = 9092;

    private final ProfileStore profiles;
    private final Instant now;

    InitProgram(PrintStream out, PrintStream err) {
        this(ProfileProgram.usualStore(), Instant.now(), out, err);
    }

    InitProgram(ProfileStore profiles, Instant now, PrintStream out, PrintStream err) {
        super(out, err);
        this.profiles = profiles;
        this.now = now;
    }

    @Override
    Usage usage(String name) {
        return new Usage("Writes a folder for each host of a cluster with TLS, logins and ACLs, a profile for its"
                        + " administrator, and a first file for 'ottla apply'. It contacts no host.")
                .layout(help -> help.abbreviateSynopsis(true))
                .footer(
                        "%nExamples:",
                        "  ottla init --hosts one,two,three --out prod",
                        "  ottla init --hosts one,two,three --racks a,b,c --out prod",
                        "  ottla init --add four --out prod",
                        "  ottla init --renew --out prod")
                .with(HOSTS, RACKS, OUT.required(), ADD, RENEW, CERTIFICATES, PASSWORD_FILE, DAYS, PORT, NAME)
                .with(SERVICE_USER, SERVICE_DIR, SERVICE_LAUNCHER);
    }

    private static ServiceOptions service(Arguments parsed) {
        return new ServiceOptions(
                parsed.value(SERVICE_USER), parsed.value(SERVICE_DIR), parsed.value(SERVICE_LAUNCHER));
    }

    @Override
    int execute(Arguments parsed) {
        checkOptions(parsed);
        Path folder = parsed.get(OUT);
        Setup setup = new Setup(folder, now, this::complain);
        boolean isNew = !parsed.has(ADD) && !parsed.has(RENEW);
        if (isNew == setup.exists()) {
            return fail(
                    ExitCode.FAILED,
                    folder
                            + (isNew
                                    ? " has a cluster already; change it by --add or --renew, or give another folder"
                                    : " is no folder of 'ottla init'; give the --out of the first run"));
        }
        try {
            CertificateSource source = source(parsed, setup);
            InitReport report = new InitReport(folder, output);
            if (isNew) {
                create(parsed, setup, source, report);
            } else if (parsed.has(ADD)) {
                List<Member> members = setup.add(hosts(parsed, ADD), racks(parsed, ADD), source, service(parsed));
                report.added(members, setup.unit(members.getFirst(), service(parsed)));
            } else {
                report.renewed(setup.renew(parsed.has(HOSTS) ? hosts(parsed, HOSTS) : List.of(), source));
            }
            return ExitCode.OK;
        } catch (GeneralSecurityException e) {
            return fail(ExitCode.FAILED, e.getMessage());
        } catch (AccessDeniedException e) {
            return fail(ExitCode.FAILED, "no permission for " + e.getFile());
        } catch (IOException e) {
            return fail(ExitCode.FAILED, RefusalReason.of(e));
        }
    }

    private static void checkOptions(Arguments parsed) {
        for (List<Option<?>> row : EXCLUSIONS) {
            List<Option<?>> given = row.stream().filter(parsed::has).toList();
            if (given.size() > 1 && given.contains(row.getFirst())) {
                throw new SettingsException(given.get(0) + " and " + given.get(1) + " exclude each other");
            }
        }
        if (parsed.has(PASSWORD_FILE) && !parsed.has(CERTIFICATES)) {
            throw new SettingsException(PASSWORD_FILE + " is only for " + CERTIFICATES);
        }
    }

    private static List<String> hosts(Arguments parsed, Option<List<String>> option) {
        List<String> given = parsed.all(option);
        if (given.isEmpty()) {
            throw new SettingsException("name the hosts, as in " + option + " one,two,three");
        }
        return given.stream().map(String::strip).map(CoveredHosts::normalised).toList();
    }

    /** Returns the rack of each host of an option; empty if none are given. */
    private static Map<String, String> racks(Arguments parsed, Option<List<String>> option) {
        List<String> hosts = hosts(parsed, option);
        List<String> names = parsed.all(RACKS);
        if (parsed.has(RACKS) && names.size() != hosts.size()) {
            throw new SettingsException(RACKS + " needs one name for each host of " + option + ": " + hosts.size()
                    + ", and not " + names.size());
        }
        Map<String, String> racks = new HashMap<>();
        for (int index = 0; index < names.size(); index++) {
            racks.put(hosts.get(index), names.get(index).strip());
        }
        return racks;
    }

    private CertificateSource source(Arguments parsed, Setup setup) throws IOException, GeneralSecurityException {
        if (parsed.has(CERTIFICATES)) {
            Optional<Path> file = parsed.value(PASSWORD_FILE);
            String text = file.isPresent() ? FileText.readVerbatim(file.get()) : "";
            Secret password = new Secret(text.lines().findFirst().orElse(""));
            return GivenCertificates.read(parsed.all(CERTIFICATES), password, now);
        }
        int days = parsed.valueOr(DAYS, DAYS_DEFAULT);
        if (days < 1 || days > DAYS_MAX) {
            throw new SettingsException(DAYS + " " + days + " is not a number from 1 to " + DAYS_MAX);
        }
        if (!setup.exists()) {
            return ClusterAuthority.create(now, AppleRules.lifetime(days));
        }
        if (Files.notExists(setup.authority())) {
            throw new IOException("there is no authority in " + setup.authority() + "; give " + CERTIFICATES);
        }
        return ClusterAuthority.read(setup.authority(), now, AppleRules.lifetime(days));
    }

    private void create(Arguments parsed, Setup setup, CertificateSource source, InitReport report)
            throws IOException, GeneralSecurityException {
        Roster roster = Roster.founding(
                Ids.random(new SecureRandom()).toString(),
                hosts(parsed, HOSTS),
                parsed.valueOr(PORT, PORT_DEFAULT),
                racks(parsed, HOSTS));
        Path settings = setup.adminSettings();
        String name = parsed.valueOr(NAME, String.valueOf(settings.getParent().getFileName()));
        Profile profile = new Profile(name, roster.bootstrapServers(), Optional.of(settings.toString()));
        if (!Profile.isName(name)) {
            throw new SettingsException(
                    "the profile cannot be '" + name + "': " + Profile.NAME_RULE + "; give " + NAME);
        }
        checkNameIsFree(profile);
        List<Member> members = setup.create(roster, source, service(parsed));
        if (!roster.survivesAFailure()) {
            complain("a cluster needs three hosts to survive the failure of one");
        } else if (roster.hasTooFewRacks()) {
            complain("a cluster needs three racks to survive the loss of one");
        }
        report.created(members, setup.unit(members.getFirst(), service(parsed)), profile, store(profile, settings));
    }

    private void checkNameIsFree(Profile profile) {
        if (Files.exists(profiles.path())
                && profiles.read().profiles().stream()
                        .anyMatch(each -> each.name().equals(profile.name()) && !each.equals(profile))) {
            throw new SettingsException("the profile " + profile.name() + " exists already; give another " + NAME
                    + ", or run 'ottla profile remove " + profile.name() + "'");
        }
    }

    /** Returns false if the profile cannot be stored, as in a container. The cluster's files are of use without it. */
    private boolean store(Profile profile, Path settings) {
        try {
            ProfileProgram.storedPath(settings);
            profiles.change(old -> old.with(profile));
            return true;
        } catch (IOException | SettingsException | WrongUseException e) {
            complain("added no profile: " + e.getMessage());
            return false;
        }
    }
}
