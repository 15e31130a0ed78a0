package io.ottla.broker.cli.init;

import io.ottla.broker.cli.certificate.AppleRules;
import io.ottla.broker.cli.certificate.CertificateSource;
import io.ottla.broker.cli.certificate.ClusterAuthority;
import io.ottla.broker.cli.certificate.HostCertificate;
import io.ottla.broker.config.FormatSettings;
import io.ottla.broker.config.NodeSettings;
import io.ottla.broker.net.tls.CoveredHosts;
import io.ottla.broker.net.tls.KeyFile;
import io.ottla.broker.node.format.FirstUser;
import io.ottla.broker.node.format.FirstVoters;
import io.ottla.broker.node.format.FolderFormat;
import io.ottla.broker.node.format.FormatOptions;
import io.ottla.broker.node.format.InitialController;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.text.FileText;
import io.ottla.controller.configdef.Secret;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The folder with all files of a cluster. Only the folders of the hosts go to the nodes. */
public final class Setup {
    private static final String TRUSTED = "ca.pem";
    private static final String NODE_KEY = "node.pem";
    private static final String NODE_LOGIN = "login.properties";
    private static final String SECRETS = "secrets";
    private static final String AUTHORITY = "authority.pem";
    private static final String ADMIN_SETTINGS = "admin.properties";
    private static final int PASSWORD_BYTES = 20;

    private final Path folder;
    private final Instant now;
    private final Consumer<String> warnings;
    private final SecureRandom random = new SecureRandom();

    /** A node whose files a run has written. */
    public record Member(int nodeId, String host, Optional<String> rack, HostCertificate certificate) {}

    public Setup(Path folder, Instant now, Consumer<String> warnings) {
        this.folder = folder.toAbsolutePath().normalize();
        this.now = now;
        this.warnings = warnings;
    }

    public boolean exists() {
        return Files.exists(folder.resolve(Roster.FILE));
    }

    public Path adminSettings() {
        return folder.resolve(ADMIN_SETTINGS);
    }

    /** The file of the cluster's own authority. A cluster with a company's certificates lacks it. */
    public Path authority() {
        return folder.resolve(SECRETS).resolve(AUTHORITY);
    }

    /** Writes all files of a new cluster into an empty folder. */
    public List<Member> create(Roster roster, CertificateSource source, ServiceOptions service)
            throws IOException, GeneralSecurityException {
        checkEmpty();
        List<Member> members = members(roster, roster.hosts(), source, List.of());
        String trusted = HostCertificate.pemOf(members.stream()
                .map(each -> each.certificate().root())
                .distinct()
                .toList());
        String login = Templates.nodeLogin(password());
        try (Draft draft = new Draft(folder)) {
            Path secrets = draft.add(SECRETS);
            if (source instanceof ClusterAuthority own) {
                Draft.write(secrets.resolve(AUTHORITY), own.pem());
            }
            Draft.write(secrets.resolve(NODE_LOGIN), login);
            Draft.write(draft.add(TRUSTED), trusted);
            Draft.write(draft.add(".gitignore"), Templates.GIT_IGNORE);
            FirstUser admin = writeUsers(draft, secrets.resolve("logins"), new Templates(roster));
            FirstVoters voters = new FirstVoters.Listed(roster.controllers().stream()
                    .map(host ->
                            new InitialController(roster.nodeId(host), roster.forControllers(host), Ids.random(random)))
                    .toList());
            for (Member member : members) {
                format(
                        writeNode(draft, new Templates(roster).server(member.host()), member, trusted, login, service),
                        roster,
                        member,
                        voters,
                        List.of(admin));
            }
            Draft.write(draft.add(Roster.FILE), roster.text() + service.properties());
            draft.commit();
        }
        return members;
    }

    private void checkEmpty() throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> entries = Files.list(folder)) {
                Optional<Path> any =
                        entries.filter(each -> !each.endsWith("lost+found")).findAny();
                if (any.isPresent()) {
                    throw new IOException(folder + " has " + any.get().getFileName() + "; give a new or empty folder");
                }
            }
        }
    }

    /** Returns the administrator, who must exist before the first start. */
    private FirstUser writeUsers(Draft draft, Path logins, Templates texts) throws IOException {
        String ofAdmin = password();
        String ofUser = password();
        Path trusted = folder.resolve(TRUSTED);
        Draft.write(logins.resolve(Templates.ADMIN), ofAdmin + "\n");
        Draft.write(logins.resolve(Templates.FIRST_USER), ofUser + "\n");
        Draft.write(draft.add(ADMIN_SETTINGS), texts.javaClient(Templates.ADMIN, ofAdmin, trusted));
        Draft.write(draft.add("app.properties"), texts.javaClient(Templates.FIRST_USER, ofUser, trusted));
        Draft.write(draft.add("app.conf"), texts.librdkafka(Templates.FIRST_USER, ofUser, trusted));
        Draft.write(draft.add("resources.yaml"), Templates.RESOURCES);
        return FirstUser.of(
                new NodeSettings.NewUser(ScramMechanism.SCRAM_SHA_512, new Credentials(Templates.ADMIN, ofAdmin)),
                random);
    }

    /** Writes the folders of further brokers, with the edits that the present hosts share. Those need no change. */
    public List<Member> add(
            List<String> hosts, Map<String, String> racks, CertificateSource source, ServiceOptions service)
            throws IOException, GeneralSecurityException {
        try (Draft draft = new Draft(folder)) {
            Roster present = Roster.read(folder);
            Roster roster = present.with(hosts, racks);
            SharedEdits edits = SharedEdits.read(folder, present, warnings);
            List<X509Certificate> trusted = certificatesIn(folder.resolve(TRUSTED));
            List<Member> members = members(roster, hosts, source, trusted);
            String login = FileText.read(folder.resolve(SECRETS).resolve(NODE_LOGIN));
            for (Member member : members) {
                Path node = writeNode(
                        draft,
                        edits.applyTo(new Templates(roster).server(member.host()), member.host()),
                        member,
                        HostCertificate.pemOf(trusted),
                        login,
                        service);
                format(node, roster, member, new FirstVoters.Unknown(), List.of());
            }
            Draft.write(
                    draft.replace(Roster.FILE),
                    roster.text() + ServiceOptions.read(folder).properties());
            draft.commit();
            return members;
        }
    }

    /**
     * Puts new certificates into the folders of hosts, with the authorities that the cluster trusts by now.
     *
     * @param hosts empty for all
     */
    public List<Member> renew(List<String> hosts, CertificateSource source)
            throws IOException, GeneralSecurityException {
        try (Draft draft = new Draft(folder)) {
            Roster roster = Roster.read(folder);
            List<X509Certificate> trusted = certificatesIn(folder.resolve(TRUSTED));
            List<Member> members = members(roster, hosts.isEmpty() ? roster.hosts() : hosts, source, trusted);
            for (Member member : members) {
                compareWithPresent(member);
                supersede(draft, member.host() + "/" + TRUSTED, HostCertificate.pemOf(trusted));
                supersede(
                        draft,
                        member.host() + "/" + NODE_KEY,
                        member.certificate().pem());
            }
            draft.commit();
            return members;
        }
    }

    private void compareWithPresent(Member member) throws IOException, GeneralSecurityException {
        Path file = folder.resolve(member.host()).resolve(NODE_KEY);
        if (!Files.exists(file)) {
            return;
        }
        List<X509Certificate> present = certificatesIn(file);
        if (present.equals(member.certificate().chain())) {
            throw new GeneralSecurityException(member.host() + " has the certificate in "
                    + member.certificate().origin()
                    + " already; give only its new one, or name the other hosts by --hosts");
        }
        List<String> lost = new ArrayList<>(CoveredHosts.of(present.getFirst()).names());
        lost.removeAll(CoveredHosts.of(member.certificate().own()).names());
        if (!lost.isEmpty()) {
            warnings.accept("the new certificate of " + member.host() + " lacks " + String.join(", ", lost)
                    + ", so the node takes it only at a restart");
        }
    }

    /** Gives a file a new text, and keeps the former one among the secrets. */
    private void supersede(Draft draft, String name, String text) throws IOException {
        if (Files.exists(folder.resolve(name))) {
            if (FileText.read(folder.resolve(name)).equals(text)) {
                return;
            }
            Path kept = draft.add(SECRETS + "/former/" + now.toString().replace(":", "") + "/" + name);
            Draft.write(kept, FileText.read(folder.resolve(name)));
        }
        Draft.write(draft.replace(name), text);
    }

    private List<Member> members(
            Roster roster, List<String> hosts, CertificateSource source, List<X509Certificate> trusted)
            throws GeneralSecurityException {
        List<Member> members = new ArrayList<>();
        Map<String, List<String>> hostsByWarning = new LinkedHashMap<>();
        for (String host : new LinkedHashSet<>(hosts)) {
            Member member = new Member(
                    roster.nodeId(host),
                    host,
                    Optional.ofNullable(roster.racks().get(host)),
                    source.of(host, trusted));
            Instant end = member.certificate().validUntil();
            if (end.isBefore(member.certificate().own().getNotAfter().toInstant())) {
                warnings.accept("an authority of " + host + " expires at " + end
                        + ", before its certificate; renew by then, since 'ottla status' does not watch authorities");
            }
            for (String warning : AppleRules.warnings(member.certificate())) {
                hostsByWarning
                        .computeIfAbsent(warning, any -> new ArrayList<>())
                        .add(host);
            }
            members.add(member);
        }
        hostsByWarning.forEach((warning, affected) -> warnings.accept(String.join(", ", affected) + ": " + warning));
        return members;
    }

    private Path writeNode(
            Draft draft, String settings, Member member, String trusted, String login, ServiceOptions service)
            throws IOException, GeneralSecurityException {
        Path node = draft.add(member.host());
        Draft.write(node.resolve(SharedEdits.FILE), settings);
        Draft.write(node.resolve(NODE_KEY), member.certificate().pem());
        Draft.write(node.resolve(TRUSTED), trusted);
        Draft.write(node.resolve(NODE_LOGIN), login);
        Draft.write(node.resolve(ServiceOptions.FILE), unit(member, service).content());
        return node;
    }

    /** Returns a node's systemd unit. The options of the cluster's first run apply to later runs too. */
    public ServiceOptions.Unit unit(Member member, ServiceOptions given) throws IOException {
        return (exists() ? given.or(ServiceOptions.read(folder)) : given)
                .forHost(member.host(), folder.resolve(member.host()));
    }

    private void format(Path node, Roster roster, Member member, FirstVoters voters, List<FirstUser> users)
            throws IOException {
        Path data = node.resolve(EmptyData.NAME);
        FormatSettings settings = new FormatSettings(
                member.nodeId(),
                true,
                roster.controllers().contains(member.host()),
                false,
                "CONTROLLER",
                roster.forControllers(member.host()),
                List.of(data),
                data,
                List.of());
        FormatOptions options =
                new FormatOptions(node, roster.clusterId(), voters, Map.of(), Optional.empty(), false, users);
        try {
            new FolderFormat(options, settings, random).run(FileDisk.forThisSystem(), now.toEpochMilli(), line -> {});
        } catch (DataFolderException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static List<X509Certificate> certificatesIn(Path file) throws IOException {
        try {
            List<X509Certificate> found =
                    KeyFile.read(file, Secret.NONE, "a password").certificates();
            if (found.isEmpty()) {
                throw new IOException(file + " has no certificate");
            }
            return found;
        } catch (GeneralSecurityException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private String password() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
