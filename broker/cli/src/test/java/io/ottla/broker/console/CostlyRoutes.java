package io.ottla.broker.console;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The most costly request of each of the console's routes, for a {@link CrowdedNode}. */
final class CostlyRoutes {
    /** For the test's format of schemas. */
    static final String SCHEMA = joined(20_000, " ", index -> "field" + index);

    private CostlyRoutes() {}

    /**
     * A route with its request. In the target, {@code #} stands for a number that differs each time, so that no answer
     * is shared.
     *
     * @param route the method and the path, as the sources name it
     * @param body null for a GET
     * @param status of the answer, unless the console is busy
     */
    record Row(String route, String target, String body, int status, Way way) {
        @Override
        public String toString() {
            return way == Way.USUAL ? route : route + " " + way;
        }
    }

    enum Way {
        USUAL,
        CHUNKED,
        WRONG_PASSWORD,
        /** With a receive buffer that the client never reads. */
        UNREAD
    }

    private static Row get(String route, String target) {
        return new Row(
                "GET " + route, "/api/" + target + (target.contains("?") ? "&" : "?") + "n=#", null, 200, Way.USUAL);
    }

    private static Row post(String route, String target, String json) {
        return new Row("POST " + route, "/api/" + target, json.replace('\'', '"'), 200, Way.USUAL);
    }

    private static String joined(int count, String separator, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
    }

    static List<Row> all() {
        List<Row> rows = new ArrayList<>(pages());
        rows.addAll(changes());
        rows.addAll(others());
        return rows;
    }

    private static List<Row> pages() {
        return List.of(
                get("now", "now"),
                get("me", "me?" + joined(200, "&", index -> "topic=" + "t".repeat(240) + index)),
                get("topics", "topics?limit=1000&sort=size&internal"),
                get("topics/NAME", "topics/wide"),
                get("topics/NAME/settings", "topics/wide/settings?changeable"),
                get("topics/NAME/count", "topics/wide/count"),
                get("topics/NAME/users", "topics/topic-0/users?limit=1000"),
                get("topics/NAME/messages", "topics/large/messages?limit=1&bytes=1048576"),
                get("topics/NAME/messages", "topics/wide/messages?limit=200&find=key"),
                get("topics/NAME/search", "topics/large/search?limit=200&find=key"),
                get("topics/NAME/letters", "topics/large/letters"),
                get("topics/NAME/encodings", "topics/topic-0/encodings"),
                get("topics/NAME/hot", "topics/wide/hot"),
                get("hot", "hot"),
                get("bin", "bin?limit=1000"),
                get("history", "history?range=day"),
                get("topics/NAME/history", "topics/wide/history?range=day"),
                get("groups/NAME/history", "groups/wide/history?range=day"),
                get("groups", "groups?limit=1000"),
                get("groups/NAME", "groups/busy"),
                get("groups/NAME/settings", "groups/wide/settings?changeable"),
                get("brokers/NAME/settings", "brokers/1/settings?changeable"),
                get("subjects", "subjects?limit=1000"),
                get("subjects/NAME", "subjects/topic-0-value?limit=1000"),
                get("subjects/NAME/schema", "subjects/topic-0-value/schema?version=1"),
                get("acls", "acls?limit=1000"),
                get("quotas", "quotas?limit=1000"),
                get("users", "users?limit=1000"),
                get("users/NAME", "users/user-0-?limit=1000"),
                get("users/NAME/history", "users/user-0-/history?range=day"),
                get("traffic", "traffic"),
                get("teams", "teams"),
                get("cluster", "cluster"));
    }

    /** Previews do all the reading of a change, and can be repeated. */
    private static List<Row> changes() {
        String acls = joined(
                5_000,
                ",",
                index -> "{'principal':'User:u" + index + "','operation':'READ','kind':'TOPIC','resource':'t'}");
        return List.of(
                post("topics", "topics", "{'name':'new','partitions':1000}"),
                post("topics/NAME/deletion", "topics/wide/deletion", "{}"),
                post("topics/NAME/emptying", "topics/wide/emptying", "{}"),
                post("topics/NAME/deletion", "topics/wide/deletion", "{'skipBin':true}"),
                post("bin/NAME/undelete", "bin/binned/undelete", "{}"),
                post("bin/NAME/purge", "bin/binned/purge", "{}"),
                post("topics/NAME/replay", "topics/large/replay", "{'to':'wide'}"),
                post("topics/NAME/partitions", "topics/wide/partitions", "{'partitions':2000}"),
                post("topics/NAME/settings", "topics/wide/settings", "{'name':'retention.ms','value':'1'}"),
                post(
                        "groups/NAME/settings",
                        "groups/wide/settings",
                        "{'name':'share.auto.offset.reset','value':'earliest'}"),
                post("brokers/NAME/settings", "brokers/all/settings", "{'name':'log.retention.ms','value':'1'}"),
                post("groups/NAME/offsets", "groups/wide/offsets", "{'to':'time','value':1}"),
                post("groups/NAME/deletion", "groups/wide/deletion", "{}"),
                post("subjects", "subjects", "{'subject':'new','schema':'" + SCHEMA + "'}"),
                post("subjects/NAME/level", "subjects/topic-0-value/level", "{'level':'FULL'}"),
                post("acls", "acls", "{'add':[" + acls + "]}"),
                post("quotas", "quotas", "{'entity':{'user':'u'},'key':'producer_byte_rate','value':'1'}"),
                post("users", "users?apply", "{'name':'user-0-1','password':'other'}"),
                post("users/NAME/deletion", "users/user-0-0/deletion", "{}"));
    }

    private static List<Row> others() {
        String value = "x".repeat(8 << 20);
        String login = "{\"name\":\"greedy\",\"password\":\"" + CrowdedNode.PASSWORD + "\"}";
        String wrongLogin = "{\"name\":\"user-0-0\",\"password\":\"wrong-#\"}";
        String large = "/api/topics/large/messages";
        return List.of(
                new Row("POST topics/NAME/messages", large, value, 422, Way.USUAL),
                new Row("POST topics/NAME/messages", large, value, 422, Way.CHUNKED),
                new Row("GET topics/NAME/messages", large + "?limit=1&bytes=1048576", null, 200, Way.UNREAD),
                new Row("GET /live/", "/live/groups?limit=1000&n=#", null, 200, Way.USUAL),
                new Row("GET /live/", "/live/topics/wide", null, 200, Way.UNREAD),
                new Row("GET /", "/topic.js", null, 200, Way.USUAL),
                new Row("GET now", "/api/now", null, 401, Way.WRONG_PASSWORD),
                new Row("POST /login", "/login", wrongLogin, 401, Way.WRONG_PASSWORD),
                new Row("POST /login", "/login", login, 200, Way.USUAL),
                new Row("POST /logout", "/logout", "", 401, Way.USUAL));
    }
}
