package io.ottla.broker.cli;

import io.ottla.broker.cli.init.Roster;
import io.ottla.broker.cli.init.ServiceOptions.Unit;
import io.ottla.broker.cli.init.Setup.Member;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.text.ShellWord;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.profile.Profile;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Tells what {@code ottla init} has written, and the next steps.
 *
 * @param folder the path that the user gave
 */
record InitReport(Path folder, Output output) {
    void created(List<Member> members, Unit unit, Profile profile, boolean isStored) {
        String cluster = isStored
                ? "--profile " + profile.name()
                : "--bootstrap-server " + ShellWord.of(profile.bootstrapServer()) + " --command-config "
                        + path("admin.properties");
        list("Wrote a cluster with TLS, logins and ACLs:", members);
        explainStart(members.getFirst(), unit);
        output.text(List.of(
                "Then check the cluster from here, and create a first topic and user:",
                "  ottla status " + cluster,
                "  ottla apply " + cluster + " -f " + path("resources.yaml") + " --secrets " + path("secrets"),
                "",
                "The console is at https://" + new Endpoint(members.getFirst().host(), Roster.CONSOLE_PORT)
                        + ". The passwords are in " + path("secrets/logins") + ".",
                "Keep " + path("")
                        + " secret, and back it up: --add and --renew need it. See docs/secured-cluster.md."));
        output.json(() -> toJson(members).put("profile", isStored ? profile.name() : null));
    }

    void added(List<Member> members, Unit unit) {
        list("Wrote further brokers:", members);
        output.text(List.of(
                "They have the settings that the hosts' folders in " + path("") + " share. If you have edited",
                "server.properties only on the hosts themselves, make the same edits there.",
                ""));
        explainStart(members.getFirst(), unit);
        output.text(List.of("Then 'ottla balance' moves replicas there."));
        output.json(() -> toJson(members));
    }

    void renewed(List<Member> members) {
        list("Renewed node.pem, and kept the former files in " + path("secrets/former") + ":", members);
        output.text(List.of("Copy only node.pem to each host. A running node uses it within seconds."));
        output.json(() -> toJson(members));
    }

    private void explainStart(Member member, Unit unit) {
        output.text(List.of(
                "Copy each host's folder to that host, and run in it:",
                "  ottla start --config server.properties",
                "Or start the node as a service, now and at each boot:",
                "  sudo install -m 644 ottla.service /etc/systemd/system",
                "  sudo systemctl enable ottla && sudo systemctl restart ottla",
                "On " + member.host() + ", that unit runs " + ShellWord.of(unit.launcher()) + " as " + unit.user()
                        + " in " + ShellWord.of(unit.directory()) + ". Edit the unit if the host differs.",
                ""));
    }

    private void list(String heading, List<Member> members) {
        output.text(List.of(heading));
        output.text(members.stream()
                .map(each -> "  node " + each.nodeId() + " in " + path(each.host())
                        + each.rack().map(", rack "::concat).orElse("") + ", certified until "
                        + LocalDate.ofInstant(each.certificate().validUntil(), ZoneOffset.UTC) + " by "
                        + each.certificate().origin())
                .toList());
        output.text(List.of(""));
    }

    private String path(String name) {
        return ShellWord.of(folder.resolve(name).toString());
    }

    private JsonObject toJson(List<Member> members) {
        return new JsonObject()
                .put(
                        "nodes",
                        members,
                        each -> new JsonObject()
                                .put("id", each.nodeId())
                                .put("host", each.host())
                                .put("rack", each.rack().orElse(null))
                                .put("folder", folder.resolve(each.host()).toString())
                                .put(
                                        "validUntilMs",
                                        each.certificate().validUntil().toEpochMilli()));
    }
}
