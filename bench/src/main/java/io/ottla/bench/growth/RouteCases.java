package io.ottla.bench.growth;

import io.ottla.broker.text.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** The console's routes. In a path, a name in the place of NAME gives the route. */
final class RouteCases {
    /** The console keeps an answer for at most this long. */
    static final long KEPT_MS = 5_000;

    private static final long VIEW_MS = 1_000;

    private RouteCases() {}

    static List<Case> all() {
        return Stream.of(pages(), keptPages(), changes()).flatMap(List::stream).toList();
    }

    private static String routeOf(String path) {
        return path.replaceFirst("\\?.*", "").replaceFirst("/[^/]+", "/NAME");
    }

    /** A parameter that differs each time keeps the console from sharing an answer. */
    private static Case page(String path) {
        return new Case("GET " + routeOf(path), path.contains("/") ? path.split("[/?]", -1)[1] : "", site -> {
            site.once("the first view", String.class, () -> Http.get(url(site, "topics")));
            String url = url(site, path + (path.contains("?") ? "&n=" : "?n=") + site.newName());
            return () -> Http.get(url);
        });
    }

    static String url(Site site, String path) throws Exception {
        site.main();
        return site.console() + "/api/" + path;
    }

    private static List<Case> pages() {
        return Stream.of(
                        "me?topic=wide&group=busy",
                        "topics?limit=1000&sort=size",
                        "topics/wide/settings?changeable",
                        "topics/topic-0/users?limit=1000",
                        "topics/wide/messages?limit=200",
                        "topics/long/messages?limit=200&find=absent",
                        "topics/long/search?find=absent",
                        "topics/wide/search?find=absent",
                        "topics/long/encodings",
                        "topics/wide/hot",
                        "topics/wide/history?range=day",
                        "hot",
                        "history?range=day",
                        "groups?limit=1000",
                        "groups/wide/settings?changeable",
                        "groups/busy/history?range=day",
                        "brokers/1/settings?changeable",
                        "subjects?limit=1000",
                        "subjects/long-value?limit=1000",
                        "subjects/long-value/schema?version=1",
                        "acls?limit=1000&find=topic-0",
                        "quotas?limit=1000",
                        "users?limit=1000",
                        "users/many?limit=1000",
                        "users/ANONYMOUS/history?range=day")
                .map(RouteCases::page)
                .toList();
    }

    /** These pages ignore parameters, so a second round makes a change, and waits until the last answer has expired. */
    private static List<Case> keptPages() {
        return List.of(
                kept("now"),
                kept("cluster"),
                kept("traffic"),
                kept("topics/wide"),
                kept("topics/wide/count"),
                kept("groups/busy"),
                // After a change, the console surveys the whole cluster for each of the next views.
                new Case("GET /live/", "with surveys", site -> {
                    change(site, "quotas", quota(site)).run();
                    return () -> Http.follow(site.console() + "/live/now", 3);
                }));
    }

    private static Case kept(String path) {
        return new Case("GET " + routeOf(path), site -> {
            if (site.once(path, AtomicBoolean.class, AtomicBoolean::new).getAndSet(true)) {
                change(site, "quotas", quota(site)).run();
                Thread.sleep(KEPT_MS);
            }
            String url = url(site, path);
            // The console has a fresh view after this, and the case's time is up after one round.
            Http.get(url(site, "topics"));
            Thread.sleep(VIEW_MS);
            return () -> Http.get(url);
        });
    }

    /** Asks for the preview, and then confirms it. */
    static Case.Job change(Site site, String path, String json) throws Exception {
        String url = url(site, path);
        String body = json.replace('\'', '"');
        return () -> Http.post(url + "?apply", Http.post(url, body));
    }

    private static String quota(Site site) {
        return "{'entity':{'user':'" + site.newName() + "'},'key':'producer_byte_rate','value':'1000000'}";
    }

    private static Case onNewWide(String route, String json) {
        return new Case("POST " + route, site -> {
            String path = route.replace("NAME", site.stock().addWide(site.newName()));
            return change(site, path, json.replace("#", Integer.toString(site.scaled(2 * Stock.WIDE))));
        });
    }

    private static Case setting(String path, String key, int valueMin) {
        return new Case("POST " + routeOf(path), site -> {
            long value = valueMin + System.currentTimeMillis() % 10_000;
            return change(site, path, "{'name':'" + key + "','value':'" + value + "'}");
        });
    }

    private static List<Case> changes() {
        String acl = "{'principal':'User:NAME#','operation':'READ','kind':'TOPIC','resource':'NAME#'}";
        return List.of(
                new Case("POST topics/NAME/messages", site -> {
                    String url = url(site, "topics/wide/messages?key=key");
                    return () -> Http.post(url, "x".repeat(site.scaled(50_000)));
                }),
                new Case("POST topics", site -> {
                    String topic = "{'name':'" + site.newName() + "','partitions':" + site.scaled(Stock.WIDE) + "}";
                    return change(site, "topics", topic);
                }),
                onNewWide("topics/NAME/deletion", "{}"),
                onNewWide("topics/NAME/emptying", "{}"),
                onNewWide("topics/NAME/partitions", "{'partitions':#}"),
                onNewWide("groups/NAME/offsets", "{'to':'latest'}"),
                onNewWide("groups/NAME/deletion", "{}"),
                setting("topics/wide/settings", "retention.ms", 900_000_000),
                setting("groups/wide/settings", "consumer.session.timeout.ms", 50_000),
                setting("brokers/all/settings", "log.retention.ms", 900_000_000),
                new Case("POST subjects", site -> {
                    String schema = Stock.schema("Long", site.each(100, "\n", site.newName() + "#"));
                    var body = new JsonObject().put("subject", "long-value").put("schema", schema);
                    return change(site, "subjects", body.toString());
                }),
                new Case("POST subjects/NAME/level", site -> {
                    String path = "subjects/long-value/level";
                    change(site, path, "{'level':'NONE'}").run();
                    return change(site, path, "{'level':'FULL'}");
                }),
                new Case("POST acls", site -> {
                    String added = site.each(50, ",", acl.replace("NAME", site.newName()));
                    return change(site, "acls", "{'add':[" + added + "]}");
                }),
                new Case("POST quotas", site -> change(site, "quotas", quota(site))),
                new Case("POST users", site -> addUser(site, site.newName())),
                new Case("POST users/NAME/deletion", site -> {
                    String name = site.newName();
                    addUser(site, name).run();
                    return change(site, "users/" + name + "/deletion", "{}");
                }));
    }

    private static Case.Job addUser(Site site, String name) throws Exception {
        String url = url(site, "users");
        return () -> {
            String plan = Http.post(url, new JsonObject().put("name", name).toString());
            Http.post(url + "?apply", "{\"password\":\"a long password\"," + plan.substring(1));
        };
    }
}
