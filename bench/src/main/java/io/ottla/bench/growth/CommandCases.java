package io.ottla.bench.growth;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.resource.ResourceType;

/** The commands that ask one cluster. A command that takes names gets ten times as many in the larger cluster. */
final class CommandCases {
    private static final String RESOURCES = """
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaTopic
            metadata: {name: NAME-#}
            spec: {partitions: 1, replicas: 1, config: {retention.ms: 172800000}}
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaUser
            metadata: {name: NAME-#}
            spec:
              authorization: {type: simple, acls: [{resource: {type: topic, name: NAME-#}, operations: [Read, Write]}]}
              quotas: {producerByteRate: 1048576}
            """;

    private CommandCases() {}

    static List<Case> all() {
        return Stream.of(
                        surveys(),
                        topicsAndGroups(),
                        access(),
                        records(),
                        kafkasTools(),
                        moves(),
                        TeamCases.all(),
                        LetterCases.all(),
                        BinCases.all())
                .flatMap(List::stream)
                .toList();
    }

    private static Case plain(String subject, String arguments) {
        return new Case(subject, arguments, site -> site.ottla(subject + " " + arguments));
    }

    /** For a command whose exit code 1 tells of a finding. */
    private static Case.Job judging(Site site, String line) throws Exception {
        String whole = line + " --bootstrap-server " + site.main().bootstrap();
        return () -> site.shell().run(whole, 1);
    }

    private static List<Case> surveys() {
        return List.of(
                new Case("status", site -> judging(site, "status")),
                new Case("status", "--may-stop", site -> judging(site, "status --may-stop 1")),
                plain("hot", ""),
                new Case("report", site -> site.ottla("report --output " + site.newPath() + ".zip")),
                new Case("move-check", site -> judging(site, "move-check --config " + site.config())),
                plain("export", ""),
                plain("__names", "topics"),
                plain("__names", "groups"),
                plain("__names", "users"),
                new Case("__guard", "topics", site -> site.ottla("__guard topics --delete --force --topic topic-.*")),
                new Case(
                        "__guard",
                        "groups",
                        site -> site.ottla("__guard groups --delete --force "
                                + site.each(
                                        Stock.BATCH,
                                        " ",
                                        "--group " + site.stock().addBatch() + "-#"))),
                new Case(
                        "apply",
                        "new things",
                        site -> site.ottla("apply -f " + resources(site, site.newName(), Stock.BATCH))),
                new Case(
                        "apply",
                        "--dry-run",
                        site -> site.ottla("apply --dry-run --force -f " + resources(site, "topic", Stock.TOPICS))));
    }

    private static Path resources(Site site, String name, int usual) throws Exception {
        return site.file(site.each(usual, "", RESOURCES.replace("NAME", name)));
    }

    private static List<Case> topicsAndGroups() {
        return List.of(
                plain("topics list", ""),
                plain("topics", "--describe --json"),
                new Case(
                        "topics describe",
                        site -> site.ottla("topics describe " + site.each(Stock.TOPICS, " ", "topic-#"))),
                new Case("topics create", site -> site.ottla("topics create " + batch(site, site.newName()))),
                new Case(
                        "topics create",
                        "--if-not-exists",
                        site -> site.ottla("topics create --if-not-exists " + batch(site, "topic"))),
                new Case(
                        "topics alter",
                        site -> site.ottla("topics alter "
                                + batch(site, site.stock().addBatch()) + " retention.ms=30d --partitions 2 --force")),
                new Case(
                        "topics empty",
                        site -> site.ottla("topics empty --force "
                                + batch(site, site.stock().addBatch()))),
                new Case(
                        "topics delete",
                        site -> site.ottla("topics delete --force "
                                + batch(site, site.stock().addBatch()))),
                plain("groups list", "--no-wait"),
                plain("groups", "--describe --json"),
                new Case("groups describe", site -> site.ottla("groups describe " + site.each(50, " ", "group-#"))),
                plain("groups describe", "busy"),
                plain("groups reset", "wide --to 1h"),
                new Case(
                        "groups delete",
                        site -> site.ottla("groups delete --force "
                                + batch(site, site.stock().addBatch()))));
    }

    private static String batch(Site site, String name) {
        return site.each(Stock.BATCH, " ", name + "-#");
    }

    private static List<Case> access() {
        return List.of(
                plain("users list", ""),
                new Case("users add", site -> setPassword(site, "add " + site.newName())),
                new Case("users password", site -> setPassword(site, "password user-0")),
                new Case("users remove", site -> {
                    String user = addRights(site);
                    setPassword(site, "add " + user).run();
                    return site.ottla("users remove --force " + user);
                }),
                plain("quotas list", ""),
                plain("acls list", ""),
                new Case(
                        "acls grant",
                        site -> site.ottla(
                                "acls grant many --force --read " + site.each(200, ",", site.newName() + "-#"))),
                new Case("acls revoke", site -> {
                    String user = addRights(site);
                    return site.ottla("acls revoke " + user + " --force --manage " + site.each(200, ",", user + "#"));
                }),
                new Case("acls revoke", "--all", site -> site.ottla("acls revoke --all --force " + addRights(site))));
    }

    private static Case.Job setPassword(Site site, String step) throws Exception {
        return site.ottla("users " + step + " --password-file " + site.file(site.newName() + "-password"));
    }

    /** Returns a new user, who has many ACLs. */
    private static String addRights(Site site) throws Exception {
        String user = site.newName();
        Stock stock = site.stock();
        stock.grant(stock.each(200, index -> Requests.grant(user, ResourceType.TOPIC, user + index, "*")));
        return user;
    }

    private static List<Case> records() {
        return List.of(
                read("long --json"),
                read("long --where value.total>98"),
                read("wide"),
                new Case("read", "many topics", site -> site.ottla("read " + batch(site, "topic") + registry(site))),
                new Case("write", site -> site.ottla("write " + newTopic(site) + " " + lines(site) + registry(site))),
                new Case("schemas list", site -> schemas(site, "list")),
                new Case("schemas show", site -> schemas(site, "show long-value")),
                new Case("schemas check", site -> schemas(site, "check long-value --type avro " + schema(site))),
                new Case("schemas register", site -> schemas(site, "register long-value --type avro " + schema(site))));
    }

    private static Case read(String arguments) {
        return new Case("read", arguments, site -> site.ottla("read " + arguments + registry(site)));
    }

    private static String registry(Site site) {
        return " --schema-registry " + site.registry();
    }

    static String newTopic(Site site) throws Exception {
        String name = site.newName();
        site.stock().create(List.of(Requests.topic(name, site.scaled(3))));
        return name;
    }

    static Path lines(Site site) throws Exception {
        return site.file(site.each(Stock.RECORDS, "\n", "{\"total\":#}"));
    }

    private static Path schema(Site site) throws Exception {
        return site.file(Stock.schema("Long", site.each(100, "\n", site.newName() + "#")));
    }

    private static Case.Job schemas(Site site, String step) throws Exception {
        site.main();
        return () -> site.shell().run("schemas " + step + registry(site));
    }

    private static List<Case> kafkasTools() {
        return List.of(
                tool("kafka-topics", "--describe"),
                tool("kafka-consumer-groups", "--describe --group wide"),
                tool("kafka-configs", "--describe --entity-type users"),
                new Case("kafka-console-producer", site -> {
                    String line = "kafka-console-producer --topic " + newTopic(site);
                    return tool(site, line, lines(site));
                }),
                new Case("kafka-console-consumer", site -> {
                    String line = "kafka-console-consumer --topic long --partition 0 --offset earliest --max-messages ";
                    return tool(site, line + site.scaled(Stock.RECORDS), Shell.NO_INPUT);
                }));
    }

    private static Case tool(String name, String arguments) {
        return new Case(name, site -> tool(site, name + " " + arguments, Shell.NO_INPUT));
    }

    private static Case.Job tool(Site site, String line, Path input) throws Exception {
        String whole = line + " --bootstrap-server " + site.main().bootstrap();
        return () -> site.shell().runTool(whole, input);
    }

    private static List<Case> moves() {
        return List.of(
                new Case("balance", "the plan for uneven traffic", site -> (Case.Offline)
                        () -> site.shell().runMain(UnevenPlan.class, Integer.toString(site.scaled(2_000)))),
                new Case("balance", "--apply", site -> onFullBroker(site, "balance --measure 0 --apply")),
                new Case("drain", site -> onFullBroker(site, "drain 1")),
                new Case("give-up", "without damage", CommandCases::lookForDamage));
    }

    /** Only the nodes of a cluster repair their logs. */
    private static Case.Job lookForDamage(Site site) throws Exception {
        String topic = site.newName();
        Stock stock = new Stock(site, site.pair());
        stock.create(List.of(Requests.topicOnBrokerOne(topic, site.scaled(10))));
        stock.send(
                9, stock.each(Stock.RECORDS / 100, _ -> Requests.produce(topic, 0, 100, System.currentTimeMillis())));
        return site.ottla(site.pair(), "give-up --partition 0 --topic " + topic);
    }

    private static Case.Job onFullBroker(Site site, String line) throws Exception {
        new Stock(site, site.pair()).create(List.of(Requests.topicOnBrokerOne(site.newName(), site.scaled(10))));
        return site.ottla(site.pair(), line + " --keep-free 0");
    }
}
